// Package report tells a lay reader what a sealed file says: each person's final hours, then what was changed and by whom.
// Package seal checks the proofs and recomputes the hours. The report uses only what the signature covers, so it ignores
// the names in a file's header.
package report

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// ErrPartly means that a file is as it was sealed, but that not all of its hours could be checked.
var ErrPartly = errors.New("only partly verified")

// Write verifies a file against trusted keys and reports on it, with each day's punches if days is set. It returns nil only
// if the file is verified.
func Write(out io.Writer, file io.Reader, keys *seal.Keys, days bool) error {
	r := report{out: bufio.NewWriter(out), days: days, people: make(map[string]*person), absent: make(map[seal.Absent]int)}
	defer r.spool.close()
	header, _, err := seal.Verify(file, keys, r.take)
	r.forInsiders = r.forInsiders || header.Employee != ""
	switch {
	case err != nil:
		err = fmt.Errorf("NOT VERIFIED: %s", names.Printable(err.Error()))
	case r.failed > 0:
		err = fmt.Errorf("NOT VERIFIED: %s of the file failed the check, so do not rely on its hours", count(r.failed, "record", "records"))
	default:
		r.print()
		err = r.conclude()
	}
	return errors.Join(err, r.out.Flush())
}

// report collects a file's results. A person's final hours are known only at the end of the file, which may be larger than
// memory. So what there is to say waits in the spool, and memory holds only each person's name and places in the spool.
type report struct {
	out   *bufio.Writer
	days  bool
	spool spool

	title    string
	lastDate attendance.Date
	people   map[string]*person
	closings []place   // each holds a []change about the period as a whole
	closedAt time.Time // of the latest closing
	reopened bool

	failed, skipped int
	replaced        int // records of an earlier release that were not recomputed, but that a recomputed one replaces
	absent          map[seal.Absent]int
	anonymous       int  // records that lack a name, a sender or an author
	private         int  // records that lack what an inspector's file withholds
	forInsiders     bool // the file is one person's, or discloses such a value, so it is not an inspector's
}

type person struct {
	name     string
	closedAt time.Time
	latest   place   // holds a version
	changes  []place // each holds a []change
	// corrected counts the statements since the latest recomputed one whose days this release calculates differently.
	corrected int
}

// line escapes control characters, so that a name or a reason cannot forge a line or steer the terminal.
func (r *report) line(format string, args ...any) {
	fmt.Fprintln(r.out, names.Printable(fmt.Sprintf(format, args...)))
}

func (r *report) heading(text string) { fmt.Fprintf(r.out, "\n%s\n", text) }

func (r *report) take(result seal.Result) {
	e := result.Entry
	label := fmt.Sprint("Record ", result.Index)
	if e != nil && e.Statement != nil {
		label += ", of " + e.Statement.Employee
	}
	switch {
	case errors.Is(result.Err, seal.ErrNotRecomputed):
		r.skipped++
		r.line("%s: %s", label, result.Err)
	case result.Err != nil:
		r.failed++
		r.line("%s: FAILED: %s", label, result.Err)
		return
	case e == nil:
		r.absent[result.Absent]++
		return
	}
	r.title = fmt.Sprintf("Company %s, pay period %s, from %s to %s", e.Company, e.Period, e.From, e.To)
	r.lastDate = e.To
	r.reopened = e.Kind == seal.KindReopening
	r.closedAt = e.ClosedAt
	r.countWithheld(e)
	switch {
	case e.Statement != nil:
		r.takeStatement(e, result.Err)
	case e.Kind == seal.KindClosing:
		r.closings = append(r.closings, r.spool.put([]change{{What: "Closed on " + moment(e.ClosedAt), By: shown(e, e.By)}}))
	case r.reopened:
		r.closings = append(r.closings, r.spool.put([]change{{What: "Reopened on " + moment(e.SealedAt), By: shown(e, e.By)}}))
	}
}

// countWithheld tells the sort of a missing value by the member that refers to it, because its disclosure is gone.
func (r *report) countWithheld(e *seal.LogEntry) {
	identities := []string{e.By}
	var private []string
	if s := e.Statement; s != nil {
		identities = append(identities, s.Name)
		for i := range s.Punches {
			identities = append(identities, s.Punches[i].SenderSubject)
			private = append(private, s.Punches[i].Badge)
		}
		for i := range s.Corrections {
			c := &s.Corrections[i]
			identities = append(identities, c.Author, c.DecidedBy)
			private = append(private, c.Reason, c.DecisionReason)
		}
		for _, a := range s.Plan.Absences {
			private = append(private, a.Kind)
		}
	}
	missing := func(reference string) bool {
		_, known := e.Reveal(reference)
		return !known
	}
	if slices.ContainsFunc(identities, missing) {
		r.anonymous++
	}
	if slices.ContainsFunc(private, missing) {
		r.private++
	}
	if slices.ContainsFunc(private, func(reference string) bool { return reference != "" && !missing(reference) }) {
		r.forInsiders = true
	}
}

// takeStatement adds a statement. notRecomputed is nil, or says why its hours were not recomputed.
func (r *report) takeStatement(e *seal.LogEntry, notRecomputed error) {
	now := describe(e, r.days)
	now.Unchecked = notRecomputed != nil
	changes := notIn(now.Corrections, nil, "")
	p := r.people[e.Statement.Employee]
	if p == nil {
		p = &person{}
		r.people[e.Statement.Employee] = p
		if e.Kind == seal.KindAmendment {
			changes = append(changes, change{What: "Changed after closing, sealed on " + moment(e.SealedAt) + "; the file has no earlier version"})
		}
	} else {
		var before version
		r.spool.get(p.latest, &before)
		changes = now.since(&before, e.SealedAt)
	}
	switch {
	case seal.IsCorrected(notRecomputed):
		p.corrected++
	case notRecomputed == nil:
		// A corrected calculation amends the statement. No release can recompute both versions, and only the later one is final.
		r.skipped -= p.corrected
		r.replaced += p.corrected
		p.corrected = 0
	}
	p.name = shown(e, e.Statement.Name)
	p.closedAt = e.ClosedAt
	p.latest = r.spool.put(now)
	if len(changes) > 0 {
		p.changes = append(p.changes, r.spool.put(changes))
	}
}

// who adds the sealed name to an id, if the file has a statement of that person.
func (r *report) who(id string) string {
	if p := r.people[id]; p != nil && p.name != "" && p.name != id {
		return p.name + " (" + id + ")"
	}
	return id
}

func (r *report) print() {
	ids := slices.Sorted(maps.Keys(r.people))
	r.line("%s", r.title)
	if r.reopened {
		r.heading("The period was reopened, so these hours are not final")
	} else {
		r.heading("Final hours")
	}
	for _, id := range ids {
		r.printHours(id)
	}

	r.heading("What was changed, and by whom")
	changed := slices.DeleteFunc(ids, func(id string) bool { return r.people[id].changes == nil })
	if len(changed) == 0 {
		r.line("  The file shows no correction, and no change after closing.")
	}
	for _, id := range changed {
		r.printChanges(r.who(id), r.people[id].changes)
	}
	if r.closings != nil {
		r.printChanges("The pay period", r.closings)
	}
	r.line("")
	r.printGaps()
}

func (r *report) printHours(id string) {
	var v version
	r.spool.get(r.people[id].latest, &v)
	switch {
	case !r.people[id].closedAt.Equal(r.closedAt) && !r.reopened:
		r.line("  %s: no hours in this file for the latest closing (before the reopening: %s)", r.who(id), v.Hours)
		return
	case v.Unchecked:
		r.line("  %s: %s (not recomputed)", r.who(id), v.Hours)
	default:
		r.line("  %s: %s", r.who(id), v.Hours)
	}
	for _, c := range v.Details {
		r.printChange(c)
	}
}

func (r *report) printChanges(of string, places []place) {
	r.line("  %s", of)
	for _, at := range places {
		var list []change
		r.spool.get(at, &list)
		for _, c := range list {
			r.printChange(c)
		}
	}
}

func (r *report) printChange(c change) {
	if c.By != "" {
		c.What += " by " + r.who(c.By)
	}
	r.line("    %s%s", c.What, c.Rest)
}

func (r *report) printGaps() {
	causes := map[seal.Absent]string{
		seal.Erased: "erased with a person's data", seal.Expired: "deleted for their age", seal.Withheld: "withheld from this reader",
	}
	for _, why := range slices.Sorted(maps.Keys(r.absent)) {
		r.line("Not checked: %s, marked as %s.", count(r.absent[why], "record", "records"), causes[why])
	}
	if len(r.absent) > 0 {
		r.line("The file cannot show whose those records are, or whether one of them replaces hours above.")
	}
	if r.replaced > 0 {
		r.line("Not recomputed: %s of an earlier release, which later records replace.", count(r.replaced, "record", "records"))
	}
	if r.private > 0 {
		r.line("Withheld from %s: reasons, badge numbers or kinds of absence. That is normal only in an inspector's file.", count(r.private, "record", "records"))
	}
}

func (r *report) conclude() error {
	switch {
	case r.spool.err != nil:
		return fmt.Errorf("the report is incomplete, because its temporary file failed; set TMPDIR to a folder with free space: %w", r.spool.err)
	case r.anonymous > 0:
		return fmt.Errorf("NOT VERIFIED: a name, or who made a punch or a change, is withheld from %s. Punchclock never withholds these, "+
			"so they were removed from the file or from the database", count(r.anonymous, "record", "records"))
	case r.private > 0 && r.forInsiders:
		return fmt.Errorf("NOT VERIFIED: a reason, a badge number or a kind of absence was removed from %s. Only an inspector's file "+
			"withholds these, and it withholds them all", count(r.private, "record", "records"))
	case r.absent[seal.Expired] > 0 && r.lastDate >= seal.CredibleKeptFrom(attendance.MaxDate, time.Now()):
		return errors.New("NOT VERIFIED: records are marked as deleted for their age, but by this computer's clock the period is too recent for that")
	case r.skipped > 0:
		return fmt.Errorf("%w: the file is as it was sealed, but the hours of %s were not recomputed", ErrPartly, count(r.skipped, "record", "records"))
	case len(r.people) == 0:
		return fmt.Errorf("%w: the file has no statement whose hours could be checked", ErrPartly)
	}
	verdict := "Verified"
	if r.private+len(r.absent) > 0 {
		verdict += ", apart from what is left out"
	}
	r.line("%s: these records were sealed with the key that you gave, and have not been altered since.", verdict)
	r.line("The hours of %s follow from the sealed punches, corrections and rules.", count(len(r.people), "person", "people"))
	return nil
}
