package e2e_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/timesheet"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

type gridPage struct {
	Settled   bool
	Employees []timesheet.GridRow
	Next      string
}

// timesheets reads all pages, two people at a time.
func (s *shop) timesheets(token, query string) (rows []timesheet.GridRow) {
	s.t.Helper()
	for cursor := ""; ; {
		var got gridPage
		wait(s.t, "a settled timesheet", func() bool {
			got = api[gridPage](s, token, "GET /v1/timesheets?fresh=1&limit=2&"+query+"&cursor="+cursor, nil, 200)
			return got.Settled
		})
		if rows, cursor = append(rows, got.Employees...), got.Next; cursor == "" {
			return rows
		}
	}
}

// settledHours reads everyone's hours from /v1/totals.
func (s *shop) settledHours(dates string) map[string]timesheet.Hours {
	s.t.Helper()
	hours := make(map[string]timesheet.Hours)
	wait(s.t, "settled totals", func() bool {
		totals := api[struct {
			Unchecked string
			Employees []struct {
				Employee string
				attendance.Period
			}
		}](s, s.token, "GET /v1/totals?fresh=1&"+dates, nil, 200)
		for _, e := range totals.Employees {
			overtime := e.OvertimeDailyRounded + e.OvertimeWeeklyRounded
			h := timesheet.Hours{Total: e.WorkedRounded, Overtime: overtime, Regular: e.WorkedRounded - overtime}
			for _, a := range e.AbsenceTotals {
				h.Leave += a.Seconds
			}
			hours[e.Employee] = h
		}
		return totals.Unchecked == ""
	})
	return hours
}

func sheetDates(from, to time.Time) string {
	return "from=" + from.Format(time.DateOnly) + "&to=" + to.Format(time.DateOnly)
}

func sheetCell(employee, date string) string {
	return fmt.Sprintf(`[data-person=%q] [data-date=%q]`, employee, date)
}

// openCell opens a day of the timesheet on screen.
func (p *tab) openCell(employee, date string) {
	p.Helper()
	p.click(sheetCell(employee, date))
	p.await(`document.querySelector("dialog[open]")`)
}

func TestTimesheetsEqualTotals(t *testing.T) {
	t.Parallel()
	s, _ := newCafe(t, newAPIShop, 6, 2)
	dates := sheetDates(s.At(-14*24, 0), s.At(-24, 0))
	want := s.settledHours(dates)
	rows := s.timesheets(s.token, dates)
	if len(rows) != len(want) || len(rows) < 6 {
		t.Fatalf("got %d people, and %d in the totals", len(rows), len(want))
	}
	people := make(map[summary.Exception]int)
	for _, row := range rows {
		var sum timesheet.Hours
		kinds := make(map[summary.Exception]bool)
		for _, c := range row.Days {
			sum = timesheet.Hours{Regular: sum.Regular + c.Regular, Overtime: sum.Overtime + c.Overtime, Leave: sum.Leave + c.Leave, Total: sum.Total + c.Total}
			for _, k := range c.Exceptions {
				kinds[k] = true
			}
		}
		for k := range kinds {
			people[k]++
		}
		if row.Hours != want[row.Employee] || sum != row.Hours || sum.Total == 0 {
			t.Errorf("%s: row %+v, sum of days %+v, totals %+v", row.Employee, row.Hours, sum, want[row.Employee])
		}
	}
	for _, k := range summary.Exceptions {
		if got := s.timesheets(s.token, dates+"&filter="+string(k)); len(got) != people[k] {
			t.Errorf("filter %s finds %d people, want %d", k, len(got), people[k])
		}
	}
}

// sheetShop has a day on which anna was on time, ben late and carla absent, and dora forgot to clock out.
func sheetShop(t *testing.T, open opener) (*shop, time.Time) {
	t.Helper()
	s := open(t, "anna", "ben", "carla", "dora")
	start, terminal := s.At(1-48, 0), s.TokenOf("kiosk", "door")
	for id, late := range map[string]time.Duration{"anna": 0, "ben": 30 * time.Minute, "dora": 0} {
		s.Punch(terminal, id, "in", start.Add(late))
		if id != "dora" {
			s.Punch(terminal, id, "out", start.Add(time.Hour))
		}
	}
	s.Post("/v1/roster/employees", []object{{"employee": "ben", "name": "<img src=x>", "team": "bar"}})
	s.settledHours(sheetDates(start, start))
	return s, start
}

func TestTimesheetsOrderAndScope(t *testing.T) {
	t.Parallel()
	s, day := sheetShop(t, newAPIShop)
	anna := s.TokenOf("employee", "anna")
	bar := s.TeamManager("max", "bar")
	for _, c := range []struct{ token, query, want string }{
		{s.token, "", "dora carla ben anna"},
		{s.TokenOf("payroll", "pay"), "&filter=any", "dora carla ben"},
		{s.token, "&filter=late", "ben"},
		{s.token, "&filter=unapproved_time", ""},
		{s.token, "&search=aRl", "carla"},
		{s.token, "&employee=dora", "dora"},
		{anna, "", "anna"},
		{bar, "", "ben"},
		{bar, "&employee=dora", ""},
	} {
		var ids []string
		for _, row := range s.timesheets(c.token, sheetDates(day, day)+c.query) {
			ids = append(ids, row.Employee)
		}
		if got := strings.Join(ids, " "); got != c.want {
			t.Errorf("%q lists %q, want %q", c.query, got, c.want)
		}
	}
	for query, want := range map[string]int{"": 3, "&team=bar": 1, "&search=anna": 0, "&search=carla": 1, "&status=absent": 1} {
		board := api[struct{ Employees []object }](s, s.token, "GET /v1/days?fresh=1&exceptions=1&date="+day.Format(time.DateOnly)+query, nil, 200)
		if len(board.Employees) != want {
			t.Errorf("the board's exceptions with %q are %v, want %d people", query, board.Employees, want)
		}
	}
	for token, query := range map[string]string{anna: "employee=ben", bar: "team=kitchen", s.TokenOf("kiosk", "door"): ""} {
		api[object](s, token, "GET /v1/timesheets?"+query, nil, 403)
	}
	for _, query := range []string{"filter=odd", "limit=51", "cursor=e30", "employee=a%20b", "to=2026-06-01&from=2026-01-01"} {
		field, _, _ := strings.Cut(query, "=")
		if got := api[object](s, s.token, "GET /v1/timesheets?"+query, nil, 400); got["field"] != field {
			t.Errorf("%s: got %v, want a refusal that names %s", query, got, field)
		}
	}
}

func TestTimesheetsByKeyboardAndOnPaper(t *testing.T) {
	longtest.Land(t, "it is the journey of the timesheets")
	t.Parallel()
	s, day := sheetShop(t, newShop)
	date := day.Format(time.DateOnly)
	p := s.open("/board/timesheets?"+sheetDates(day, day), s.token, `window.print = () => { window.printed = document.querySelectorAll(".signatures").length }`)
	p.sees("Missing punch")
	p.sees("1 day has a missing punch.")
	p.sound()
	p.await(`((stops) => stops.length === 1 && (stops[0].focus(), true))([...document.querySelectorAll(".sheet-grid *")].filter((e) => !e.tabIndex))`)
	p.do(chromedp.KeyEvent(kb.ArrowDown + kb.ArrowDown + kb.ArrowRight + kb.Enter))
	p.await(`document.querySelector("dialog[open]")?.textContent.includes("<img src=x>")`)
	p.sound()
	p.do(chromedp.KeyEvent(kb.Escape))
	p.await(fmt.Sprintf(`!location.search.includes("employee") && document.activeElement.matches(%q)`, sheetCell("ben", date)))
	p.do(chromedp.KeyEvent(kb.End + kb.Enter))
	p.sees("1:30 AM – 2:00 AM Late")
	p.sound()
	p.hit("All timesheets")
	p.enter("Show", "missing_punch")
	p.await(`document.querySelectorAll("[data-person]").length === 1`)
	p.hit("Week")
	p.await(`document.querySelectorAll("[data-date]").length === 7`)
	p.enter("Show", "")
	p.hit("Pay period")
	p.await(`document.querySelectorAll("[data-person=dora] [data-date]").length >= 28`)
	// A week can lie in two months, so the period that it leads to need not have the day.
	first := day.AddDate(0, 0, 1-day.Day())
	js[bool](p, fmt.Sprintf(`history.pushState(null, "", %q), dispatchEvent(new Event("popstate"))`,
		"/board/timesheets?by=period&"+sheetDates(first, first.AddDate(0, 1, -1))))
	p.await(fmt.Sprintf(`document.querySelector(%q)`, sheetCell("dora", date)))
	p.await(`[...document.querySelectorAll("thead :is(.regular, .overtime, .total)")].filter((heading) => {
		const { left, right, top } = heading.getBoundingClientRect();
		return [left + 3, right - 3].every((x) => document.elementFromPoint(x, top + 9) === heading);
	}).length === 3`) // these sums are in sight, and none covers another
	p.do(chromedp.EmulateViewport(390, 760))
	p.click(fmt.Sprintf("[data-day=%q]", date))
	p.sees("1:30 AM – 2:00 AM Late")
	p.await(`document.querySelectorAll("[data-date]").length === 4 && document.documentElement.scrollWidth <= 390`)
	p.sound()
	p.hit("Print")
	p.await(`window.printed === 4`)
	p.do(chromedp.EmulateViewport(1280, 800))
	pdf, err := chromedp.Call(p.ctx, page.PrintToPDF, page.PrintToPDFParams{})
	if err != nil {
		t.Fatal(err)
	}
	if n := strings.Count(string(pdf.Data), "/MediaBox"); n != 4 {
		t.Errorf("the month of 4 people takes %d pages", n)
	}
	p.open(s.node("eu-west").PublicURL + "/board/timesheets?from=soon&employee=dora&date=" + date)
	p.await(`document.querySelector("dialog[open]")?.textContent.includes("DORA")`)
	p.hit("End of shift")
	p.await(fmt.Sprintf(`document.querySelector(%q)?.textContent === "1:00Corrected"`, sheetCell("dora", date)))
}

// checkTheGridAddsUp adds up the figures of the timesheet on screen as a reader would, although the punches have seconds.
func (p *tab) checkTheGridAddsUp() {
	p.Helper()
	wrong := js[[]string](p, `(() => {
		const minutes = (cell) => cell.textContent.match(/^(\d+):(\d\d)/)?.slice(1).reduce((h, m) => 60 * h + Number(m)) ?? 0;
		const sum = (cells) => [...cells].reduce((n, cell) => n + minutes(cell), 0);
		const { tBodies: [body], tFoot: { rows: [foot] } } = document.querySelector(".sheet-grid table");
		const rows = [...body.rows, foot].filter((row) => ["td:not(.sum)", ".regular, .overtime"].some((cells) =>
			sum(row.querySelectorAll(cells)) !== minutes(row.querySelector(".total"))));
		const columns = [...foot.querySelectorAll("td")].filter((cell) =>
			sum([...body.rows].map((row) => row.cells[cell.cellIndex])) !== minutes(cell));
		return [...rows, ...columns].map((element) => element.innerText);
	})()`)
	if len(wrong) > 0 {
		p.Errorf("these rows and columns of the timesheet do not add up: %q", wrong)
	}
}

func TestTheCafeIsSplitBySiteAndJob(t *testing.T) {
	t.Parallel()
	s, _ := newCafe(t, newShop, 6, 2)
	dates := sheetDates(s.At(-14*24, 0), s.At(-24, 0))
	places := make(map[string]bool)
	for _, row := range s.timesheets(s.token, dates) {
		var regular, overtime int64
		for _, part := range row.Parts {
			regular, overtime = regular+part.Regular, overtime+part.Overtime
			places[part.Site], places[part.Job] = true, true
		}
		if regular != row.Regular || overtime != row.Overtime {
			t.Errorf("%s: the parts %v do not add up to %+v", row.Employee, row.Parts, row.Hours)
		}
	}
	if len(places) != 6 || places[""] {
		t.Errorf("the hours are in %v, want two sites and four jobs", places)
	}
	p := s.board()
	p.await(fmt.Sprintf(`document.querySelector(%q)?.textContent.includes("Market Square")`, rowOf("ben")))
	p.sound()
	p.open(s.URL() + "/board/timesheets?" + dates)
	p.hit("Hours by site and job")
	const addsUp = `((sum) => sum(".sheet-parts .total") > 0 && sum(".sheet-parts .total") === sum("tfoot .total"))((cells) =>
		[...document.querySelectorAll(cells)].reduce((n, e) => n + e.textContent.split(":").reduce((h, m) => 60 * h + Number(m)), 0))`
	p.await(addsUp)
	p.await(`[...document.querySelectorAll("[data-person]")].every((row) =>
		Boolean(row.querySelector("[data-overtime][title*=Overtime]")) === (row.querySelector(".overtime").textContent !== "–"))`)
	p.checkTheGridAddsUp()
	p.sound()
	p.checkSchemes("the colours of jobs")
	p.enter("Site", "harbour")
	p.await(`[...document.querySelectorAll("[data-person]")].map((row) => row.dataset.person).sort().join() === "carla,chen,dina"`)
	p.hit("Carla Ruiz")
	p.sees("Harbour Baking")
	p.await(addsUp)
	p.sound()
}

func TestTimesheetsOfTheCafe(t *testing.T) {
	if !*screenshots {
		t.Skip("it takes the manual's pictures; run it with -screenshots")
	}
	t.Parallel()
	s, _ := newCafe(t, newShop, 8, 2)
	api[object](s, s.token, "PUT /v1/company", object{"name": "Corner Cafe"}, 200)
	s.settledHours(sheetDates(s.At(-14*24, 0), s.now))
	p := s.open("/board/timesheets?"+sheetDates(s.At(-7*24, 0), s.At(-24, 0)), s.token) // has the missing punches on any weekday
	p.await(`document.querySelector(".sheet-grid .noted") && !document.querySelector(".sheet-grid [aria-current]")`)
	js[bool](p, `document.activeElement.blur(), true`)
	p.sound()
	p.checkTheGridAddsUp()
	p.picture("timesheet")
	p.do(chromedp.EmulateViewport(1280, 800))
	p.click(".sheet-grid .total a")
	p.sees("In and out")
	p.picture("timesheet-person")
	p.click("tr:has(.badge.bad) button")
	p.sees("Why this number?")
	p.picture("timesheet-day")
}
