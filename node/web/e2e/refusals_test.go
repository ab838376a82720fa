package e2e_test

import (
	"fmt"
	"testing"
)

func TestRefusalsAreExplained(t *testing.T) {
	t.Parallel()
	s := newShop(t, "olga", "mia", "max", "anna")
	owner := s.SessionOf(s.OwnerCode("olga"))
	api[object](s, owner, "PUT /v1/employees/max/roles", object{"roles": []string{"manager"}}, 200)
	api[object](s, owner, "PUT /v1/employees/max", object{"email": "max@example.com", "employment": []object{{"last_day": s.DateIn(-9)}}}, 204)
	s.Post("/v1/roster/badges", object{"badge": "106", "employee": "anna"})
	var most []object
	for i := range 20 {
		most = append(most, object{"employee": "max", "date": s.DateIn(0), "kind": "training", "id": fmt.Sprint(i)})
	}
	s.Post("/v1/roster/absences", most)

	p := s.open("/board/people?person=mia", s.TokenOf("manager", "mia"))
	refused := func(button, text string) {
		p.Helper()
		p.hit(button)
		p.sees(text)
		p.hit("Cancel")
	}
	p.hit("Add time off")
	refused("Save", "Ask another manager or an owner")
	p.open(s.URL() + "/board/people?person=max")
	refused("Rehire", "returns as an employee")
	p.hit("Add time off")
	refused("Save", "more than your company can store")
	p.hit("People")
	p.hit("Add person")
	p.enter("Name", "106")
	refused("Add", "someone else’s badge number")

	p.hit("Import")
	p.dropFile("employee,name,email,active_from\n106,Ben,,\ncy,Cy,max@example.com,\nmia,Mia,,2020-01-01\nmax,Max,max@example.com," + s.DateIn(0) + "\n")
	p.sees("Row 2: One person’s ID can’t be someone else’s badge number")
	p.sees("Row 3: Someone else has this email address")
	p.sees("Row 4: You can’t change your own")
	p.sees("Row 5: This person returns as an employee")
	p.sound()
}
