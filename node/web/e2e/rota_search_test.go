package e2e_test

import (
	"fmt"
	"testing"
)

func TestTheRotaFindsPeopleOfLaterPagesAndTellsShiftsApart(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	day := s.DateIn(7)
	people := []object{{"employee": "z", "name": "Zoë Adler"}}
	for i := range 200 {
		people = append(people, object{"employee": fmt.Sprintf("e%03d", i), "name": fmt.Sprintf("Worker %03d", i)})
	}
	s.Post("/v1/roster/employees", people)
	var changes []object
	for i, times := range [][2]string{
		{"22:00", "06:00"}, {"06:00", "14:00"}, {"08:00", "16:00"}, {"14:00", "22:00"}, {"18:00", "22:00"}, {"18:00", "06:00"}, {"00:00", "08:00"},
	} {
		changes = append(changes, object{"employee": people[i]["employee"], "date": day, "shift": object{"start": times[0], "end": times[1]}})
	}
	s.Post("/v1/shifts", object{"changes": changes})

	p := s.open("/board/rota?week="+day, s.token)
	p.sees("On shift Only the people shown")
	p.sees("6 people 48:00 h Early 1 Day 1 Late 2 Night 2")
	p.enter("Search", "worker")
	p.sees("Only the first 100 matches")
	p.enter("Search", "ZOE")
	p.shiftShows("Zoë Adler", day, "Night 10:00")
	p.sees("On shift Only the people shown")
	p.sees("1 person 8:00 h Night 1")
	p.sound()
	p.enter("Search", hostile)
	p.sees("No one matches.")
}
