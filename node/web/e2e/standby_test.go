package e2e_test

import "testing"

// planStandby gives a person standby from 18:00 to 06:00, in the rota that the tab shows.
func (p *tab) planStandby(name, date string) {
	p.T.Helper()
	p.await(`((e) => e && (e.click(), true))([...document.querySelectorAll('.rota-shift[data-date="` + date + `"]')]
		.find((e) => e.textContent.includes("` + name + `")))`)
	p.enter("Start", "18:00")
	p.enter("End", "06:00")
	p.hit("Standby")
	p.sound()
	p.hit("Save")
	p.await(noOpenDialog)
	p.await(`document.querySelector('[data-date="` + date + `"] [data-part=standby]')`)
}

func TestManagerPlansStandby(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newShop)
	s.badge(s.on(3, 0, 0), s.on(3, 2, 30), s.on(3, 6, 0), s.on(3, 14, 0))
	p := s.open("/board/rota?week="+s.dateOn(2), s.token)
	p.planStandby("Anna", s.dateOn(2))
	p.sound()
	p.visitPayRun(s.dateOn(0))
	p.seesOnRefresh("Standby 12:00")

	p = s.openDay(2)
	p.explains("2:30")
	p.dayShows("Only call-outs count as work")

	s.Post("/v1/shifts", object{"changes": []object{{"employee": "anna", "date": s.DateIn(1), "shift": object{"start": "18:00", "end": "06:00", "standby": true}}}})
	p = s.open("/", s.TokenOf("employee", "anna"))
	p.await(`document.querySelector("#shifts")?.textContent.includes("Standby")`)
}

// Standby is paid without any punch, so planning it is not like planning a future shift.
func TestNobodyPlansHerOwnStandby(t *testing.T) {
	t.Parallel()
	s := newPlant(t, newAPIShop)
	api[object](s.shop, s.token, "PUT /v1/shifts/options", object{"drafts": true}, 204)
	plan := func(standby bool) object {
		return object{"changes": []object{{"employee": "mia", "date": s.DateIn(40), "shift": object{"start": "18:00", "end": "06:00", "standby": standby}}}}
	}
	api[object](s.shop, s.token, "POST /v1/shifts", plan(false), 204)
	api[object](s.shop, s.token, "POST /v1/shifts", plan(true), 403)
	api[object](s.shop, s.token, "POST /v1/shifts?draft=1", plan(true), 403)
	tom := s.TokenOf("manager", "tom")
	api[object](s.shop, tom, "POST /v1/shifts", plan(true), 204)
	api[object](s.shop, s.token, "POST /v1/shifts", plan(false), 204)

	s.PostAs(tom, "/v1/roster/schedules", object{
		"schedule": "on call", "effective_from": s.DateIn(30), "cycle_start": s.DateIn(30), "cycle": []object{{"start": "18:00", "end": "06:00", "standby": true}},
	})
	s.PostAs(tom, "/v1/roster/assignments", object{"employee": "mia", "schedule": "on call", "from": s.DateIn(30)})
	api[object](s.shop, s.token, "POST /v1/shifts", plan(true), 403) // this would reset the date to the pattern
	api[object](s.shop, s.token, "POST /v1/shifts?draft=1", plan(true), 403)
}
