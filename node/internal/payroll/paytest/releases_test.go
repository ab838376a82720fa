package paytest

import (
	"encoding/gob"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/lab/cluster"
	productpunch "github.com/punchclock/punchclock/node/punch"
)

// oldFold is a process that folds with the last release.
type oldFold struct {
	mu  sync.Mutex // keeps the requests of parallel seeds apart
	in  *gob.Encoder
	out *gob.Decoder
}

func startOldFold(t *testing.T) *oldFold {
	releases := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if releases == "" {
		t.Skip("`make compat` builds the releases that this test needs")
	}
	commit, err := cluster.LastRelease(t.Context())
	must(t, err)
	source := filepath.Join(releases, commit, "src")
	// Only the release's own copy of the program knows where that release has its packages.
	program, err := exec.CommandContext(t.Context(), "find", source, "-path", "*/testdata/oldfold/main.go").Output()
	must(t, err)
	cmd := exec.CommandContext(t.Context(), "go", "run", strings.TrimSpace(string(program)))
	cmd.Cancel = nil // It ends when its input is closed.
	cmd.Dir = source
	cmd.Stderr = os.Stderr
	in, err := cmd.StdinPipe()
	must(t, err)
	out, err := cmd.StdoutPipe()
	must(t, err)
	must(t, cmd.Start())
	t.Cleanup(func() {
		must(t, in.Close())
		must(t, cmd.Wait())
	})
	return &oldFold{in: gob.NewEncoder(in), out: gob.NewDecoder(out)}
}

func (o *oldFold) fold(r *run, set *attendance.RuleSet, t *attendance.Timeline) (days []attendance.Day) {
	request := struct {
		Rules       []byte
		Zone        string
		Now         time.Time
		From, To    attendance.Date
		Employment  attendance.Employment
		Punches     []attendance.Punch
		Corrections []attendance.Correction
		Assignments []attendance.Assignment
		Absences    []attendance.Absence
		Shifts      []attendance.DatedShift
		Postings    []attendance.Posting
	}{r.encode(set), "", r.today.time(), t.From, t.To, t.Employment, t.Punches, t.Corrections, t.Assignments, t.Absences, t.Shifts, t.Postings}
	if t.Location != nil {
		request.Zone = t.Location.String()
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	must(r.t, o.in.Encode(request))
	must(r.t, o.out.Decode(&days))
	return days
}

func paidSeconds(d *attendance.Day) int64 {
	seconds := d.Totals.Worked + d.Totals.Holiday + d.Totals.Standby
	for _, a := range d.AbsenceTotals {
		seconds += a.Seconds
	}
	return seconds
}

// Nobody's paid hours fall against the last release. Each run of neighbouring dates that differ must add up to no less than
// before, which is stricter than comparing weeks, and lets time move between dates. A correction that lowers pay needs an
// exception here, and a line in the changelog.
func TestReleasesPaidNoMore(t *testing.T) {
	old := startOldFold(t)
	eachCompany(t, func(r *run, p *person) { r.compareWithRelease(p, old) })
}

func (r *run) compareWithRelease(p *person, old *oldFold) {
	set := new(r.stored)
	if r.seed%2 == 0 {
		// Few random companies require approval, without which no decision matters.
		set.Settings = slices.Clone(set.Settings)
		for i := range set.Settings {
			set.Settings[i].OutsideShift = &attendance.OutsideShift{}
		}
	}
	rules, err := attendance.NewRules(*set)
	must(r.t, err)
	set.Upgrades = nil // which the release does not know
	t := r.timeline(p)
	// Banked time off that was worked stays in the bank, and is no longer paid on that day.
	t.Absences = slices.DeleteFunc(t.Absences, func(a attendance.Absence) bool { return a.Kind == bankedKind })
	t.From -= 2
	t.To += 2
	addCallOuts(&t, old.fold(r, set, &t))
	// A manager approves every second date as a whole, on the date on which the release shows the work.
	t.Corrections = slices.DeleteFunc(t.Corrections, func(c attendance.Correction) bool { return c.DecidesTime() })
	for i, day := range old.fold(r, set, &t) {
		if n := len(day.Sessions); n > 0 && i%2 == 0 {
			t.Corrections = append(t.Corrections, attendance.Correction{
				ID: attendance.ID{0xff, byte(i)}, Op: attendance.OpNote, Source: attendance.ApprovedTime, Decision: attendance.Accepted,
				WorkDate: day.Date, From: day.Sessions[0].Start.Add(-time.Hour), Until: day.Sessions[n-1].End.Add(time.Hour),
			})
		}
	}

	before := old.fold(r, set, &t)
	after := attendance.Fold(t, rules, r.today.time())
	var gain int64
	var dates []date
	for i := range after {
		if change := paidSeconds(&after[i]) - paidSeconds(&before[i]); change != 0 {
			gain += change
			dates = append(dates, dateOf(after[i].Date.Time()))
			continue
		}
		if gain < 0 {
			r.fail(p, datesOf(dates[0]-1, dates[len(dates)-1]+1), fmt.Sprintf("%v pay %d minutes less than in the last release", dates, -gain/60))
			return
		}
		gain = 0
		dates = nil
	}
}

// addCallOuts adds a call-out near the end of each standby, where releases have disagreed about its date. The random companies
// have too few of those.
func addCallOuts(t *attendance.Timeline, days []attendance.Day) {
	for i := range days {
		for _, standby := range days[i].Standby {
			from := standby.End.Add(-time.Duration(30+i%4*40) * time.Minute)
			until := from.Add(45 * time.Minute)
			isNear := func(p attendance.Punch) bool {
				return p.At.After(from.Add(-5*time.Hour)) && p.At.Before(until.Add(5*time.Minute))
			}
			if slices.ContainsFunc(t.Punches, isNear) {
				continue
			}
			t.Punches = append(t.Punches,
				attendance.Punch{ID: attendance.ID{0xfe, byte(i), byte(from.Hour())}, Kind: productpunch.In, At: from},
				attendance.Punch{ID: attendance.ID{0xfd, byte(i), byte(from.Hour())}, Kind: productpunch.Out, At: until})
		}
	}
}
