package apitest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
)

func TestCollisionsAreRefused(t *testing.T) {
	t.Parallel()
	// The first line of each table is sound, and the second collides.
	hire := func(id string) change {
		return change{"PUT /v1/employees/" + id + `?create=1 {"name":"Carla"}`, "employees employee,name sound-<entry>,Sam " + id + ",Carla"}
	}
	const addresses = "employees employee,name,email sound-<entry>,Sam,<entry>@example.com "
	for name, c := range map[string]change{
		"an id that is a badge":  hire("106"),
		"an id that was a badge": hire("105"),
		"an erased id":           hire("zelda"),
		"a badge that is an id":  {`PUT /v1/employees/ben/badges/max {"earlier":true}`, "badges badge,employee sound-<entry>,ben max,ben"},
		"a colleague's address":  {`PUT /v1/employees/max {"email":"BEN@example.com"}`, addresses + "max,MAX,BEN@example.com"},
		"a newcomer's address":   {`PUT /v1/employees/eve?create=1 {"name":"Eve","email":"ben@example.com"}`, addresses + "eve,Eve,ben@example.com"},
		"an address twice":       {table: addresses + "eve,Eve,<entry>@EXAMPLE.com"},
	} {
		t.Run(name, func(t *testing.T) {
			c.through(allEntries, func() *Shop {
				s := newFarShop(t)
				s.given("badges badge,employee,to 106,ben, 105,ben,<-9>", "employees employee,name,email ben,BEN,ben@example.com")
				s.WorkedHours("max", 2, 8)
				if c == hire("zelda") {
					s.given("employees employee,name,active_to zelda,Zelda,<-60>")
					s.Run("employee", "erase", s.Company, "zelda", "--reason=request", "--confirm-owed", "--database-url="+s.Env.DatabaseURL(home))
				}
				return s
			}, func(s *Shop, e entry) {
				kind := strings.Fields(c.table)[0]
				all := func(s *Shop) string { return fmt.Sprint(Stored[object](s, kind)) }
				before, want := all(s), "line 2 conflict"
				switch e {
				case byForm:
					s.wantVerdict(s.try(s.Token, e, c), "409")
					s.wantView(all, before)
					return
				case byCommand:
					want = "line 2"
				}
				s.wantVerdict(s.try(s.Token, e, c, "dry_run"), want)
				s.wantView(all, before)
				s.wantVerdict(s.try(s.Token, e, c), want)
				after := Stored[object](s, kind)
				others := slices.DeleteFunc(slices.Clone(after), func(row object) bool { return strings.Contains(fmt.Sprint(row), "sound-"+string(e)) })
				if len(others) != len(after)-1 || fmt.Sprint(others) != before {
					s.T.Errorf("got %v, want only the sound line added to %s", after, before)
				}
				s.wantView(paid("max", "worked_hours"), "8.00")
			})
		})
	}
}

// Release 0.3 stored collisions, and a nightly import of the same file must keep working.
func TestStoredCollisionsWarnAndCanBeRemoved(t *testing.T) {
	t.Parallel()
	const (
		holding = "badges badge,employee card,ben"
		collide = "UPDATE badges SET badge = 'max' WHERE badge = 'card'"
		remove  = "badges badge,employee,remove max,ben,yes"
	)
	badges := shown("/v1/employees/ben?fresh=1", "badges.0")
	for _, r := range []struct {
		name, given, sql, again, remove string
		see                             view
		stored                          string
	}{
		{"badge", holding, collide, "badges badge,employee max,ben", remove, badges, "max"},
		{"id", holding, collide, "employees employee,name max,MAX", remove, badges, "max"},
		{
			"address", "employees employee,name,email ben,BEN,b@example.com", "UPDATE employees SET email = 'b@example.com' WHERE employee_id = 'max'",
			"employees employee,name,email ben,BEN,b@example.com max,MAX,b@example.com", "employees employee,name,email max,MAX,",
			shown("/v1/employees/max?fresh=1", "email"), "b@example.com",
		},
	} {
		t.Run(r.name, func(t *testing.T) {
			db, err := pgx.Connect(t.Context(), shared.For(t).DatabaseURL(home))
			if err != nil {
				t.Fatal(err)
			}
			defer func() { _ = db.Close(t.Context()) }()
			again := change{table: r.again}
			again.through(allEntries, func() *Shop { return newFarShop(t) }, func(s *Shop, e entry) {
				s.given(r.given)
				_, err := db.Exec(t.Context(), r.sql+" AND crdb_region = 'eu-west' AND company_id = $1", s.Company)
				s.must(err)
				if got := s.try(s.Token, e, again); got.verdict != "ok" || !got.warned {
					s.T.Errorf("got %s, want only a warning", got.said)
				}
				s.wantView(r.see, r.stored)
				s.wantVerdict(s.try(s.Token, e, change{table: r.remove}), "ok")
				s.wantView(r.see, "none")
			})
		})
	}
}

func TestAnImportAsksWhenABadgeHasTwoHolders(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	s.given("badges badge,employee 55,ben 56,ben")
	for table, want := range map[string]string{"55,max,<0>,": "line 1 invalid", "56,max,<0>, 56,ben,,<-1>": "ok"} {
		if got := s.try(s.Token, byCSV, change{table: "badges badge,employee,from,to " + table}); got.verdict != want || strings.Contains(got.said, "badge_overlap") == (want == "ok") {
			t.Errorf("%s: got %s, want %s", table, got.said, want)
		}
	}
}

func TestAnImportThatMeetsALimitSaysWhatItStored(t *testing.T) {
	t.Parallel()
	s := newFarShop(t)
	var list []object
	for i := range 530 { // the second batch has all its absences on one date
		list = append(list, object{"employee": "ben", "date": s.DateIn(10 + min(i, 500)), "kind": "leave", "id": fmt.Sprint(i)})
	}
	if got := Call[struct{ Result struct{ Created int } }](s, s.Token, "POST /v1/roster/absences", list, 413); got.Result.Created != 500 {
		t.Errorf("got %+v, want 500 created", got)
	}
}
