package apitest

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/encoding/charmap"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

var layoutSeeds = flag.Int("layouts", 20, "how many seeds the test of random layouts tries")

// writtenColumn is a column of a random file, with the options by which its writer would explain it.
type writtenColumn struct {
	header string
	cells  []string
	truth  []string
}

// writtenFile is a file whose meaning is known.
type writtenFile struct {
	*rand.Rand
	people  []writtenPerson
	owners  []int // of the rows, in people
	columns []writtenColumn
	truth   map[string]string // the option for each doubt that is not about a column
}

type writtenPerson struct{ id, name string }

func (f *writtenFile) pick(options ...string) string { return options[f.IntN(len(options))] }

// add adds a column under one of some headers. In its options, % stands for that header.
func (f *writtenFile) add(headers string, cell func(row int) string, truth ...string) {
	c := writtenColumn{header: f.pick(strings.Split(headers, "|")...)}
	for row := range f.owners {
		c.cells = append(c.cells, cell(row))
	}
	for _, option := range truth {
		c.truth = append(c.truth, strings.ReplaceAll(option, "%", c.header))
	}
	f.columns = append(f.columns, c)
}

// addDates adds a column of dates in one of the usual forms.
func (f *writtenFile) addDates(headers string, date func(row int) time.Time, truth ...string) {
	layout, order, _ := strings.Cut(f.pick("2006-01-02=", "02.01.2006=dmy", "02/01/2006=dmy", "1/2/2006=mdy", "01/02/06=mdy", "2 Jan 2006="), "=")
	f.truth["ambiguous_date_order"] = "date_order=" + order
	f.add(headers, func(row int) string { return date(row).Format(layout) }, truth...)
}

func newWrittenFile(dice *rand.Rand, people []writtenPerson, rowsEach int) *writtenFile {
	f := &writtenFile{Rand: dice, people: people, truth: map[string]string{"unknown_encoding": "encoding=windows-1250", "lookalike": "answer=lookalike=same"}}
	for i := range people {
		f.owners = append(f.owners, slices.Repeat([]int{i}, 1+f.IntN(rowsEach))...)
	}
	columns := f.IntN(3)
	if columns > 0 {
		f.add("Name|Employee Name", func(row int) string { return people[f.owners[row]].name })
	}
	if columns < 2 {
		f.add("Employee ID|Personalnummer", func(row int) string {
			id := people[f.owners[row]].id
			return f.pick(id, id, strings.ToUpper(id), strings.TrimLeft(id, "0"))
		})
	}
	return f
}

// text adds the distracting columns, and writes the file.
func (f *writtenFile) text() string {
	for _, distract := range []struct {
		headers string
		cell    func(row int) string
	}{
		{"Department|Osasto", func(int) string { return f.pick("Kitchen", "Bar", "Keittiö") }},
		{"Notes|Huomautus", func(int) string { return f.pick("", "", "covered for a colleague", "sick child at home") }},
		{"Cost centre|Kustannus", func(int) string { return fmt.Sprintf("%d.%02d", 1500+f.IntN(3000), f.IntN(100)) }},
		{"Created|Luotu", func(int) string { return fmt.Sprintf("2025-03-%02d", 1+f.IntN(28)) }},
		{"No|Rivi", func(row int) string { return fmt.Sprint(row + 1) }},
	} {
		if f.IntN(3) == 0 {
			f.add(distract.headers, distract.cell, "ignore=%")
		}
	}
	f.Shuffle(len(f.columns), func(i, j int) { f.columns[i], f.columns[j] = f.columns[j], f.columns[i] })
	separator := f.pick(",", ";", "\t")
	lines := make([]string, 1+len(f.owners))
	for _, c := range f.columns {
		for i, cell := range append([]string{c.header}, c.cells...) {
			lines[i] += separator + `"` + cell + `"`
		}
	}
	text := f.pick("", "", "Report\n\n")
	for _, line := range lines {
		text += line[1:] + "\r\n"
	}
	if f.IntN(5) == 0 {
		text, _ = charmap.Windows1250.NewEncoder().String(text)
	}
	return text
}

// importTruthfully imports the file until no doubt is open. check gets to see each state on the way.
func (f *writtenFile) importTruthfully(s *Shop, route string, check func(complete bool) string, options ...string) {
	s.T.Helper()
	text := f.text()
	Call[any](s, s.Token, "PUT /v1/import-answers", object{"answers": []object{}}, 204)
	const mostScreens = 3
	for screen := 0; ; screen++ {
		got := s.importFile(route, text, options...)
		if wrong := check(len(got.Refused) == 0); wrong != "" || screen == mostScreens {
			s.T.Fatalf("%s with %q leaves %q open: %s\n%s", route, options, got.open(), wrong, text)
		}
		if len(got.Refused) == 0 {
			return
		}
		for _, doubt := range got.Doubts {
			answers := []string{f.truth[doubt.Code]}
			if i := slices.IndexFunc(f.columns, func(c writtenColumn) bool { return c.header == doubt.Column }); i >= 0 {
				answers = f.columns[i].truth
			}
			for _, answer := range answers {
				if answer != "" && !slices.Contains(options, answer) {
					options = append(options, answer)
				}
			}
		}
	}
}

// writtenShift is a row of a timecard, in minutes.
type writtenShift struct {
	start, length, pause int
	isPaid, isVoid       bool
}

func (w writtenShift) worked() int {
	if w.isPaid {
		return w.length
	}
	return w.length - w.pause
}

func (f *writtenFile) addBreaks(shifts []writtenShift, clock func(minute int) string) {
	form := f.IntN(4)
	isMarked := form > 1 && f.IntN(2) == 0
	for i := range shifts {
		if form > 0 && f.IntN(3) > 0 {
			shifts[i].pause = 15 * (1 + f.IntN(3))
			shifts[i].isPaid = isMarked && f.IntN(2) == 0
		}
	}
	ofBreak := func(text func(w writtenShift) string) func(int) string {
		return func(row int) string { return map[bool]string{true: text(shifts[row])}[shifts[row].pause > 0] }
	}
	switch form {
	case 2:
		f.add("Break|Break (min)|Tauko", ofBreak(func(w writtenShift) string { return fmt.Sprint(w.pause) }), "map=break_length=%")
	case 3:
		f.add("Break Start|Tauko alkaa", ofBreak(func(w writtenShift) string { return clock(w.start + 120) }), "map=break_start=%")
		start := f.columns[len(f.columns)-1].header
		end := strings.NewReplacer("Start", "End", "alkaa", "päättyy").Replace(start)
		f.add(end, ofBreak(func(w writtenShift) string { return clock(w.start + 120 + w.pause) }), "map=break_end=%")
	}
	if isMarked {
		words := strings.Split(f.pick("Break Type|Paid|Unpaid", "Break Name|Paid Break|Unpaid Break", "Break Paid|Yes|No", "Laatu|M|P"), "|")
		f.add(words[0], ofBreak(func(w writtenShift) string { return map[bool]string{true: words[1], false: words[2]}[w.isPaid] }),
			"means=%:"+words[1]+"=paid", "means=%:"+words[2]+"=unpaid")
	}
	// In the form 1, only the total shows the breaks.
	f.truth["other_total"] = "answer=other_total=total"
	if form == 1 || f.IntN(2) == 0 {
		f.add("Hours|Total paid hours|Kesto", func(row int) string { return fmt.Sprintf("%.2f", float64(shifts[row].worked())/60) }, "map=total=%")
	}
}

func checkRandomHours(s *Shop, f *writtenFile) {
	shifts := make([]writtenShift, len(f.owners))
	for i := range shifts {
		shifts[i] = writtenShift{start: 15 * (24 + f.IntN(64)), length: 15 * (16 + f.IntN(20))}
	}
	clockLayout := f.pick("15:04", "3:04 PM", "15:04:05")
	clock := func(minute int) string {
		return time.Time{}.Add(time.Duration(minute) * time.Minute).Format(clockLayout)
	}
	f.addDates("Date|Datum", func(row int) time.Time { return s.Now.AddDate(0, 0, -7+2*(row-slices.Index(f.owners, f.owners[row]))) })
	f.add("In|Clock In|Kommen", func(row int) string { return clock(shifts[row].start) })
	f.add("Out|Time Out|Gehen", func(row int) string { return clock(shifts[row].start + shifts[row].length) })
	f.addBreaks(shifts, clock)
	if f.IntN(2) == 0 {
		words := strings.Split(f.pick("Status|Approved|Rejected", "Pay Code|WRK|DEL", "Tila|OK|Hylätty", "Deleted|No|Yes", "Poistettu|0|1"), "|")
		for i := 1; i < len(shifts); i++ {
			shifts[i].isVoid = f.IntN(3) == 0
		}
		f.add(words[0], func(row int) string { return map[bool]string{false: words[1], true: words[2]}[shifts[row].isVoid] },
			"means=%:"+words[1]+"=work", "means=%:"+words[2]+"=skip")
	}
	f.importTruthfully(s, timecards, func(complete bool) string {
		for i, person := range f.people {
			// While rows are held back, any choice of whole rows may be stored.
			possible := []int{0}
			for row, w := range shifts {
				for _, sum := range possible {
					if f.owners[row] == i && !w.isVoid {
						possible = append(possible, sum+w.worked())
					}
				}
			}
			if complete {
				possible = []int{slices.Max(possible)}
			}
			got := paid(person.id, "worked_hours")(s)
			if !slices.ContainsFunc(possible, func(minutes int) bool {
				return got == fmt.Sprintf("%.2f", float64(minutes)/60) || (got == "" && minutes == 0)
			}) {
				return fmt.Sprintf("%s is paid %s hours, want one of %v minutes", person.id, got, possible)
			}
		}
		return ""
	}, "zone=UTC")
}

// checkStored returns a check that each person has the wanted value, or else still the one from before.
func (f *writtenFile) checkStored(s *Shop, see func(id string) view, before string, want []string) func(bool) string {
	return func(complete bool) string {
		for i, person := range f.people {
			if got := see(person.id)(s); got != want[i] && (complete || got != before) {
				return fmt.Sprintf("%s has %q, want %q", person.id, got, want[i])
			}
		}
		return ""
	}
}

func checkRandomBalances(s *Shop, f *writtenFile) {
	want := make([]string, len(f.people))
	left := make([]float64, len(f.people))
	for i := range left {
		left[i] = float64(f.IntN(59)) / 2
		want[i] = fmt.Sprint(left[i])
	}
	mark := f.pick(".", ",")
	number := func(n float64) string { return strings.Replace(fmt.Sprint(n), ".", mark, 1) }
	f.add("Balance|Remaining|Resturlaub|Leave balance (days)", func(row int) string { return number(left[row]) })
	if f.IntN(2) == 0 {
		f.add("Entitlement|Allowance", func(int) string { return "30" })
		f.add("Taken|Pidetty", func(row int) string { return number(30 - left[row]) }, "ignore=%")
	}
	var options []string
	if f.IntN(2) == 0 {
		f.addDates("As of|Stichtag", func(int) time.Time { return s.Now })
	} else {
		options = []string{"date=<0>"}
	}
	f.truth["carry_over"] = "answer=carry_over=keep"
	see := func(id string) view { return leaveLeftOn(id, s.DateIn(0)) }
	f.importTruthfully(s, balancesFile, f.checkStored(s, see, "30", want), options...)
}

func checkRandomRates(s *Shop, f *writtenFile) {
	per := make([]string, len(f.people))
	amounts := make([]string, len(f.people))
	want := make([]string, len(f.people))
	only := f.pick("", "hour", "month", "year")
	for i := range per {
		per[i] = cmp.Or(only, f.pick("hour", "year"))
		amounts[i] = fmt.Sprintf("%d.%02d", map[string]int{"hour": 12, "month": 2400, "year": 31_000}[per[i]]*(4+f.IntN(5))/4, f.IntN(100))
		want[i] = strings.TrimSuffix(amounts[i]+" "+per[i], " hour")
	}
	amount := func(row int) string { return amounts[row] }
	switch {
	case only == "":
		words := strings.Split(f.pick("Pay type|Hourly|Annual", "Paid per|Hour|Year", "Pay frequency|Hourly|Yearly", "Yksikkö|tunti|vuosi"), "|")
		f.add("Rate|Pay rate|Amount", amount)
		f.add(words[0], func(row int) string { return map[string]string{"hour": words[1], "year": words[2]}[per[row]] },
			"means=%:"+words[1]+"=per_hour", "means=%:"+words[2]+"=per_year")
	case f.IntN(2) == 0:
		f.add(map[string]string{"hour": "Hourly rate", "month": "Monatsgehalt", "year": "Annual salary"}[only], amount)
	default:
		f.add("Rate|Pay rate|Salary", amount)
		f.truth["period"] = "answer=period=" + only
	}
	if f.IntN(2) == 0 {
		f.addDates("Effective date|Start Date|Alkaen", func(row int) time.Time { return s.Now.AddDate(0, 0, 9*row) }, "map=from=%")
		for i := range want {
			want[i] = s.DateIn(9*i) + " " + want[i]
		}
	}
	f.importTruthfully(s, ratesFile, f.checkStored(s, ratesOf, "", want))
}

// An import that refuses nothing stores exactly what its file states, one that holds rows back stores nothing wrong, and true answers
// lead from the second to the first.
func TestRandomLayoutsStoreWhatTheyState(t *testing.T) {
	longtest.Keep(t, "it holds every import to its file")
	t.Parallel()
	var s *Shop
	for seed := range *layoutSeeds {
		const seedsPerShop = 10
		if seed%seedsPerShop == 0 {
			s = newShop(t, "olga")
			s.Token = s.SessionOf(s.OwnerCode("olga"))
			s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave","days":30}]}`)
		}
		dice := rand.New(rand.NewPCG(uint64(seed), 109))
		tag := string(rune('a' + seed%seedsPerShop))
		people := []writtenPerson{{"anna." + tag, "Anna Berg" + tag}, {fmt.Sprint("007", seed), "Łukasz Woś" + tag}, {"cy" + tag, "Cy Lee" + tag}}[:1+dice.IntN(3)]
		for _, person := range people {
			s.Post("/v1/roster/employees", object{"employee": person.id, "name": person.name})
		}
		t.Logf("seed %d", seed)
		checkRandomHours(s, newWrittenFile(dice, people, 3))
		checkRandomBalances(s, newWrittenFile(dice, people, 1))
		checkRandomRates(s, newWrittenFile(dice, people, 1))
	}
}
