package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// These concern a weekly run that began ten days ago.
const (
	weeklySignOff = `PUT /v1/company {"sign_off":true,"pay_period":{"rhythm":"weekly","anchor":"<-10>"}}`
	signOffs      = "/v1/pay-runs/sign-offs?date=<-10>"
	withdrawal    = "/v1/pay-runs/sign-offs/withdraw?date=<-10>"
	signedWeek    = `PUT /v1/periods/week {"from":"<-10>","to":"<-4>","accept_incomplete":true,"closed":%t}`
)

type signOffPage struct {
	Settled   bool
	Next      string
	Employees []struct {
		Employee, State, Version string
		Own                      bool
	}
}

func (s *Shop) signOffPage(token, address string) signOffPage {
	s.T.Helper()
	for deadline := time.Now().Add(3 * time.Minute); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
		line := "GET " + s.expand(address, "")
		got := s.send(token, line, nil, nil)
		if got.status != 200 && got.status != 503 { // a busy machine may ask for another try
			s.T.Fatalf("%s: got %d %s, want 200", line, got.status, got.body)
		}
		if page := decode[signOffPage](s, line, got); page.Settled {
			return page
		}
	}
	s.T.Fatalf("%s never settled", address)
	return signOffPage{}
}

// signing returns the request that signs off some people as the page shows them, or else all but the reader.
func (p signOffPage) signing(address string, only ...string) string {
	var people []string
	for _, e := range p.Employees {
		if (only == nil && !e.Own) || slices.Contains(only, e.Employee) {
			people = append(people, fmt.Sprintf(`{"employee":%q,"version":%q}`, e.Employee, e.Version))
		}
	}
	return "POST " + address + ` {"employees":[` + strings.Join(people, ",") + `]}`
}

func (s *Shop) wantSignOffs(after, address, want string) {
	s.T.Helper()
	var states []string
	for _, e := range s.signOffPage(s.Token, address).Employees {
		states = append(states, e.Employee+":"+e.State)
	}
	if got := strings.Join(states, " "); got != want {
		s.T.Errorf("after %s the states are %q, want %q", after, got, want)
	}
}

func (s *Shop) wantFormVerdict(token, form, want string) {
	s.T.Helper()
	if got := s.try(token, byForm, change{form: form}); strings.TrimSpace(got.verdict) != want {
		s.T.Errorf("%.300s: got %s %s, want %s", form, got.verdict, got.said, want)
	}
}

func TestManagersSignOffOnlyTheirOwnPeople(t *testing.T) {
	longtest.Keep(t, "it is the main path of sign-offs")
	t.Parallel()
	s := newShop(t, spreadPeople...)
	s.spread("Pacific/Honolulu")
	s.given(`PUT /v1/company {"sign_off":false}`)
	s.wantView(shown("/v1/company?fresh=1", "sign_off"), "none")
	s.wantFormVerdict(s.Token, s.signOffPage(s.Token, signOffs).signing(signOffs), "409 sign_off")
	owner := s.SessionOf(s.OwnerCode("dan"))
	s.wantFormVerdict(s.Token, weeklySignOff, "403 sign_off")
	s.wantFormVerdict(owner, weeklySignOff, "ok")

	cyd, payroll := s.TeamManager("cyd", "bar"), s.TokenOf("payroll", "pat")
	all := s.signOffPage(payroll, signOffs)
	s.wantListed(cyd, signOffs, "ana cyd")
	Call[object](s, s.TokenOf("employee", "ana"), s.expand("GET "+signOffs, ""), nil, 403)
	s.wantFormVerdict(payroll, all.signing(signOffs), "403")
	s.wantFormVerdict(cyd, all.signing(signOffs, "ana", "ben"), "403")
	s.wantFormVerdict(cyd, all.signing(signOffs, "cyd"), ownPay)
	s.wantFormVerdict(cyd, all.signing("/v1/pay-runs/sign-offs?date=<20>", "ana"), "409 date")
	s.wantFormVerdict(cyd, s.signOffPage(cyd, signOffs).signing(signOffs), "ok")
	s.wantView(shown(signOffs, "employees.0.state", "employees.0.signed_by_name"), "signed CYD")

	lea := s.SessionOf(s.Invitation(owner, "lea"))
	s.wantFormVerdict(owner, `PUT /v1/employees/lea/roles {"roles":["manager"],"sites":["venice"]}`, "ok")
	s.Holds(lea, "manager", "employee")
	s.wantFormVerdict(lea, s.signOffPage(lea, signOffs).signing(signOffs), "ok")
	for list, want := range map[string]string{
		`"ben"`: "ok", `"ana"`: "403", ``: "400 employees", `"dan","dan"`: "400 employees", `"a\u0000"`: "400 employees",
	} {
		s.wantFormVerdict(lea, "POST "+withdrawal+` {"employees":[`+list+`]}`, want)
	}
	s.wantSignOffs("a withdrawal", signOffs, "ana:signed ben:unsigned cyd:signed dan:signed lea:unsigned")
	s.wantSignOffs("a cursor", signOffs+"&limit=1&cursor="+s.signOffPage(s.Token, signOffs+"&limit=2").Next, "cyd:signed")
	s.wantView(shown("/v1/history?fresh=1&employee=ben&kind=sign_offs", "entries.0.changes.0.new", "entries.1.author", "entries.1.changes.0.to"),
		"none lea <-4>")
}

func TestEveryKindOfChangeUndoesASignOff(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben")
	s.given(weeklySignOff, longPattern)
	s.WorkedHours("ana", 9, 3)
	for _, step := range []string{
		fmt.Sprintf(`POST /v1/punches {"id":%q,"employee":"ana","kind":"in"}`, IDAt(s.At(-8*24+1, 0))),
		fmt.Sprintf(`POST /v1/corrections {"id":"<id>","employee":"ana","op":"add","kind":"out","at":%q,"reason":"Forgot"}`, s.At(-8*24+2, 0).Format(time.RFC3339)),
		timeOff("ana", "leave", "<-7>", "<-7>", "full"),
		`POST /v1/shifts?rebuild=1 {"changes":[{"employee":"ana","date":"<-6>","off":true}]}`,
		"absences employee,date,kind ana,<-5>,sick",
		"assignments employee,schedule,from ana,long,<-20>",
		schedule("long", "03:00", `,"overtime_tiers":[{"basis":"target","multiplier":1.5}]`),
	} {
		signing := s.signOffPage(s.Token, signOffs).signing(signOffs)
		s.given(signing, step)
		s.wantSignOffs(step, signOffs, "ana:changed ben:signed")
		s.wantFormVerdict(s.Token, signing, "409 version")
	}

	const allSigned = "ana:signed ben:signed"
	s.given(s.signOffPage(s.Token, signOffs).signing(signOffs))
	for _, step := range []string{
		schedule("early", "02:00", `,"overtime_tiers":[{"basis":"target","multiplier":2}]`), // Ben has no overtime
		`PUT /v1/employees/ana {"name":"Ana Berg","team":"bar"}`,
		"absences employee,date,kind ana,<-2>,sick",
		fmt.Sprintf(signedWeek, true), fmt.Sprintf(signedWeek, false), fmt.Sprintf(signedWeek, true),
	} {
		s.given(step)
		s.wantSignOffs(step, signOffs, allSigned)
	}
	s.wantFormVerdict(s.Token, "POST "+withdrawal+` {"employees":["ana"]}`, "409 date")

	const next = "/v1/pay-runs/sign-offs?date=<-3>"
	s.given(s.signOffPage(s.Token, next).signing(next))
	s.WorkedHours("ben", 9, 2)
	s.wantSignOffs("an adjustment that this run pays", next, "ana:signed ben:changed")
	s.wantSignOffs("a change to the closed run", signOffs, allSigned)
}

func TestASignOffEndsWithThePersonsOwnLastDate(t *testing.T) {
	t.Parallel()
	s := newShop(t)
	s.given(weeklySignOff, "employees employee,name,zone east,East,Pacific/Kiritimati west,West,Pacific/Honolulu")
	s.WorkedHours("east", 7, 1)
	s.WorkedHours("west", 7, 1)
	s.given(s.signOffPage(s.Token, signOffs).signing(signOffs))
	at, err := time.Parse(time.RFC3339, s.DateIn(-4)+"T12:00:00-10:00") // on Kiritimati it is noon of the next date
	s.must(err)
	s.Punch(s.Token, "east", "in", at)
	s.Punch(s.Token, "west", "in", at)
	s.wantSignOffs("punches at the same instant", signOffs, "east:signed west:changed")
}

func TestSignOffsAreExportedErasedAndExpired(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben")
	s.given(weeklySignOff, "employees employee,name,active_to ana,ANA,<-3>")
	s.given(s.signOffPage(s.Token, signOffs).signing(signOffs))
	migrator := "--database-url=" + s.Env.DatabaseURL(home)
	if got := s.Run("employee", "export", s.Company, "ana", migrator); !strings.Contains(got, "sign-off:"+s.DateIn(-10)) {
		t.Errorf("Ana's export lacks her sign-off: %.2000s", got)
	}
	s.Run("employee", "erase", s.Company, "ana", "--reason=Request", "--confirm-owed", migrator)
	s.Run("retention", "set", s.Company, "13", migrator)
	s.Run("retention", "apply", s.Company, migrator)
	s.wantSignOffs("an erasure", signOffs, "ben:signed")
	rewriteStored(s, "employee_documents", s.DateIn(-10), s.DateIn(-900))
	s.Run("retention", "apply", s.Company, migrator)
	s.wantSignOffs("the retention period", signOffs, "ben:unsigned")
}

func TestOneRequestSignsOffAThousandPeople(t *testing.T) {
	longtest.Skip(t, "it folds a week of a thousand people")
	s := newShop(t)
	people, patterns := []string{"employees employee,name"}, []string{"assignments employee,schedule,from"}
	for i := range 1001 {
		people = append(people, fmt.Sprintf("e%04d,N", i))
		patterns = append(patterns, fmt.Sprintf("e%04d,early,<-10>", i))
	}
	s.given(weeklySignOff, strings.Join(people, " "), strings.Join(patterns, " "))
	page := s.signOffPage(s.Token, signOffs+"&limit=1000")
	for range 10 {
		if got := s.try(s.Token, byForm, change{form: page.signing(signOffs)}); !strings.HasPrefix(got.verdict, "503") {
			break
		}
	}
	for _, e := range s.signOffPage(s.Token, signOffs+"&limit=1000").Employees {
		if e.State != "signed" {
			t.Fatalf("%s is %s, want all of the page signed", e.Employee, e.State)
		}
	}
	s.wantView(shown("/v1/history?fresh=1&kind=sign_offs", "entries.0.counts.created"), "1000")
	page.Employees = append(page.Employees, s.signOffPage(s.Token, signOffs+"&cursor="+page.Next).Employees...)
	s.wantFormVerdict(s.Token, page.signing(signOffs), "400 employees")
}
