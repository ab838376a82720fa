package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

func TestTimecardsAreImportedInSeveralBatches(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	var people []map[string]string
	var rows strings.Builder
	for i := range 43 {
		people = append(people, map[string]string{"employee": fmt.Sprint("e", i), "name": fmt.Sprint("Zoë ", i), "zone": "Asia/Tokyo"})
		for day := -5; day < -2; day++ {
			fmt.Fprintf(&rows, "ZOE %d,%s,8:00,16:30,30\n", i, s.DateIn(day))
		}
	}
	s.Post("/v1/roster/employees", people)
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile("Name,Date,In,Out,Lunch taken\nNobody," + s.DateIn(-3) + ",8:00,9:00,\n" + rows.String())
	p.answer("“Lunch taken”", "Read it as “Break length”")
	p.sees("8:00 AM GMT+9 Asia/Tokyo")
	p.sees("Row 2: “Nobody”")
	p.sound()
	p.hit("Import 516 punches")
	p.sees("516 new")
	wait(t, "24 hours for the last person", func() bool {
		return s.settledHours("from=" + s.DateIn(-5) + "&to=" + s.DateIn(-3))["e42"].Total == 24*3600
	})
	if got := api[struct{ Sources []any }](s, s.token, "GET /v1/sources?fresh=1", nil, 200); len(got.Sources) > 0 {
		t.Errorf("totals wait for %v, want no source", got.Sources)
	}
}

func TestATimecardIsReplacedAndUndone(t *testing.T) {
	longtest.Land(t, "it is the journey of the import of timecards")
	t.Parallel()
	s := newShop(t, "anna")
	date := s.DateIn(-3)
	card := func(out string) string {
		return fmt.Sprintf("Employee ID,Date,In,Out,Pay Code\nanna,%[1]s,8:00,%[2]s,Regular\nanna,%[1]s,20:00,21:00,Standby\n", date, out)
	}
	p := s.open("/board/timesheets", s.token)
	confirm := func(button, result string, hours int) {
		t.Helper()
		p.hit(button)
		p.sees(result)
		wait(t, fmt.Sprint(hours, " hours"), func() bool { return int(s.settledHours("from=" + date + "&to=" + date)["anna"].Total) == hours*3600 })
		p.hit("Close")
		p.hit("Import punches")
	}
	p.hit("Import punches")
	p.dropFile(card("16:00"))
	p.enter("Standby (1 row)", "work")
	confirm("Import 4 punches", "4 new", 9)

	p.dropFile(card("17:00"))
	p.sees("1 shift differs")
	p.sound()
	p.hit("Replace the earlier shifts")
	p.sees("Worked: from 9:00 to 10:00")
	p.sees("Removes or replaces the work")
	p.sound()
	confirm("Import 1 punch", "1 new punch 3 punches already imported", 10)

	p.dropFile(card("17:00"))
	p.hit("Undo this import")
	p.sees("Punches that another import has too are kept: 3")
	confirm("Take the import back", "The import is undone", 9)

	p.open(s.URL() + "/board/timesheets?employee=anna&date=" + date)
	p.dayShows("Imported from a file")
}

func TestAReportWithMergedNamesIsImportedAndUndone(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	report := fmt.Sprintf("Employee ID,Date,In,Out,Kesto\nanna,%s,8:00,12:00,4\n,%s,8:00,16:00,7.5\n,%s,8:00,17:00,8.5\n", s.DateIn(-5), s.DateIn(-4), s.DateIn(-3))
	waitForHours := func(hours int) {
		t.Helper()
		wait(t, fmt.Sprint(hours, " hours"), func() bool {
			return int(s.settledHours("from=" + s.DateIn(-5) + "&to=" + s.DateIn(-3))["anna"].Total) == hours*3600
		})
	}
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile(report)
	p.hit("Rows without a name belong to the person above")
	p.sees("2 rows in all. 1:00 at stake.")
	p.answer("total differs", "The times count")
	p.sound()
	p.hit("Import 6 punches")
	p.sees("6 new")
	waitForHours(21)
	p.hit("Close")

	p.hit("Import punches")
	p.dropFile(report)
	p.hit("Undo this import")
	p.hit("Take the import back")
	p.sees("The import is undone")
	waitForHours(0)
}

func TestAnImportStopsIfAColleaguesFileCameInDuringItsPreview(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	card := func(times string) string {
		return "Employee ID,Date,In,Out,Total\nanna," + s.DateIn(-3) + "," + times + ",7\n"
	}
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.dropFile(card("9:00,17:00"))
	p.sees("Row 2: The times give 8:00")
	p.answer("total differs", "The times count")
	p.sees("Worked: from 0:00 to 8:00")

	other := api[struct{ Punches []struct{ Punch any } }](s, s.token, "POST /v1/punch-files?answer=other_total=keep", []byte(card("7:00,15:00")), 200)
	s.Post("/v1/punches/batch", map[string]any{"punches": []any{other.Punches[0].Punch, other.Punches[1].Punch}})
	p.hit("Import 2 punches")
	p.sees("so nothing was imported")
	p.sees("1 shift differs")
}

// A node reads one file at a time for a company, and refuses a second one.
func TestASecondFileWaitsForTheFirst(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	js[bool](p, `{
		const send = fetch, read = File.prototype.arrayBuffer, gate = new Promise((open) => window.openGate = open);
		window.filesSent = window.filesRead = 0;
		window.fetch = (url, options) => url.includes("/punch-files") ? (filesSent++, gate.then(() => send(url, options))) : send(url, options);
		File.prototype.arrayBuffer = function () { return read.call(this).finally(() => filesRead++); };
	} true`)
	card := "Employee ID,Date,In,Out\nanna," + s.DateIn(-3) + ",8:00,16:00\n"
	p.dropFile(card)
	p.await("filesSent === 1")
	p.dropFile(card + "anna," + s.DateIn(-4) + ",8:00,16:00\n")
	p.await("filesRead === 2")
	if sent := js[int](p, "filesSent"); sent != 1 {
		t.Errorf("%d files are under way at once, want 1", sent)
	}
	js[bool](p, "openGate(), true")
	p.sees("Import 4 punches")
}
