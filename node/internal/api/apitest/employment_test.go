package apitest

import "testing"

func TestOnlyAnOwnerMovesPayrollsFirstDay(t *testing.T) {
	t.Parallel()
	c := change{`PUT /v1/employees/ben {"employment":[{"first_day":"<30>"}]}`, "employees employee,name,active_from ben,BEN,<30>"}
	state := shown("/v1/employees/ben?fresh=1", "state")
	c.through(routes, func() *Shop {
		s := newOwnedShop(t)
		s.Grant(s.Token, "ben", "payroll", "", 200)
		return s
	}, func(s *Shop, e entry) {
		want := "line 1 invalid"
		if e == byForm {
			want = "403"
		}
		s.wantVerdict(s.try(s.TokenOf("manager", "mia"), e, c), want)
		s.wantView(state, "active")
	}).sub("the owner", func(s *Shop) {
		s.given(c.form)
		s.wantView(state, "upcoming")
	})
}

func TestOnlyAnOwnerRehiresAManagerAsOne(t *testing.T) {
	t.Parallel()
	c := change{
		`PUT /v1/employees/<entry> {"employment":[{"last_day":"<-200>"},{"first_day":"<0>"}]}`,
		"employees employee,name,active_from,active_to <entry>,Rex,<0>,",
	}
	for by, roles := range map[string]string{"manager": "[employee]", "owner": "[employee manager]"} {
		t.Run(by, func(t *testing.T) {
			c.through(routes, func() *Shop { return newOwnedShop(t) }, func(s *Shop, e entry) {
				id, token := string(e), s.Token
				if by == "manager" {
					token = s.TokenOf("manager", "mia")
				}
				s.given("employees employee,name " + id + ",Rex")
				phone := s.promote(id)
				s.given("employees employee,name,active_to " + id + ",Rex,<-200>")
				s.wantVerdict(s.try(token, e, c), "ok")
				s.wantView(shown("/v1/employees/"+id+"?fresh=1", "state", "employment.1.first_day"), "active <0>")
				s.wantView(shown("/v1/employees/"+id+"/roles", "roles"), roles)
				s.wantSignedIn("his old phone", phone, false)
			})
		})
	}
}
