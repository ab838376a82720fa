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
	productpunch "github.com/punchclock/punchclock/node/punch"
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
	if r.seed%2 == 0 {
		// Few random companies require approval, without which no decision matters.
		set.Settings = slices.Clone(set.Settings)
		for i := range set.Settings {
			set.Settings[i].OutsideShift = &attendance.OutsideShift{}
		}
	}
	rules, err := attendance.NewRules(*set)
	must(r.t, err)
	t := r.timeline(p)
	t.From -= 2
	t.To += 2
	for i := range t.Shifts {
		t.Shifts[i].Shift = release.Shift(t.Shifts[i].Shift)
	}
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
	needsApproval := r.seed%2 == 0 || p.OutsideShift != nil
	mayFall := func(d date) bool { return p.changelogLowers(d, release.Name, needsApproval) }
	var gain int64
	var dates []date
	for i := range after {
		if change := paidSeconds(&after[i]) - paidSeconds(&before[i]); change != 0 {
			gain += change
			dates = append(dates, dateOf(after[i].Date.Time()))
			continue
		}
		first := max(i-len(dates)-1, 0)
		gain += newlyPairedBreaks(before[first:i+1], after[first:i+1])
		if gain < 0 && !slices.ContainsFunc(dates, mayFall) && !p.movedWorkLowers(release.Name, before[first:i+1], after[first:i+1], -gain) {
			r.fail(p, datesOf(dates[0]-1, dates[len(dates)-1]+1), fmt.Sprintf("%v pay %d minutes less than in %s", dates, -gain/60, release.Name))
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

// newlyPairedBreaks returns the seconds of break that a day has gained where the release saw a break without its end.
func newlyPairedBreaks(before, after []attendance.Day) (seconds int64) {
	lacksEnd := func(d *attendance.Day) bool { return slices.Contains(d.Marks, attendance.MarkMissingBreakEnd) }
	for i := range after {
		if lacksEnd(&before[i]) && !lacksEnd(&after[i]) {
			seconds += max(0, after[i].Totals.Break-before[i].Totals.Break)
		}
	}
	return seconds
}

// movedWorkLowers reports whether the changelog explains a fall on days between which work has moved. Work that joins time away is
// paid once, and a call-out that leaves a shift's date takes its pause along. Neither excuses work that must be approved again.
func (p *person) movedWorkLowers(release string, before, after []attendance.Day, fall int64) bool {
	var newlyWaiting int64
	var isAway, hasStandby bool
	for i := range after {
		newlyWaiting += after[i].Totals.Unapproved - before[i].Totals.Unapproved
		isAway = isAway || p.isAwayAtWork(dateOf(after[i].Date.Time()))
		hasStandby = hasStandby || after[i].Totals.Standby > 0
	}
	rules := p.rules(dateOf(after[0].Date.Time()))
	pause := rules.BreakRules.PaidUpTo
	for _, required := range rules.Breaks {
		pause = max(pause, required.Minutes)
	}
	losesPause := release == "0.5" && hasStandby && float64(fall) <= 60*pause
	return newlyWaiting <= 0 && (isAway || losesPause)
}

// changelogLowers reports whether the changelog says that the pay of such a date can fall since a release.
func (p *person) changelogLowers(d date, release string, needsApproval bool) bool {
	// A night that is cut at midnight has its lunch on the second date.
	return p.changelogLowersDuty(d, release, needsApproval) || (p.WorkDate == "split" && p.changelogLowersDuty(d-1, release, needsApproval))
}

func (p *person) changelogLowersDuty(d date, release string, needsApproval bool) bool {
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
	return deductsBreaks && needsApproval
}
