package e2e_test

import (
	"testing"
	"time"
)

func TestKioskClocksInByNameAndPIN(t *testing.T) {
	t.Parallel()
	s := newShop(t, "anna", "jose", "mal")
	s.Post("/v1/roster/employees", []object{
		{"employee": "anna", "name": "Anna Berg", "pin": "4716"}, {"employee": "jose", "name": "José Ruiz"}, {"employee": "mal", "name": hostile},
	})
	person{s.world, s.company, ""}.listed(t, "Anna Berg")
	s.Punch(s.TokenOf("employee", "jose"), "jose", "in", time.Now().Add(-20*time.Minute))
	k := s.kiosk()
	k.sees(hostile)
	k.sound()
	k.hit("José Ruiz")
	k.hit("Cancel")
	for _, key := range []string{"Anna Berg", "4", "7", "Done"} {
		k.hit(key)
	}
	k.shows("greeting", "Wrong PIN")
	k.sound()
	for _, key := range []string{"4", "7", "1", "6", "Done"} {
		k.hit(key)
	}
	k.shows("greeting", "Clocked in, ")

	k.enter("Search", "ruiz jose")
	k.await(`document.querySelectorAll("#names button").length === 1`)
	k.hit("José Ruiz")
	k.hit("Confirm")
	k.shows("greeting", "Clocked out, ") // he clocked in on his phone

	k.offline(true)
	k.hit(hostile)
	k.hit("Confirm")
	k.shows("greeting", hostile)
	k.shows("greeting", "Saved on this kiosk")
	k.sound()
	if js[bool](k.tab, `document.getElementById("greeting").textContent.includes("Clocked")`) {
		t.Error("offline, the kiosk claims to know whether the punch is an in or an out")
	}
	k.offline(false)
	k.holds("anna", "jose", "mal")
}

func TestKioskLearnsHowAPunchCounts(t *testing.T) {
	t.Parallel()
	s := newAPIShop(t, "anna", "ben")
	s.Post("/v1/roster/badges", object{"badge": "106", "employee": "anna"})
	door := s.TokenOf("kiosk", "door")
	var id string
	for _, step := range []struct {
		by, kind         string
		at               time.Time
		counts, repeated any
	}{
		{"anna", "auto", s.At(6, 0), "in", nil},
		{"106", "auto", s.At(6, 0).Add(20 * time.Second), "in", true},
		{"anna", "break_start", s.At(6, 5), nil, nil},
		{"106", "auto", s.At(7, 0), "out", nil},
		{"anna", "out", s.At(7, 5), nil, nil},
	} {
		id = s.Punch(door, step.by, step.kind, step.at)
		got := api[object](s, door, "GET /v1/people/anna/punches/"+id, nil, 200)
		if got["counts_as"] != step.counts || got["repeated"] != step.repeated {
			t.Errorf("%+v: got %v", step, got)
		}
	}
	api[object](s, door, "GET /v1/people/ben/punches/"+id, nil, 404)
	api[object](s, door, "GET /v1/people/anna/punches/"+idAt(s.now.AddDate(0, 0, -2)), nil, 400)
	api[object](s, s.TokenOf("employee", "ben"), "GET /v1/people/anna/punches/"+id, nil, 403)
}
