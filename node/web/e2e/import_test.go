package e2e_test

import (
	"fmt"
	"testing"
	"time"

	"golang.org/x/text/encoding/charmap"
)

// answer makes a choice in the question whose text contains some words.
func (p *tab) answer(question, choice string) {
	p.Helper()
	p.await(fmt.Sprintf(`((e) => e && (e.control.focus(), e.control.click(), true))(%s)`, choiceOf(question, choice)))
}

// hasAnswer waits until a choice is selected.
func (p *tab) hasAnswer(question, choice string) {
	p.Helper()
	p.await(choiceOf(question, choice) + `?.control.checked`)
}

func choiceOf(question, choice string) string {
	return fmt.Sprintf(`[...document.querySelectorAll(".import-doubt")].filter((card) => card.firstChild.textContent.includes(%q))
		.flatMap((card) => [...card.querySelectorAll("label.check")]).find((e) => e.checkVisibility() && e.textContent.includes(%q))`, question, choice)
}

// asks checks how many questions the import shows, and that it has answered none of them itself.
func (p *tab) asks(want int) {
	p.Helper()
	p.await(`document.querySelector("dialog[open] [aria-busy=false]")`)
	if got := js[int](p, `document.querySelectorAll(".import-doubts .import-doubt").length`); got != want {
		p.Errorf("the import asks %d questions, want %d: %s", got, want, js[string](p, `document.querySelector("dialog[open]").innerText`))
	}
	if js[bool](p, `Boolean(document.querySelector(".import-doubts input:checked"))`) {
		p.Error("an answer is preselected")
	}
}

func TestAnImportAsksAboutAColumnThatMayDecide(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", map[string]string{"employee": "7", "name": "Özlem Berg"})
	p := s.open("/board/people", s.token)
	p.sees("Özlem Berg")
	p.importFor("absences")
	p.dropFile("Name,Type,Date,Call back,Slot\nOzlem Berg,Annual leave," + s.NextMarch(3) + ",AM,Afternoon\n")
	p.sees("The column “Call back”")
	p.asks(2)
	p.sees("1 row held back")
	p.answer("“Call back”", "The column makes no difference")
	p.answer("“Slot”", "Read it as “Part of day”")
	p.sees("1 new")
	p.sound()
}

func TestAnImportAsksWhatAStatusMeansOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.Post("/v1/roster/employees", map[string]string{"employee": "7", "name": "Anna Berg"})
	p := s.open("/board/people", s.token)
	p.sees("Anna Berg")
	file := "Employee,Type,Date,Stage\n7,sick," + s.NextMarch(3) + ",Approved\n7,sick," + s.NextMarch(4) + ",With HR\n"
	p.importFor("absences")
	p.dropFile(file)
	p.sees("The column “Stage” may change")
	p.sound()
	p.enter("With HR (1 row)", "skip")
	p.sees("1 skipped")
	p.hit("Import 1 row")
	p.sees("1 row imported")

	p.importFor("absences")
	p.dropFile(file)
	p.sees("1 skipped")
	p.enter("With HR (1 row)", "import")
	p.sees("1 new")
}

// ambiguousDate returns a date of an earlier month whose day could be a month too.
func (s *shop) ambiguousDate(monthsAgo int) time.Time {
	today, _ := time.Parse(time.DateOnly, s.DateIn(0))
	date := today.AddDate(0, 0, 2-today.Day()).AddDate(0, -monthsAgo, 0)
	if date.Month() == time.February {
		return date.AddDate(0, 0, 1)
	}
	return date
}

func doubtfulTimecard(date time.Time) string {
	return fmt.Sprintf("Employee ID,Date,In,Out,Pay Code,Total Hours\nanna,%[1]s,8:00,16:00,Regular,7.5\nben,%[1]s,9:00,13:00,XTR,4\n", date.Format("02/01/2006"))
}

func TestATimecardsQuestionsAreAnsweredOnOneScreenAndOnlyOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	p := s.open("/board/timesheets", s.token)
	confirm := func(date time.Time) {
		t.Helper()
		p.hit("Import 6 punches")
		p.sees("6 new punches")
		day := date.Format(time.DateOnly)
		wait(t, "7:30 for Anna and 4:00 for Ben on "+day, func() bool {
			hours := s.settledHours("from=" + day + "&to=" + day)
			return hours["anna"].Total == 7.5*3600 && hours["ben"].Total == 4*3600
		})
		p.hit("Close")
		p.hit("Import punches")
	}
	p.hit("Import punches")
	first := s.ambiguousDate(2)
	p.dropFile(doubtfulTimecard(first))
	p.sees("2 rows held back")
	p.asks(3)
	p.sees("Row 2: The times give 8:00 · 0:30 at stake.")
	p.sound()
	p.answer("How should the dates be read?", "Month, day, year")
	p.answer("How should the dates be read?", "Day, month, year: "+first.Format("January 2, 2006"))
	p.enter("XTR (1 row)", "work")
	p.answer("total differs", "The total counts")
	p.sees("Import 6 punches")
	p.hasAnswer("How should the dates be read?", "Day, month, year")
	p.sound()
	confirm(first)

	next := s.ambiguousDate(1)
	p.dropFile(doubtfulTimecard(next))
	p.asks(0)
	p.unfold("Remembered answers")
	p.hasAnswer("How should the dates be read?", "Day, month, year")
	p.hasAnswer("total differs", "The total counts")
	p.sound()
	confirm(next)

	p.dropFile(doubtfulTimecard(next))
	p.sees("6 punches already imported")
	p.sees("There’s nothing new to import.")
}

func TestHeldBackPunchesWaitOnTheChecklistUntilTheyAreSkipped(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	date := s.DateIn(-3)
	file := fmt.Sprintf("Employee ID,Date,In,Out\nanna,%[1]s,8:00,16:00\nanna,%[1]s,15:00,17:00\nben,%[1]s,8:00,12:00\nben,never,8:00,12:00\n", date)
	wantHeld := func(want int) {
		t.Helper()
		if got := api[struct{ Rows []any }](s, s.token, "GET /v1/imports/held", nil, 200); len(got.Rows) != want {
			t.Errorf("the held-back rows are %v, want %d", got.Rows, want)
		}
	}
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile(file)
	p.hit("Import 2 punches")
	p.sees("2 new punches 2 rows held back 1 row can’t be imported The held-back rows wait on the pay run’s checklist.")
	if got := js[int](p, `document.querySelectorAll("dialog[open] .import-lines.bad li").length`); got != 1 {
		t.Errorf("%d rows are listed as errors, want 1", got)
	}
	wantHeld(1) // the rows of one person and date share an entry
	p.hit("Close")

	p.hit("Import punches")
	p.dropFile(file)
	p.sees("Put 2 rows on the checklist")
	p.answer("Rows of one person overlap", "Skip these rows")
	p.hit("Save the answers")
	p.await(`!document.querySelector("dialog[open] .import-doubt")`)
	p.sees("2 punches already imported 2 skipped 1 row can’t be imported Row 5:")
	p.hit("Close")
	wantHeld(0)
}

func TestAnotherShiftOnAnImportedDateIsAddedOrReplacesIt(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	card := func(times string) string { return "Employee ID,Date,In,Out\nanna," + s.DateIn(-3) + "," + times + "\n" }
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile(card("8:00,12:00"))
	p.hit("Import 2 punches")
	p.sees("2 new punches")
	p.hit("Close")

	p.hit("Import punches")
	p.dropFile(card("14:00,17:00"))
	p.asks(1)
	const question = "Another shift was imported earlier"
	p.answer(question, "Both shifts count")
	p.sees("Worked: from 4:00 to 7:00")
	p.answer(question, "Replace the earlier shifts")
	p.sees("Worked: from 4:00 to 3:00")
	p.answer(question, "Skip these rows")
	p.sees("1 skipped")
	p.hit("Clear this answer")
	p.sees("1 row held back")
	p.answer(question, "Replace the earlier shifts")
	p.hit("Import 2 punches")
	p.sees("2 new punches 2 corrections to earlier imports were saved.")
}

func TestAStaffListInWindows1250IsAskedAboutOnce(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/people", s.token)
	drop := func(rows string) {
		t.Helper()
		file, err := charmap.Windows1250.NewEncoder().Bytes([]byte("Employee ID;Name;Koszulka;Piętro\n" + rows))
		if err != nil {
			t.Fatal(err)
		}
		p.hit("Import")
		p.dropBytes(file)
	}
	drop("1;Łukasz Żółć;M;Parter\n2;Małgorzata Świątek;L;Poddasze\n")
	p.sees("2 rows held back")
	p.asks(3)
	p.sound()
	// The wrong encoding garbles a header, so the answer about that column cannot be kept.
	p.answer("Which encoding", "windows-1252")
	p.hit("These 2 columns make no difference")
	p.sees("2 new")
	p.answer("Which encoding", "Łukasz Żółć")
	p.answer("“Piętro”", "The column makes no difference")
	p.hit("Import 2 rows")
	p.sees("2 rows imported")
	s.has("/v1/employees/2?fresh=1", "name", "Małgorzata Świątek")

	drop("3;Paweł Bąk;S;Piwnica\n")
	p.sees("Paweł Bąk")
	p.asks(0)
	p.unfold("Remembered answers")
	p.hasAnswer("Which encoding", "windows-1250")
	p.answer("Which encoding", "windows-1252")
	p.sees("Pawe³ B¹k")
	p.hasAnswer("Which encoding", "windows-1252")
}

func TestWageRatesWithoutAPeriodAreAskedAbout(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "ben")
	s.Post("/v1/roster/employees", object{"employee": "olga", "name": "Olga Marx"})
	api[object](s, s.token, "PUT /v1/company", object{"setup_done": true, "country": "DE"}, 200)
	p := s.openAsOwner()
	p.hit("People")
	p.hit("Wage rates")
	p.sees("Save rates")
	p.hit("Import")
	p.dropFile("Employee ID,Rate\nanna,600\nben,720\n")
	p.sees("2 rows held back")
	p.asks(1)
	p.sound()
	p.answer("For which period are the amounts under “Rate”?", "Per week")
	p.hit("Import 2 rows")
	p.sees("2 rows imported")
	p.sees("€600.00 a week")
}

func TestACalendarThatIsNotUTF8IsAskedAbout(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	api[object](s, s.token, "POST /v1/company/holidays", object{"country": "PL"}, 200)
	p := s.open("/board/settings/holidays", s.token)
	p.hit("Import file")
	p.dropBytes([]byte("BEGIN:VCALENDAR\nBEGIN:VEVENT\nDTSTART:20901225\nSUMMARY:Bo\xbfe Narodzenie\nEND:VEVENT\nEND:VCALENDAR\n"))
	p.asks(1)
	p.answer("Which encoding", "windows-1250")
	p.sees("Boże Narodzenie")
	p.hasAnswer("Which encoding", "windows-1250")
}

func TestARememberedColumnIsShownAndCanBeChanged(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	card := func(day int) string {
		return "Employee ID,Date,In,Out,Lunch taken\nanna," + s.DateIn(day) + ",8:00,16:30,30\n"
	}
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile(card(-4))
	p.answer("“Lunch taken”", "Read it as “Break length”")
	p.hit("Import 4 punches")
	p.sees("4 new punches")
	p.hit("Close")

	p.hit("Import punches")
	p.dropFile(card(-3))
	p.asks(0)
	p.unfold("Remembered answers")
	p.sees("“Lunch taken” is read as “Break length”.")
	p.unfold("Match columns")
	p.enter("Break length", "")
	p.answer("“Lunch taken”", "The column makes no difference")
	p.sees("2 punches to import")
}
