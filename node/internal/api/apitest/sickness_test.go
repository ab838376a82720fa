package apitest

import (
	"fmt"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/internal/leave"
)

// leaveTaken is a person's leave request, and the days used in the years that the last week touches.
func leaveTaken(employee string) view {
	return func(s *Shop) (text string) {
		for _, r := range Call[struct{ Requests []leave.Request }](s, s.Token, "GET /v1/leave-requests?employee="+employee, nil, 200).Requests {
			if r.Kind == "leave" {
				text += fmt.Sprint(r.State, " ", r.Days)
			}
		}
		var used float64
		for year := s.Now.AddDate(0, 0, -7).Year(); year <= s.Now.Year(); year++ {
			line := fmt.Sprint("GET /v1/employees/", employee, "/leave-balances?year=", year)
			used += Call[struct{ Balances []leave.Balance }](s, s.Token, line, nil, 200).Balances[0].Used
		}
		return fmt.Sprint(text, ", used ", used)
	}
}

func TestSicknessReplacesApprovedLeave(t *testing.T) {
	t.Parallel()
	sick := func(from, to, part string) change {
		return change{timeOff("<entry>", "sick", from, to, part), "absences employee,kind,from,to,part <entry>,sick," + from + "," + to + "," + part}
	}
	const removal = "absences employee,kind,id,remove,from,to <entry>,leave,request:<request>,yes,"
	for _, r := range []struct {
		name string
		change
		warns bool
		taken string
		hours string // of leave, of sickness, and of all absences
	}{
		{"one day", sick("<-3>", "<-3>", "full"), true, "approved 2, used 2", "2.00 1.00 3.00"},
		{"every day and one more", sick("<-4>", "<-1>", "full"), true, "cancelled 0, used 0", "0.00 4.00 4.00"},
		{"half a day", sick("<-3>", "<-3>", "first_half"), true, "approved 2.5, used 2.5", "2.50 0.50 3.00"},
		{"the day after", sick("<-1>", "<-1>", "full"), false, "approved 3, used 3", "3.00 1.00 4.00"},
		{"with an id", change{table: "absences employee,kind,date,id <entry>,sick,<-3>,S-1"}, true, "approved 2, used 2", "2.00 1.00 3.00"},
		{"removing a day", change{table: removal + "<-3>,<-3>"}, false, "approved 2, used 2", "2.00 0.00 2.00"},
		{"removing every day", change{table: removal + "<-4>,<-2>"}, false, "cancelled 0, used 0", "0.00 0.00 0.00"},
	} {
		t.Run(r.name, func(t *testing.T) {
			r.through(allEntries, func() *Shop { return newFarShop(t) }, func(s *Shop, e entry) {
				id := string(e)
				s.given("employees employee,name "+id+",Sam", "assignments employee,schedule,from "+id+",early,<-7>")
				request := Call[leave.Request](s, s.Token, postLeave, leaveOf(id, s.DateIn(-4), s.DateIn(-2)), 201)
				got := s.try(s.Token, e, change{r.form, strings.Replace(r.table, "<request>", request.ID.String(), 1)})
				s.wantVerdict(got, "ok")
				if r.warns && e != byForm && !got.warned {
					s.T.Errorf("got no note: %s", got.said)
				}
				s.wantView(leaveTaken(id), r.taken)
				s.wantView(paid(id, "absence_hours:leave", "absence_hours:sick", "absence_hours"), r.hours)
			})
		})
	}
}

func TestSicknessDuringUnpaidLeaveStaysUnpaid(t *testing.T) {
	t.Parallel()
	sick := change{timeOff("<entry>", "sick", "<-3>", "<-1>", "full"), "absences employee,kind,from,to <entry>,sick,<-3>,<-1>"}
	for _, r := range []struct {
		name string
		change
		policy, part string
		hours        string // of unpaid leave, and of sickness
	}{
		{"by default", sick, "", "full", "3.00 1.00"},
		{"beside half a day", sick, "", "first_half", "0.50 2.50"},
		{"by the manager's choice", change{form: strings.Replace(sick.form, "requests", "requests?replace_unpaid=1", 1)}, "", "full", "1.00 3.00"},
		{"by the company's choice", sick, `,"sickness_replaces_unpaid":true`, "full", "1.00 3.00"},
	} {
		t.Run(r.name, func(t *testing.T) {
			open := func() *Shop {
				s := newFarShop(t)
				settings := Stored[object](s, "settings")[0]
				s.given(fmt.Sprintf(`POST /v1/roster/settings?rebuild=1 [{"zone":%q,"time_off":{"unpaid":["leave"]%s}}]`, settings["zone"], r.policy))
				return s
			}
			r.through(allEntries, open, func(s *Shop, e entry) {
				id := string(e)
				first := map[string]string{"full": "<-4>", "first_half": "<-2>"}[r.part]
				s.given("employees employee,name "+id+",Sam", "assignments employee,schedule,from "+id+",early,<-7>", timeOff(id, "leave", first, "<-2>", r.part))
				got := s.try(s.Token, e, r.change)
				s.wantVerdict(got, "ok")
				staysUnpaid := strings.Contains(got.said, "stays_unpaid") || strings.Contains(got.said, "stays unpaid")
				if want := r.hours != "1.00 3.00"; staysUnpaid != want {
					s.T.Errorf("warned: %v, want %v: %s", staysUnpaid, want, got.said)
				}
				s.wantView(paid(id, "unpaid_hours:leave", "absence_hours:sick"), r.hours)
			})
		})
	}
}

func TestATripIsRequestedLikeLeaveAndExportedAsWork(t *testing.T) {
	t.Parallel()
	trip := change{timeOff("<entry>", "trip", "<-3>", "<-2>", "full"), "absences employee,kind,from,to <entry>,trip,<-3>,<-2>"}
	open := func() *Shop {
		s := newFarShop(t)
		settings := Stored[object](s, "settings")[0]
		s.given(`PUT /v1/leave-allowances {"allowances":[{"kind":"leave"},{"kind":"sick"},{"kind":"trip"}]}`,
			fmt.Sprintf(`POST /v1/roster/settings?rebuild=1 [{"zone":%q,"time_off":{"worked":["trip"]}}]`, settings["zone"]))
		return s
	}
	trip.through(allEntries, open, func(s *Shop, e entry) {
		id := string(e)
		s.given("employees employee,name "+id+",Sam", "assignments employee,schedule,from "+id+",early,<-7>")
		s.wantVerdict(s.try(s.Token, e, trip), "ok")
		s.wantView(paid(id, "worked_hours", "regular_hours", "absence_hours"), "2.00 2.00 0.00")
	})
}

func TestSicknessMeetsImportedUnpaidLeave(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	settings := Stored[object](s, "settings")[0]
	s.given(fmt.Sprintf(`POST /v1/roster/settings?rebuild=1 [{"zone":%q,"time_off":{"unpaid":["leave"]}}]`, settings["zone"]),
		"absences employee,kind,from,to ben,leave,<-4>,<-2> max,leave,<-4>,<-2>")
	s.given(strings.Replace(timeOff("ben", "sick", "<-3>", "<-1>", "full"), "requests", "requests?replace_unpaid=1", 1))
	s.wantView(paid("ben", "unpaid_hours:leave", "absence_hours:sick"), "1.00 3.00")

	// Imports keep a spelling that stored absences have, such as those of an older release.
	s.given(timeOff("ben", "sick", "<-6>", "<-6>", "full"))
	s.sql(`UPDATE absences SET kind = '病假' WHERE company_id = $1 AND kind = 'sick'`)
	s.given("absences employee,kind,from,to max,病假,<-3>,<-1>")
	s.wantView(paid("max", "unpaid_hours:leave", "absence_hours:病假"), "3.00 1.00")
}
