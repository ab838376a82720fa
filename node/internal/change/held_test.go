package change

import (
	"strconv"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/day/held"
	"github.com/punchclock/punchclock/node/punch"
)

func TestWhoMayDismissWhichHeldRows(t *testing.T) {
	for name, c := range map[string]struct {
		by           access.Actor
		selfApproval bool
		kind         string
		seen         time.Time
		want         Dismissed
		refusal      punch.Code
	}{
		"a manager":            {by: asMia, seen: now, want: Dismissed{Dismissed: 2, Own: 1, Forbidden: 1}},
		"with self-approval":   {by: asMia, selfApproval: true, seen: now, want: Dismissed{Dismissed: 3, Forbidden: 1}},
		"whom she enrolled":    {by: asEnrolled, seen: now, want: Dismissed{Dismissed: 2, Own: 1, Forbidden: 1}},
		"one kind":             {by: asMia, kind: "holidays", seen: now, want: Dismissed{Dismissed: 1}},
		"payroll":              {by: asPayroll, seen: now, want: Dismissed{Dismissed: 1, Forbidden: 3}},
		"an owner":             {by: asOwner, seen: now, want: Dismissed{Dismissed: 4}},
		"wages by a manager":   {by: asMia, kind: held.Wages, seen: now, refusal: punch.Forbidden},
		"a team's manager":     {by: asLea, seen: now, refusal: punch.Forbidden},
		"rows that nobody saw": {by: asOwner, seen: now.Add(-time.Microsecond), refusal: punch.Conflict},
	} {
		f := shopWithTeams(c.selfApproval)
		for _, r := range []held.Row{
			{Kind: held.Punches, Employee: "ben", Date: today}, {Kind: held.Punches, Employee: "mia", Date: today},
			{Kind: held.Wages, Employee: "ben", Date: today}, {Kind: "holidays", Date: today},
			{Kind: held.Punches, Employee: "ben", Date: today - 1}, {Kind: held.Punches, Employee: "ben", Date: today + 1},
		} {
			r.MadeAt = now
			f.Held.Put(r)
		}
		plan, got := try(c.by, f, HeldDismissal{From: today, To: today, Kind: c.kind, Seen: c.seen})
		if got != c.refusal {
			t.Errorf("%s: got %q, want %q", name, got, c.refusal)
		} else if plan != nil && (plan.Dismissed != c.want || len(plan.Audit) != 1) {
			t.Errorf("%s: got %+v and the audit entries %v, want %+v and one entry", name, plan.Dismissed, plan.Audit, c.want)
		}
	}
}

func TestRowsAreHeldByThoseWhoMayImportThem(t *testing.T) {
	for _, c := range []struct {
		by   access.Actor
		kind string
		want punch.Code
	}{
		{asMia, held.Punches, ""}, {asMia, held.Wages, punch.Forbidden}, {asPayroll, held.Wages, ""},
		{asPayroll, held.Punches, punch.Forbidden}, {asLea, held.Punches, punch.Forbidden},
	} {
		if _, got := try(c.by, shopWithTeams(false), HeldRows{Put: []held.Row{{Kind: c.kind, Employee: "mia", Date: today}}}); got != c.want {
			t.Errorf("%s holds a row of %s: got %q, want %q", c.by.Logged.Name, c.kind, got, c.want)
		}
	}
	mixed := HeldRows{Put: []held.Row{{Kind: held.Punches}}, Gone: []held.Row{{Kind: held.Wages}}}
	if _, got := try(asMia, shopWithTeams(false), mixed); got != punch.Invalid {
		t.Errorf("rows of two kinds got %q, want a refusal", got)
	}
}

func TestRowsBeyondTheLimitAreRefusedUnlessOthersMakeRoom(t *testing.T) {
	f := shopWithTeams(false)
	month := held.Document{Date: 24}
	for date := range attendance.Date(25) {
		month.Rows = append(month.Rows, held.Row{Date: date})
	}
	for i := range held.MaxRows / len(month.Rows) {
		f.Held[held.Row{Kind: held.Punches, Employee: strconv.Itoa(i)}.Key()] = month
	}
	more := HeldRows{Put: []held.Row{{Kind: held.Punches, Employee: "ben", Date: today}}}
	if _, got := try(asMia, f, more); got != punch.TooLarge {
		t.Errorf("one row too many got %q, want too_large", got)
	}
	more.Gone = []held.Row{{Kind: held.Punches, Employee: "7", Date: 3}}
	if plan, got := try(asMia, f, more); got != "" || len(plan.Held) != 2 {
		t.Errorf("a row in place of another got %q, want two changed documents", got)
	}
}
