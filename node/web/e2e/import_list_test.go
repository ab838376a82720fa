package e2e_test

import (
	"fmt"
	"testing"

	"github.com/punchclock/punchclock/node/punch"
)

func TestAnImportWhoseFileWasEditedIsUndoneFromTheList(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna")
	date := s.DateIn(-3)
	edited := "Employee ID,Date,In,Out\nanna," + date + ",8:00,16:00\n"
	original := edited + "anna," + s.DateIn(-4) + ",8:00,12:00\n"
	waitForHours := func(hours int) {
		t.Helper()
		wait(t, fmt.Sprint(hours, " hours"), func() bool {
			return int(s.settledHours("from=" + s.DateIn(-4) + "&to=" + date)["anna"].Total) == hours*3600
		})
	}
	p := s.open("/board/timesheets", s.token)
	p.hit("Import punches")
	p.hit("Earlier imports")
	p.sees("No imports yet.")
	p.hit("Earlier imports")
	p.dropFile(original)
	p.hit("Import 4 punches")
	p.sees("4 new")
	read := api[struct {
		Punches []struct{ Punch map[string]any }
	}](s, s.token, "POST /v1/punch-files", []byte(edited), 200)
	s.Post("/v1/corrections", map[string]any{
		"id": punch.IDAt(s.Now).String(), "employee": "anna", "op": "retime", "target": read.Punches[1].Punch["id"], "at": s.At(17, 0).AddDate(0, 0, -3), "reason": "stayed",
	})
	waitForHours(13)

	p.dropFile(edited)
	p.hit("Undo this import")
	id := api[struct{ Imports []struct{ Import string } }](s, s.token, "GET /v1/imports", nil, 200).Imports[0].Import
	p.sees("Undo it under “Earlier imports”: " + id[:8])
	p.hit("Earlier imports")
	p.sees("1 person · 4 punches")
	p.hit("Undo…")
	p.sees("Worked: from 13:00 to 0:00")
	p.sound()
	p.hit("Take the import back")
	p.sees("The import is undone")
	p.sees("Undone")
	waitForHours(0)

	p.dropFile(edited)
	p.sees("1 earlier edit by a manager will apply again.")
	p.sees("corrected to 5:00 PM")
	p.sound()
	p.hit("Import 2 punches")
	waitForHours(9)

	p.open(s.URL() + "/board/timesheets?employee=anna&date=" + date)
	p.dayShows("The import was undone")
	p.dayShows("The imported punch counts again")
}
