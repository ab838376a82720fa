package apitest

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/testkit"
)

func (s *Shop) states(owner string) state.Report {
	s.T.Helper()
	return Call[state.Report](s, owner, "GET /v1/company/states", nil, 200)
}

func (s *Shop) admin() string { return "--database-url=" + s.Env.DatabaseURL(home) }

func (s *Shop) confirmReview(token string) {
	s.T.Helper()
	Call[object](s, token, "PUT /v1/restore/review", Call[object](s, token, "GET /v1/restore/review", nil, 200), 204)
}

// receiver returns the address of a webhook, and a channel that gets each of its deliveries.
func (s *Shop) receiver() (string, chan string) {
	received := make(chan string, 1000)
	return s.Env.ReceiveWebhooks(s.T, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		received <- string(body)
	})), received
}

func (s *Shop) awaitDelivery(received chan string, want string) {
	s.T.Helper()
	for timeout := time.After(time.Minute); ; {
		select {
		case got := <-received:
			if strings.Contains(got, want) {
				return
			}
		case <-timeout:
			s.T.Fatalf("no delivery has %s", want)
		}
	}
}

func TestARestoredCompanyWaitsForEachOfItsOwners(t *testing.T) {
	t.Parallel()
	env := testkit.Start(t, testkit.Config{Regions: []string{home}, Flags: []string{"--webhook-private"}})
	s, other, ownerless := newHookShop(t, env), newHookShop(t, env), NewShop(t, env, "ana")
	revived := s.SessionOf(s.OwnerCode("ana")) // Olga had removed this owner after the backup
	own, toOwn := s.receiver()
	operators, toOperators := s.receiver()
	others, toOthers := s.receiver()
	s.addHook("own", own, 201)
	s.must(s.addOperatorsHook("operators", operators))
	other.addHook("own", others, 201)
	for _, shop := range []*Shop{s.Shop, other.Shop, ownerless} {
		shop.WorkedHours("ana", 500, 8)
		shop.sql(`UPDATE punches SET received_at = punched_at, recorded_at = punched_at WHERE company_id = $1`)
		shop.Run("retention", "set", shop.Company, "13", s.admin()) // it was lifted after the backup
	}
	apply := []string{"retention", "apply", s.admin()}
	wantPunches := func(shop *Shop, want int) {
		t.Helper()
		if got := shop.rowsOf("punches"); got != want {
			t.Errorf("%s has %d punches, want %d", shop.Company, got, want)
		}
	}

	s.Run("company", "incomplete", s.admin())
	s.wantCommand(1, apply, "company complete")
	wantPunches(ownerless, 2)
	s.Run("company", "complete", "--stop-waiting", s.admin())
	s.wantCommand(1, apply, "not all of its owners")
	wantPunches(ownerless, 0)
	wantPunches(s.Shop, 2)
	s.wantCommand(1, []string{"employee", "erase", s.Company, "ana", "--reason=x", s.admin()}, "not all of its owners")

	// Neither the owner who came back nor an operator can answer for Olga.
	s.confirmReview(revived)
	s.confirmReview(s.TokenOf("operator", "olga"))
	if got := fmt.Sprint(s.states(s.owner).Awaited); !strings.HasPrefix(got, "[{olga OLGA ") || strings.Contains(got, "ana") {
		t.Errorf("the company waits for %s, want Olga", got)
	}
	s.wantCommand(0, []string{"company", "reviews", s.admin()}, s.Company+` .* webhooks, deleting +OLGA \(olga\)\n`, other.Company)
	s.addPeriod(9)
	other.addPeriod(9)
	s.addPeriod(8)
	s.awaitDelivery(toOperators, `"p8"`)
	if len(toOwn)+len(toOthers) > 0 {
		t.Errorf("the owners' webhooks got %d and %d deliveries before the review", len(toOwn), len(toOthers))
	}

	s.confirmReview(s.owner)
	s.awaitDelivery(toOwn, `"p9"`)
	s.wantCommand(0, []string{"company", "release", "--all", s.admin()}, "of 1 companies")
	s.awaitDelivery(toOthers, `"p9"`)
	s.wantCommand(1, apply, other.Company)
	wantPunches(s.Shop, 0)
	wantPunches(other.Shop, 2)
	s.wantCommand(2, []string{"company", "release", "--all", "--deleting", s.admin()}, "exactly one company")
	s.Run("company", "release", "--deleting", other.Company, s.admin())
	s.Run(apply...)
	wantPunches(other.Shop, 0)
	if due := Call[object](other.Shop, other.owner, "GET /v1/restore/review", nil, 200); len(due) == 0 {
		t.Error("after an operator's release, the owner is no longer asked for her review")
	}

	// The next restore asks everyone again, and removing the last awaited owner ends the wait.
	s.Run("company", "incomplete", s.admin())
	s.Run("company", "complete", s.admin())
	s.confirmReview(s.owner)
	if got := s.states(s.owner).States; !got.Has(state.Restored) {
		t.Errorf("the states are %v while Ana has not reviewed the second restore", got)
	}
	s.Grant(s.owner, "ana", "employee", "", 200)
	s.addPeriod(7)
	s.awaitDelivery(toOwn, `"p7"`)

	t.Run("a run that may have been paid", func(t *testing.T) {
		s := *s.Shop
		s.T = t
		s.wantPaidRunToSaySo()
	})
}

func (s *Shop) wantPaidRunToSaySo() {
	dates := fmt.Sprintf("from=%s&to=%s", s.DateIn(-30), s.DateIn(-20))
	period := object{"from": s.DateIn(-30), "to": s.DateIn(-20), "closed": true, "accept_incomplete": true}
	for line, body := range map[string]any{"PUT /v1/periods/paid": period, "GET /v1/pay-runs": nil, "GET /v1/periods": nil} {
		if got := Call[object](s, s.Token, line, body, 200); !strings.Contains(fmt.Sprint(got), "restored_at") {
			s.T.Errorf("%s does not mention the restore: %v", line, got)
		}
	}
	for _, path := range []string{"/v1/payroll/export?format=csv&", "/v1/payroll/export?format=xlsx&", "/v1/export/totals?"} {
		if got := s.send(s.Token, "GET "+path+dates, nil, nil); got.status != 200 || got.header.Get("Punchclock-Restored-At") == "" {
			s.T.Errorf("%s gives %d with the headers %v", path, got.status, got.header)
		}
	}
}

func TestTheBoardOfAMovingCompanyShowsTheMorning(t *testing.T) {
	t.Parallel()
	env := testkit.Start(t, testkit.Config{Regions: []string{home, "us-east"}})
	s := NewShop(t, env, "ana", "ben", "mia")
	s.WorkedHours("ana", 3, 9)
	s.Punch(s.Token, "ana", "in", s.At(6, 0))
	// In CockroachDB's dialect the flip does not wait for a fold that has begun, whose new days would be blamed on the reads.
	s.until("the shop's days are stored", func() bool { return s.rowsOf("pending") == 0 })
	operator, err := env.OpenAsSuperuser(t.Context(), home)
	s.must(err)
	defer operator.Close()
	move, err := operator.Flip(t.Context(), access.Operator("test"), s.Company, "us-east")
	s.must(err)
	s.Punch(s.Token, "ben", "in", s.At(6, 5))
	daysBefore := s.rowsOf("days")

	type board struct {
		Complete    bool
		BehindSince string `json:"behind_since"`
		Employees   []struct{ Employee, Status string }
	}
	today := Call[board](s, s.Token, "GET /v1/days?fresh=1", nil, 200)
	statuses := fmt.Sprint(today.Employees)
	if today.Complete || today.BehindSince != "" || !strings.Contains(statuses, "{ana working}") || !strings.Contains(statuses, "{ben working}") {
		t.Errorf("today's board is %+v, want Ana from the old home and Ben from the new one", today)
	}
	if old := Call[board](s, s.Token, "GET /v1/days?fresh=1&date="+s.DateIn(-3), nil, 200); old.Complete || old.BehindSince == "" {
		t.Errorf("an older board is %+v, want it to say that it is behind", old)
	}
	totals := "GET /v1/payroll/totals?fresh=1&from=" + s.DateIn(-4) + "&to=" + s.DateIn(-2)
	if got := Call[object](s, s.Token, totals, nil, 200); got["complete"] != false {
		t.Errorf("the totals during the move are %v", got)
	}
	if days := s.rowsOf("days"); days != daysBefore {
		t.Errorf("the reads have stored %d days", days-daysBefore)
	}

	s.Run("company", "move", s.Company, "--to", string(move.Home), s.admin())
	if got := Call[object](s, s.Token, totals, nil, 200); got["complete"] != true {
		t.Errorf("the totals after the move are %v", got)
	}
}
