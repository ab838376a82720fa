package store

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// aRestoredDatabaseMayLackCompanies gives a table to the administrator, as a restore does. The tests of backups show that
// a real restore does it on both engines.
func aRestoredDatabaseMayLackCompanies(t *testing.T, own *testStore) {
	company := own.company(string(foldHome))
	own.record(company, "anna", punch.In, time.Now())
	last := time.Now().Add(-3 * time.Hour)
	own.exec(`UPDATE punches SET recorded_at = $1`, last)
	var requests []string
	asked := func(when string) {
		t.Helper()
		_, err := own.Switches(own.ctx)
		since, _ := time.Parse(time.RFC3339, own.ResendSince())
		if early := last.Sub(since); err != nil || early < time.Minute || early > 2*time.Minute || slices.Contains(requests, own.ResendSince()) {
			t.Errorf("%s: devices resend since %q, %v; want a minute before %s, and none of %v", when, own.ResendSince(), err, last, requests)
		}
		requests = append(requests, own.ResendSince())
	}
	expect := func(when string, want error) {
		t.Helper()
		if _, err := own.Home(own.ctx, "created-later"); !errors.Is(err, want) {
			t.Errorf("%s: a company that is not there: %v, want %v", when, err, want)
		}
	}
	migrate := func() string {
		t.Helper()
		done, err := Migrate(own.ctx, own.cfg.URL, nil, testDeps().Log)
		if err != nil {
			t.Fatal(err)
		}
		return done.Restored
	}
	expect("before", region.ErrUnknownCompany)
	own.exec(`ALTER TABLE companies OWNER TO ` + own.admin.Config().User)
	at := migrate()
	expect("restored", region.ErrMaybeMissing)
	asked("restored")
	own.record(company, "ben", punch.In, time.Now())
	if again := migrate(); at == "" || again != at {
		t.Errorf("restored at %q, and at %q after a second migrate", at, again)
	}
	if _, err := own.Switches(own.ctx); err != nil || own.ResendSince() != requests[0] {
		t.Errorf("a second migrate asks since %q, %v, want %s", own.ResendSince(), err, requests[0])
	}
	own.exec(`ALTER TABLE companies OWNER TO ` + own.admin.Config().User)
	migrate()
	asked("restored from a backup that was made before all devices had resent")
	backup := time.Date(2026, 11, 28, 9, 0, 0, 0, time.UTC)
	for _, want := range []bool{true, false} {
		if changed, err := own.CompaniesComplete(own.ctx, backup); err != nil || changed != want {
			t.Errorf("all companies are there: changed %t, %v, want %t", changed, err, want)
		}
	}
	if _, err := own.Switches(own.ctx); err != nil || !strings.HasPrefix(own.ResendSince(), "2026-11-28T08:59:59") {
		t.Errorf("devices send again since %q, %v, want the second before the backup", own.ResendSince(), err)
	}
	if at := migrate(); at != "" {
		t.Errorf("the operator's word is forgotten: restored at %s", at)
	}
	expect("complete", region.ErrUnknownCompany)

	// A snapshot of disks changes no owner, so an operator must say it.
	for _, want := range []bool{true, false} {
		if changed, err := own.CompaniesIncomplete(own.ctx); err != nil || changed != want {
			t.Errorf("a snapshot came back: changed %t, %v, want %t", changed, err, want)
		}
	}
	expect("a snapshot came back", region.ErrMaybeMissing)
	if at, err := own.RestoredAt(own.ctx); err != nil || at == "" || at != migrate() {
		t.Errorf("restored at %q, %v, and migrate says something else", at, err)
	}
}
