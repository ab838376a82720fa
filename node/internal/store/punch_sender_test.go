package store

import (
	"slices"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/punch"
)

func TestTheFirstSenderSurvivesReplaysAndMoves(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		for _, want := range []punch.Sender{{Role: "employee", Subject: "auth0|anna"}, {}} { // an older node names no sender
			company := s.company("us-east")
			item := s.item(company, "us-east", "anna")
			item.Sender = want
			wantCode(t, s.Writer("us-east").Write(s.ctx, []punch.Item{item})[0], "")
			item.Sender, item.ReceivedAt = punch.Sender{Role: "kiosk", Subject: "gate-1"}, item.ReceivedAt.Add(time.Second)
			check := func(when string) {
				t.Helper()
				if o := s.Writer(item.HomeRegion).Write(s.ctx, []punch.Item{item})[0]; o.Err != nil || !o.Receipt.Replayed || o.Receipt.Sender != want {
					t.Errorf("%s the gate's replay got %+v, want a replay with the sender %v", when, o, want)
				}
				if found, err := s.Find(s.ctx, item.HomeRegion, item.Key()); err != nil || found.Sender != want {
					t.Errorf("%s Find returned %+v, %v; want the sender %v", when, found, err, want)
				}
				q := punch.Query{Company: company, Employee: "anna", From: item.PunchedAt(), To: item.PunchedAt().Add(time.Hour), Limit: 2}
				if list, err := s.List(s.ctx, item.HomeRegion, q); err != nil || len(list) != 1 || list[0].Sender != want {
					t.Errorf("%s List returned %+v, %v; want the sender %v", when, list, err, want)
				}
			}
			check("at home")
			move, err := s.Flip(s.ctx, anOperator, company, "eu-west")
			if err != nil {
				t.Fatal(err)
			}
			item.HomeRegion, item.Epoch = "eu-west", move.Epoch
			check("during a move")
			if n, differing, err := s.Carry(s.ctx, move, 10); err != nil || n != 1 || len(differing) > 0 {
				t.Fatalf("carried %d rows, %v differ, %v; want one row", n, differing, err)
			}
			check("after a move")
		}
	})
}

func TestABackdatedDayIsMarked(t *testing.T) {
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		company := s.company(string(foldHome))
		date, at := workday()
		for employee, c := range map[string]struct {
			role   string
			delay  time.Duration
			marked bool
		}{
			"backdated": {"employee", 72 * time.Hour, true}, "prompt": {"employee", time.Second, false},
			"offline-gate": {"kiosk", 72 * time.Hour, false}, "older-release": {"", 72 * time.Hour, false},
		} {
			item := s.item(company, string(foldHome), employee)
			item.ID, item.Source, item.ReceivedAt, item.Sender.Role = punch.IDAt(at("08:00")), "gate-1", at("08:00").Add(c.delay), c.role
			wantCode(t, s.Writer(string(foldHome)).Write(s.ctx, []punch.Item{item})[0], "")
			s.rebuild(company, date, date)
			if day, _ := s.storedDay(company, employee, date); slices.Contains(day.Marks, attendance.MarkSentLate) != c.marked {
				t.Errorf("the day of %s has the marks %v, want sent_late: %t", employee, day.Marks, c.marked)
			}
		}
	})
}
