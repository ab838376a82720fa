package paytest

import (
	"encoding/json/v2"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/change/effect"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// The files of this test say each thing twice. The preview of a clean file must show what the file was written from, and raise
// nothing. With one damaged cell, the preview must stay the same, or the import must name that row.
func TestDamagedFilesAreUnchangedOrNamed(t *testing.T) {
	longtest.Keep(t, "it holds the comparisons of all imports")
	var from, to uint64
	if _, err := fmt.Sscanf(*seeds, "%d-%d", &from, &to); err != nil {
		t.Fatalf("-seeds is %q, want a range such as 1-2000", *seeds)
	}
	env := testkit.Start(t, testkit.Config{Regions: []string{"eu-west"}})
	offices := []*office{newOffice(t, env, "berlin", "Europe/Berlin"), newOffice(t, env, "shanghai", "Asia/Shanghai")}
	for seed := from; seed <= to; seed++ {
		o := offices[seed%2]
		o.dice = rand.New(rand.NewPCG(seed, 2))
		for _, write := range []func() *redundantFile{o.timecard, o.absences, o.balances, o.rota} {
			if fault := o.check(write()); fault != "" {
				t.Errorf("-seeds=%d-%[1]d: %s", seed, fault)
			}
		}
	}
}

var officeStaff = [][2]string{{"11", "Anna Berg"}, {"12", "Ben Ott"}, {"13", "Carla Núñez"}, {"14", "陈伟"}}

// office is a company whose people work from 09:00 to 17:00 on weekdays, and have 25 days of leave. Previews store nothing, so
// all seeds can share it.
type office struct {
	*apitest.Shop
	token  string
	today  date
	monday date // of a week that ended at least three weeks ago
	dice   *rand.Rand
}

const officeDay = 8 * time.Hour

func newOffice(t *testing.T, env *testkit.Deployment, company, zone string) *office {
	o := &office{Shop: &apitest.Shop{T: t, Env: env, Company: company}}
	o.Create("Office", zone)
	o.token = o.TokenOf("manager", "mia")
	now := time.Now().UTC()
	o.today = dateOf(now)
	o.monday = o.today - date(now.Weekday()+6)%7 - 28

	day := object{"start": "09:00", "end": "17:00"}
	week := object{"schedule": "week", "effective_from": o.monday - 14, "cycle_start": o.monday, "cycle": []any{day, day, day, day, day, nil, nil}}
	var people, assignments []object
	for _, p := range officeStaff {
		people = append(people, object{"employee": p[0], "name": p[1]})
		assignments = append(assignments, object{"employee": p[0], "schedule": "week", "from": o.monday - 14})
	}
	apitest.Call[object](o.Shop, o.token, "POST /v1/roster/schedules?rebuild=1", week, 200)
	apitest.Call[object](o.Shop, o.token, "POST /v1/roster/employees", people, 200)
	apitest.Call[object](o.Shop, o.token, "POST /v1/roster/assignments?rebuild=1", assignments, 200)
	// Without the rule, yesterday's balance would rightly get a warning on New Year's Day.
	carries := object{"kind": "leave", "from_year": now.AddDate(0, 0, -1).Year(), "days": 25, "carry_over": object{}}
	leave := object{"allowances": []object{{"kind": "leave", "days": 25}}, "rules": []object{carries}}
	apitest.Call[object](o.Shop, o.token, "PUT /v1/leave-allowances", leave, 204)
	return o
}

// cell is a value of a row, with the wrong value that the test may put in its place. A cell without one is not said twice.
type cell struct{ right, wrong string }

// redundantFile has one row for each of some people.
type redundantFile struct {
	route  string
	header []string
	rows   [][]cell
	want   map[string]float64 // by employee
	figure func(*effect.Change) float64
}

func (o *office) pick(words ...string) string { return words[o.dice.IntN(len(words))] }

// offset returns a number from -most to most that is not zero.
func (o *office) offset(most int) int { return (1 + o.dice.IntN(most)) * (1 - 2*o.dice.IntN(2)) }

// fill gives a file its rows. rest returns the cells behind a person's id and name, and the figure that they mean.
func (o *office) fill(f *redundantFile, rest func() ([]cell, float64)) *redundantFile {
	f.header = append([]string{o.pick("Employee ID", "Personalnummer", "工号"), o.pick("Name", "Employee Name", "姓名")}, f.header...)
	f.want = make(map[string]float64)
	for _, i := range o.dice.Perm(len(officeStaff))[:1+o.dice.IntN(len(officeStaff))] {
		person := officeStaff[i]
		other := officeStaff[(i+1+o.dice.IntN(len(officeStaff)-1))%len(officeStaff)]
		cells, figure := rest()
		f.rows = append(f.rows, append([]cell{{person[0], other[0]}, {person[1], other[1]}}, cells...))
		f.want[person[0]] = figure
	}
	return f
}

// shift returns the cells of a weekday's date, start, end, break and length, and that length.
func (o *office) shift(week date, decimal bool) ([]cell, time.Duration) {
	const quarter = 15 * time.Minute
	clock := func(d time.Duration) string { return fmt.Sprintf("%02d:%02d", int(d.Hours()), int(d.Minutes())%60) }
	length := clock
	if decimal {
		length = func(d time.Duration) string { return fmt.Sprintf("%.2f", d.Hours()) }
	}
	timed := func(format func(time.Duration) string, d time.Duration) cell {
		return cell{format(d), format(d + time.Duration(o.offset(8))*quarter)}
	}

	start := 6*time.Hour + time.Duration(o.dice.IntN(20))*quarter
	hours := 4*time.Hour + time.Duration(o.dice.IntN(16))*quarter
	pause := time.Duration(1+o.dice.IntN(4)) * quarter
	minutes := cell{fmt.Sprint(pause.Minutes()), fmt.Sprint((pause + quarter).Minutes())}
	day := cell{right: (week + date(o.dice.IntN(5))).String()}
	return []cell{day, timed(clock, start), timed(clock, start+hours+pause), minutes, timed(length, hours)}, hours
}

func (o *office) timecard() *redundantFile {
	f := &redundantFile{route: "punch-files?", header: []string{"Date", "In", "Out", "Break Minutes", o.pick("Total Hours", "Paid Hours", "Stunden", "工时")}}
	f.figure = func(c *effect.Change) float64 { return float64(c.After.Worked - c.Before.Worked) }
	decimal := o.dice.IntN(2) == 0
	return o.fill(f, func() ([]cell, float64) {
		cells, hours := o.shift(o.monday, decimal)
		return cells, hours.Seconds()
	})
}

func (o *office) rota() *redundantFile {
	f := &redundantFile{route: "shifts/import?", header: []string{"Date", "Start", "End", "Break Minutes", o.pick("Paid Hours", "Net Hours")}}
	f.figure = func(c *effect.Change) float64 { return float64(c.After.Target - c.Before.Target) }
	decimal := o.dice.IntN(2) == 0
	return o.fill(f, func() ([]cell, float64) {
		cells, hours := o.shift(o.monday+35, decimal)
		return cells, (hours - officeDay).Seconds()
	})
}

func (o *office) absences() *redundantFile {
	f := &redundantFile{route: "roster/absences?", header: []string{"Leave type", "From", "To", o.pick("Days", "Tage")}}
	f.figure = func(c *effect.Change) float64 { return float64(c.After.TimeOff - c.Before.TimeOff) }
	workday := func(n int) date { return o.monday + date(n/5*7+n%5) }
	return o.fill(f, func() ([]cell, float64) {
		first := o.dice.IntN(5)
		days := 1 + o.dice.IntN(10)
		dated := func(d date) cell { return cell{d.String(), (d + date(o.offset(4))).String()} }
		return []cell{
			{right: o.pick("Annual leave", "Vacation", "Urlaub")}, dated(workday(first)), dated(workday(first + days - 1)),
			{fmt.Sprint(days), fmt.Sprint(days + 1 + o.dice.IntN(3))},
		}, float64(days) * officeDay.Seconds()
	})
}

func (o *office) balances() *redundantFile {
	f := &redundantFile{
		route:  fmt.Sprintf("leave-balances/import?date=%s&", o.today-1),
		header: []string{o.pick("Entitlement", "Allowance"), "Carried over", o.pick("Taken", "Used"), o.pick("Remaining", "Balance")},
	}
	f.figure = func(c *effect.Change) float64 { return c.Balances[0].After }
	return o.fill(f, func() ([]cell, float64) {
		number := func(n float64) cell { return cell{fmt.Sprint(n), fmt.Sprint(n + float64(o.offset(10))/2)} }
		carried := float64(o.dice.IntN(11)) / 2
		taken := carried + float64(1+o.dice.IntN(30))/2
		left := 25 + carried - taken
		return []cell{number(25), number(carried), number(taken), number(left)}, left
	})
}

// text returns the file with the wrong value in one cell, or as it is if row is negative.
func (f *redundantFile) text(row, column int) string {
	lines := []string{strings.Join(f.header, ",")}
	for r, cells := range f.rows {
		var values []string
		for c, each := range cells {
			if r == row && c == column {
				each.right = each.wrong
			}
			values = append(values, each.right)
		}
		lines = append(lines, strings.Join(values, ","))
	}
	return strings.Join(lines, "\n")
}

// preview returns each person's figure after a file, and the lines that the import refuses or warns of.
func (o *office) preview(f *redundantFile, text string) (figures map[string]float64, named []int, said string) {
	type remark struct{ Number, Line int }
	var result struct {
		Refused, Warnings []remark
		File              struct{ Warnings []remark }
		Impact            effect.Impact
	}
	response := apitest.Call[object](o.Shop, o.token, "POST /v1/"+f.route+"impact=1", []byte(text), 200)
	encoded, err := json.Marshal(response)
	must(o.T, err)
	must(o.T, json.Unmarshal(encoded, &result, json.MatchCaseInsensitiveNames(true)))

	for _, r := range slices.Concat(result.Refused, result.Warnings, result.File.Warnings) {
		named = append(named, max(r.Number, r.Line))
	}
	figures = make(map[string]float64)
	for i := range result.Impact.Changes {
		figures[result.Impact.Changes[i].Employee] = f.figure(&result.Impact.Changes[i])
	}
	return figures, named, fmt.Sprint(response["refused"], response["warnings"])
}

func (o *office) check(f *redundantFile) (fault string) {
	clean := f.text(-1, 0)
	if got, named, said := o.preview(f, clean); !reflect.DeepEqual(got, f.want) || named != nil {
		return fmt.Sprintf("the clean file gives %v and names the lines %v, want %v and none: %s\n%s", got, named, f.want, said, clean)
	}

	row := o.dice.IntN(len(f.rows))
	column := o.dice.IntN(len(f.header))
	for f.rows[row][column].wrong == "" {
		column = o.dice.IntN(len(f.header))
	}
	damaged := f.text(row, column)
	if got, named, said := o.preview(f, damaged); !reflect.DeepEqual(got, f.want) && !slices.Contains(named, row+2) {
		return fmt.Sprintf("with %q in line %d, the file gives %v and names the lines %v, want %v or that line: %s\n%s",
			f.rows[row][column].wrong, row+2, got, named, f.want, said, damaged)
	}
	return ""
}
