package e2e_test

import "testing"

func TestTheRotaOfASiteCountsOnlyThoseWhoWorkThere(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	api[object](s, s.token, "PUT /v1/company", object{"workplace": object{
		"sites": []object{{"site": "soho", "name": "Soho"}, {"site": "venice", "name": "Venice"}},
	}}, 200)
	day := s.DateIn(7)
	for id, site := range map[string]string{"ann": "soho", "bob": "venice"} {
		api[object](s, s.token, "PUT /v1/employees/"+id+"?create=1", object{"name": id, "site": "soho"}, 204)
		s.Post("/v1/shifts", object{"changes": []object{{"employee": id, "date": day, "shift": object{"start": "09:00", "end": "17:00", "site": site}}}})
	}
	p := s.open("/board/rota?week="+day, s.token)
	p.sees("2 people 16:00 h")
	p.await(`document.querySelector(".rota tbody th").textContent.includes("Soho")`)
	p.enter("Site", "soho")
	p.sees("1 person 8:00 h")
}
