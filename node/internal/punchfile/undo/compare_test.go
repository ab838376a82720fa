package undo

import (
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/punchfile/terminal"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

var config = terminal.Config{Company: "acme", Source: table.TimecardSource, Zone: time.UTC, Repeated: terminal.RepeatedRefuse}

// card reads rows of an in, an out and a break's length.
func card(t *testing.T, rows ...string) (punches []terminal.Punch) {
	t.Helper()
	text := "Employee ID,Date,In,Out,Break"
	for _, row := range rows {
		text += "\na,2026-03-02," + row
	}
	r, err := terminal.Open(t.Context(), io.NewSectionReader(strings.NewReader(text), 0, int64(len(text))), config, table.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for p, err := r.Next(); err == nil; p, err = r.Next() {
		punches = append(punches, p)
	}
	return punches
}

// service stores the punches and corrections of one employee.
type service struct {
	*Voids
	stored []Stored
	writes int64
}

func (s *service) correct(step Step) {
	for _, c := range step.Corrections {
		s.writes++
		s.AddCorrections([]correction.Entry{{
			Employee: c.Employee, ID: c.ID, Op: c.Op, Target: c.Target, Reason: c.Reason, Decision: attendance.Accepted, MadeAt: time.Unix(s.writes, 0),
		}})
	}
}

func (s *service) replace(file []terminal.Punch) Comparison {
	file = slices.Clone(file)
	found, _ := s.Compare(file, nil, s.stored, Replace)
	for _, p := range found.Stale {
		s.correct(s.Supersede(&p))
	}
	for _, p := range file {
		s.correct(s.Restore(&p))
		if _, replayed := ByID(s.stored)[p.ID]; !replayed {
			s.writes++
			s.stored = append(s.stored, shift{p}.in(time.UTC)...)
		}
	}
	return found
}

func (s *service) counting() []Stored {
	return slices.DeleteFunc(slices.Clone(s.stored), func(p Stored) bool { return s.Voided(&terminal.Punch{Employee: "a", ID: punch.ID(p.ID)}) })
}

func outline(punches []Stored) (list []string) {
	for _, p := range punches {
		list = append(list, fmt.Sprint(p.At, p.Kind, p.Job, p.Source))
	}
	slices.Sort(list)
	return list
}

func TestWhichRowsNeedAReplacement(t *testing.T) {
	for _, c := range []struct {
		before, after   string
		overlaps, stale int
	}{
		{"8:00,16:00,30", "8:00,16:00,30", 0, 0},
		{"8:00,16:00,", "16:00,20:00,", 1, 0}, // It is only Beside.
		{"8:00,,", "8:00,16:00,30", 0, 0},
		{"8:00,,", "8:10,16:00,", 1, 1},
		{"8:00,16:00,", "8:00,16:00,30", 1, 0},
		{"8:00,16:00,30", "8:00,16:00,", 1, 2},
		{"8:00,16:00,", "9:00,10:00,", 1, 2},
		{",6:00,", "6:00,14:00,", 1, 1},
		{"22:00,6:00,", "22:00,5:00,", 1, 1},
	} {
		s := service{Voids: New(config)}
		s.replace(card(t, c.before))
		if got, _ := s.Compare(card(t, c.after), nil, s.stored, Add); len(got.Overlaps) != c.overlaps || len(got.Stale) != c.stale {
			t.Errorf("%+v: got %d overlaps and %d stale punches", c, len(got.Overlaps), len(got.Stale))
		}
	}
}

func TestAReplacementLeavesLivePunchesAndPeoplesVoidsAlone(t *testing.T) {
	file := card(t, "8:00,16:00,")
	live := Stored{ID: attendance.ID(punch.NewID()), Kind: punch.In, At: file[0].At.Add(time.Hour), Source: table.TimecardSource}
	s := service{Voids: New(config), stored: []Stored{live}}
	s.replace(file)
	s.correct(s.remove(&file[0], "she was not there"))
	file[0].Job = "bar"
	if got := s.replace(file); len(got.BesideLive) != 1 || s.writes != 3 {
		t.Errorf("got %+v and %d writes, want one line beside a live punch, two punches and one void", got, s.writes)
	}
}

func TestOnlyTheLastVersionOfADayCounts(t *testing.T) {
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 0))
		s := service{Voids: New(config)}
		for range 20 {
			rows := []string{fmt.Sprintf("%d:00,%d:00,%d", 6+random.IntN(2), 16+random.IntN(2), 30*random.IntN(3))}
			if random.IntN(3) == 0 {
				rows = []string{"6:00,12:00,", "12:00,17:00,30"}
			}
			file := card(t, rows...)
			file[0].Job = []string{"", "bar", "cook"}[random.IntN(3)]
			otherZone := time.Duration(random.IntN(2)) * time.Hour
			for i := range file {
				file[i].At = file[i].At.Add(otherZone)
			}
			s.replace(file)
			if got, want := outline(s.counting()), outline(shift(file).in(time.UTC)); !slices.Equal(got, want) {
				t.Fatalf("seed %d: got %q, want %q", seed, got, want)
			}
			writes := s.writes
			if again := s.replace(file); s.writes != writes || len(again.Overlaps) > 0 {
				t.Fatalf("seed %d: repeating %q made %d writes and found %+v, want neither", seed, rows, s.writes-writes, again)
			}
		}
	}
}
