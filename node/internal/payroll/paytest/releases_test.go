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
	"github.com/punchclock/punchclock/node/internal/store/storedrules"
)

// oldFold is a process that folds with an earlier release.
type oldFold struct {
	mu  sync.Mutex // keeps the requests of parallel seeds apart
	in  *gob.Encoder
	out *gob.Decoder
}

func startOldFold(t *testing.T, commit string) *oldFold {
	releases := os.Getenv("PUNCHCLOCK_LAB_RELEASES")
	if releases == "" {
		t.Skip("`make compat` builds the releases that this test needs")
	}
	program, err := filepath.Abs("testdata/oldfold/main.go")
	must(t, err)
	flags, err := os.ReadFile(filepath.Join(releases, commit, "goflags"))
	must(t, err)
	cmd := exec.CommandContext(t.Context(), "go", "run", program)
	cmd.Cancel = nil // It ends when its input is closed.
	cmd.Dir = filepath.Join(releases, commit, "src")
	cmd.Env = append(os.Environ(), "GOFLAGS="+os.Getenv("GOFLAGS")+" "+strings.TrimSpace(string(flags)))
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

// Nobody's paid hours fall against an earlier release, unless the changelog says so. Each run of neighbouring dates that
// differ must add up to no less than before, which is stricter than comparing weeks, and lets time move between dates.
func TestReleasesPaidNoMore(t *testing.T) {
	for name, commit := range map[string]string{"0.5": "8b0c2b5", "0.6": "92e1c07"} {
		t.Run(name, func(t *testing.T) {
			old := startOldFold(t, commit)
			release, _ := storedrules.FindRelease(name)
			eachCompany(t, func(r *run, p *person) { r.compareWithRelease(p, old, release) })
		})
	}
}

func (r *run) compareWithRelease(p *person, old *oldFold, release storedrules.Release) {
	set := release.RuleSet(&r.stored)
	rules, err := attendance.NewRules(*set)
	must(r.t, err)
	t := r.timeline(p)
	t.From -= 2
	t.To += 2
	for i := range t.Shifts {
		t.Shifts[i].Shift = release.Shift(t.Shifts[i].Shift)
	}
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
		if gain < 0 && !slices.ContainsFunc(dates, func(d date) bool { return p.changelogLowers(d, release.Name) }) {
			r.fail(p, datesOf(dates[0]-1, dates[len(dates)-1]+1), fmt.Sprintf("%v pay %d minutes less than in %s", dates, -gain/60, release.Name))
			return
		}
		gain = 0
		dates = nil
	}
}

// changelogLowers reports whether the changelog says that the pay of such a date can fall since a release.
func (p *person) changelogLowers(d date, release string) bool {
	// A night that is cut at midnight has its lunch on the second date.
	return p.changelogLowersDuty(d, release) || (p.WorkDate == "split" && p.changelogLowersDuty(d-1, release))
}

func (p *person) changelogLowersDuty(d date, release string) bool {
	duties := p.duties(d, p.rota)
	_, absent := p.absences[d]
	hasLunch := slices.ContainsFunc(duties, func(u duty) bool { return slices.ContainsFunc(u.slots, func(s slot) bool { return s.lunch != span{} }) })
	if absent && hasLunch && p.DeductLunch {
		return true
	}
	if release == "0.6" {
		return p.isAwayAtWork(d) || (hasLunch && duties[0].window > 0 && absent)
	}
	sessions, _ := p.sessions()
	if slices.ContainsFunc(sessions, func(s *session) bool { return s.callOut && s.out == never && s.day >= d-1 && s.day <= d }) {
		return true
	}
	deductsBreaks := slices.ContainsFunc(p.rules(d).Breaks, func(b requiredBreak) bool { return b.Deduct })
	return deductsBreaks && p.OutsideShift != nil
}
