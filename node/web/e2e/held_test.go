package e2e_test

import "testing"

func TestManagerDismissesHeldRowsBeforeAndAfterClosing(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana")
	date := s.DateIn(-40)
	hold := func(employee string) {
		row := object{"kind": "punches", "employee": employee, "date": date, "line": 7, "code": "unknown_column", "hours": 7.5}
		api[object](s, s.token, "POST /v1/imports/held", object{"hold": []object{row}}, 204)
	}
	hold("ana")
	hold("mia")
	p := s.open("/board/payrun/"+date, s.token)
	p.sees("2 rows were held back by imports · 15:00 hours")
	p.sees("line 7")
	p.sound()

	p.hit("Dismiss")
	p.sees("These rows leave the checklist without being imported")
	p.sound()
	hold("4711")
	p.click("dialog[open] [type=submit]")
	p.sees("An import has held back more rows in the meantime")
	p.hit("Cancel")
	p.sees("Punches · 3 rows")

	p.hit("Close pay run")
	p.await(`document.querySelector("dialog[open]")?.textContent.includes("3 rows were held back")`)
	p.hit("Close anyway")
	p.sees("Reopen")
	p.sees("3 rows were held back by imports")
	p.sound()

	p.hit("Dismiss")
	p.click("dialog[open] [type=submit]")
	p.sees("2 rows dismissed · Somebody else must dismiss your own rows.")
	p.sees("1 row was held back by an import")

	history := s.open("/board/history", s.token)
	history.sees("Held-back rows dismissed")
	history.sound()
}
