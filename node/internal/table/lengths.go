package table

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

var (
	isPaidTotal = OneOf(list("paid hours, hours paid, total paid hours, total paid, payable hours, payable, net hours, net time, paid time, " +
		"nettozeit, netto, bezahlte stunden, horas pagadas, 计薪工时")...)
	isTotal = OneOf(list("hours, hrs, total, total hours, total hrs, total time, hours worked, worked hours, worked, time worked, work hours, " +
		"work time, working hours, actual hours, duration, duration (h), duration (hours), duration (decimal), duration (min), decimal hours, " +
		"minutes, total minutes, stunden, gesamt, summe, dauer, arbeitszeit, ist, iststunden, horas, total horas, horas trabajadas, duración, " +
		"工时, 工作时长, 出勤时长, 时长, 工作时长(小时), 工作时长(分钟)")...)
	isRegularPart  = OneOf(list("regular, regular hours, regular hrs, reg, reg hours, reg hrs")...)
	isOvertimePart = OneOf(list("overtime, overtime hours, ot, ot hours, ot hrs, doubletime, double time hours, doubletime hours, double ot, " +
		"double overtime, double overtime hours, dt, dt hours")...)

	namesOvertime = func(header string) bool {
		return isOvertimePart(header) || slices.ContainsFunc(strings.Fields(header), isOvertimePart)
	}

	writtenLength = regexp.MustCompile(`^(\d{1,3}) ?(?::|h|小时) ?([0-5]?\d)(?::([0-5]\d)| ?m(?:in)?| ?分钟?)?$`)
	decimalLength = regexp.MustCompile(`^(\d{0,6})(?:[.,](\d+))? ?\pL*$`)
)

// TotalColumn lets the user name the column with the hours of each row.
var TotalColumn = Column{Name: "total", MappedOnly: true}

// Lengths are the columns in which a file states the hours of a row.
type Lengths struct {
	columns  []Witness // any of which may be the total
	parts    []Witness // which add up to the total, if there are no columns
	overtime []Witness // which the columns may leave out
	// Paid says that the columns have the paid hours, which never include an unpaid break.
	Paid bool
}

// Lengths finds those columns. If one says that it has the paid hours, the others are left out, because they may include breaks.
func (r *Reader) Lengths() Lengths {
	l := Lengths{columns: r.Witnesses(isPaidTotal)}
	l.Paid = l.columns != nil
	l.overtime = r.Witnesses(namesOvertime)
	others := r.Witnesses(isTotal)
	if !l.Paid {
		l.columns = others
	}
	if i, mapped := r.index[TotalColumn.Name]; mapped {
		l.columns = []Witness{{r.Header(TotalColumn.Name), r.columns[i].index}}
	}
	if regular := r.Witnesses(isRegularPart); l.columns == nil && len(regular) == 1 {
		l.parts = slices.Concat(regular, r.Witnesses(isOvertimePart))
	}
	return l
}

// Differs returns the hours that a row states, and quotes them, if they are none of the given ones. The quotation is otherwise empty.
func (l *Lengths) Differs(row *Row, hours ...time.Duration) (stated time.Duration, quoted string) {
	if s := l.statedIn(row); s.excludes(hours...) {
		return s.nearest(hours[0]), s.text
	}
	return 0, ""
}

// IsEmpty reports whether the file states no lengths.
func (l *Lengths) IsEmpty() bool { return len(l.columns)+len(l.parts) == 0 }

// Measured is a row with the time from its start to its end.
type Measured struct {
	Row    Row
	Length time.Duration
}

// Sample has the first rows of a file that have a length.
type Sample []Measured

// Add adds a row, unless the sample is full.
func (s *Sample) Add(row *Row, length time.Duration) {
	if length > 0 && !s.IsFull() {
		*s = append(*s, Measured{*row, length})
	}
}

// IsFull reports whether the sample takes no more rows.
func (s Sample) IsFull() bool { return len(s) == judgedCells }

// count returns in how many rows a column can be read as between two multiples of the row's length.
func (s Sample) count(w Witness, least, most float64) (rows int) {
	for i := range s {
		if slices.ContainsFunc(readLength(w.In(&s[i].Row)), func(l length) bool {
			share := float64(l.value) / float64(s[i].Length)
			return least <= share && share <= most
		}) {
			rows++
		}
	}
	return rows
}

// Choose lets a sample of rows decide among the columns. A column such as Total may have wages instead, and one that includes the
// breaks would hide a net total that differs. Without any, the total is the unknown column that agrees with most rows, if there is one.
func (l *Lengths) Choose(r *Reader, sample Sample) {
	const whole, shortestNet = 1.01, 0.8
	isMoney := func(w Witness) bool {
		hasHours := slices.ContainsFunc(sample, func(m Measured) bool {
			readings := readLength(w.In(&m.Row))
			return readings != nil && readings[0].value > 0 && readings[0].value <= 24*time.Hour
		})
		return len(sample) > 1 && !hasHours && sample.count(w, shortestNet, whole) == 0
	}
	l.columns = slices.DeleteFunc(l.columns, isMoney)
	agrees := func(w Witness) bool { return 2*sample.count(w, shortestNet, whole) > len(sample) }
	if l.IsEmpty() {
		l.columns = slices.DeleteFunc(r.Unused(), func(w Witness) bool {
			return !agrees(w) || mentions(w.Header, notPunched) || besideHours(w.Header) || r.repeatsColumn(w.index)
		})
	}
	isGross := func(w Witness) bool { return sample.count(w, 2-whole, whole) == len(sample) }
	for _, w := range l.columns {
		r.compared[w.index] = true
	}
	if net := slices.DeleteFunc(slices.Clone(l.columns), isGross); slices.ContainsFunc(net, agrees) {
		l.columns = net
	}
}

// statement is what a row says about its hours.
type statement struct {
	text     string
	readings []length
}

func (l *Lengths) statedIn(row *Row) (s statement) {
	var texts []string
	quote := func(w Witness) {
		texts = append(texts, fmt.Sprintf("%q is %q", printable(w.Header), printable(w.In(row))))
	}
	for _, w := range l.columns {
		if readings := readLength(w.In(row)); readings != nil {
			quote(w)
			s.readings = append(s.readings, readings...)
		}
	}
	var sum length
	for _, w := range l.parts {
		if readings := readLength(w.In(row)); readings != nil {
			quote(w)
			sum.value += readings[0].value
			sum.tolerance = max(sum.tolerance, readings[0].tolerance)
			s.readings = []length{sum}
		}
	}
	if s.readings != nil {
		s.readings = append(s.readings, l.withOvertime(row, s.readings[0])...)
	}
	s.text = strings.Join(texts, " and ")
	return s
}

// withOvertime returns what a total means if it has left out the overtime beside it, or nothing if the row has none.
func (l *Lengths) withOvertime(row *Row, total length) []length {
	sum := total
	for _, w := range l.overtime {
		if readings := readLength(w.In(row)); readings != nil && !slices.Contains(l.parts, w) && !slices.Contains(l.columns, w) {
			sum.value += readings[0].value
		}
	}
	if sum == total {
		return nil
	}
	return []length{sum}
}

// excludes reports whether there is a statement, and none of some amounts fits it.
func (s statement) excludes(amounts ...time.Duration) bool {
	for _, l := range s.readings {
		if slices.ContainsFunc(amounts, func(hours time.Duration) bool { return (hours - l.value).Abs() <= l.tolerance }) {
			return false
		}
	}
	return s.readings != nil
}

// length is one reading of a total.
type length struct{ value, tolerance time.Duration }

// readLength returns what a total may mean, with the most likely reading first. Programs write decimal hours, hours and
// minutes with a colon or a dot, minutes, or seconds.
func readLength(text string) (readings []length) {
	const rounding = time.Minute
	text = strings.ToLower(PlainDigits(text))
	if p := writtenLength.FindStringSubmatch(text); p != nil {
		value, _ := time.ParseDuration(p[1] + "h" + p[2] + "m0" + p[3] + "s") // the pattern has checked it
		return []length{{value, rounding}}
	}
	p := decimalLength.FindStringSubmatch(text)
	if p == nil || p[1]+p[2] == "" {
		return nil
	}
	n, _ := strconv.ParseFloat("0"+p[1]+"."+p[2]+"0", 64)
	// The total may come from seconds that the times do not show, and is itself rounded to 36 seconds.
	hours := length{time.Duration(n * float64(time.Hour)), rounding + 18*time.Second}
	if len(p[2]) == 1 {
		hours.tolerance = 3 * time.Minute
	}
	readings = append(readings, hours)
	if dotted, err := time.ParseDuration(p[1] + "h" + p[2] + "m"); err == nil && len(p[2]) == 2 && p[2] < "60" {
		readings = append(readings, length{dotted, 0})
	}
	if n > 24 {
		readings = append(readings, length{time.Duration(n) * time.Minute, rounding}, length{time.Duration(n) * time.Second, rounding})
	}
	return readings
}

// nearest returns the reading that is nearest to an amount. It passes over the rare reading of "7.50" as 7:50, which has no tolerance,
// and takes "40" for minutes only if those are near.
func (s statement) nearest(amount time.Duration) time.Duration {
	best := s.readings[0].value
	for _, l := range s.readings {
		if off := (amount - l.value).Abs(); l.tolerance > 0 && off < amount/2 && off < (amount-best).Abs() {
			best = l.value
		}
	}
	return best.Round(time.Minute)
}
