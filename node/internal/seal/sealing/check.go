package sealing

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/sumdb/tlog"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/seal"
)

const checkPage = 128

// Check audits a company's seals and writes nothing. It recomputes the tree to check that it is consistent, and compares
// the tree with the stored periods. For the periods that overlap the dates From to To, it also compares each statement with
// the live rows, and with the days and adjustments that exports pay.
type Check struct {
	Store         checkStore
	Home, Company string
	From, To      attendance.Date
	// Keys verify the newest checkpoint. Without them, someone who has rebuilt the whole tree goes unnoticed.
	Keys *seal.Keys
	// Witnesses are checkpoints from outside the database, which the tree must extend.
	Witnesses []seal.Checkpoint
	// RestoredFrom is the time after which rows were lost when the database was restored from a backup. It is empty if
	// there was no restore.
	RestoredFrom string
	// Now is the time by the auditor's own clock. If it is set, a retention that claims to have removed recent dates is a
	// fault.
	Now time.Time

	Findings   []seal.Finding
	Statements int // how many statements were compared
	Removed    int // how many statements erasure or retention has removed

	size    int64                     // of the tree that was walked
	latest  map[string]*seal.LogEntry // each period's latest closing or reopening
	first   map[string]time.Time      // when each period was first closed
	skipped map[string]int64          // an entry of each period whose statements were not opened
	expired map[string]bool           // the periods that have a statement marked as expired
	erased  []erasedEntry
}

func (c *Check) fault(period, employee, format string, args ...any) {
	c.Findings = append(c.Findings, seal.Finding{Company: c.Company, Period: period, Employee: employee, What: fmt.Sprintf(format, args...), Fault: true})
}

// Run fills in the results.
func (c *Check) Run(ctx context.Context) error {
	// Read the periods before the tree, so that the tree already has every entry that their progress refers to.
	periods, err := c.Store.SealPeriods(ctx, c.Home, c.Company)
	if err != nil {
		return err
	}
	var names []string
	for _, p := range periods {
		if p.From <= c.To && c.From <= p.To {
			names = append(names, p.Name)
		}
	}
	if err := c.walk(ctx, names); err != nil {
		return err
	}
	c.comparePeriods(periods)
	for _, name := range names {
		if e := c.latest[name]; e != nil {
			if err := c.comparePeople(ctx, e, stillClosed(periods, e)); err != nil {
				return err
			}
		}
	}
	return c.compareErasures(ctx)
}

// walk recomputes the tree from its leaves, one page of rows at a time. Between pages it keeps only the hashes of the
// tree's right edge, so it never holds the whole tree in memory.
func (c *Check) walk(ctx context.Context, periods []string) error {
	c.latest = make(map[string]*seal.LogEntry)
	c.first = make(map[string]time.Time)
	c.expired = make(map[string]bool)
	c.skipped = make(map[string]int64)
	t := tree{edge: seal.Hashes{}}
	for {
		rows, err := c.Store.SealRows(ctx, c.Home, c.Company, t.Size, periods, checkPage)
		if err != nil {
			return err
		}
		for i := range rows {
			c.grow(&t, &rows[i])
			c.open(&rows[i], slices.Contains(periods, rows[i].Period))
		}
		if len(rows) == 0 {
			break
		}
		kept := seal.Hashes{}
		for _, leaf := range seal.Edge(t.Size) {
			kept[leaf] = t.edge[leaf]
		}
		t.edge = kept
	}
	c.size = t.Size
	c.checkHead(&t)
	return nil
}

type tree struct {
	seal.Head
	edge seal.Hashes
	// broken is set at the first damage. Later hashes cannot be recomputed, and checking them would only repeat the
	// finding.
	broken bool
}

func (c *Check) grow(t *tree, r *seal.Row) {
	if r.Index != t.Size {
		t.broken = true
		c.fault(r.Period, "", "%d sealed entries were deleted from the tree, beginning with entry %d", r.Index-t.Size, t.Size)
	}
	t.Head = seal.Head{Size: r.Index + 1, Checkpoint: r.Checkpoint}
	if t.broken {
		return
	}
	hashes, err := tlog.StoredHashesForRecordHash(r.Index, append(r.Hashes, tlog.Hash{})[0], t.edge)
	t.edge[r.Index] = hashes
	t.broken = err != nil || !slices.Equal(hashes, r.Hashes)
	if t.broken {
		c.fault(r.Period, "", "the tree was altered at or before entry %d", r.Index)
		return
	}
	root := func() seal.Checkpoint {
		hash, _ := tlog.TreeHash(t.Size, t.edge) // cannot fail, because t.edge has every hash that is needed
		return seal.Checkpoint{Company: c.Company, Size: t.Size, Root: hash}
	}
	if signed, _ := seal.ParseCheckpoint(r.Checkpoint); r.Checkpoint != "" && signed != root() {
		t.broken = true
		c.fault(r.Period, "", "the tree up to entry %d is not the one that was signed", r.Index)
	}
	for _, w := range c.Witnesses {
		if w.Size == t.Size && w != root() {
			c.lost(fmt.Sprintf("the first %d entries are not those of the witness's checkpoint", w.Size), "seals were replaced")
		}
	}
}

func (c *Check) checkHead(t *tree) {
	for _, w := range c.Witnesses {
		if w.Size > t.Size {
			c.lost(fmt.Sprintf("the witness's checkpoint has %d entries, and the tree only %d", w.Size, t.Size), "seals were removed")
		}
	}
	switch {
	case t.Size == 0:
	case t.Checkpoint == "":
		c.fault("", "", "the tree ends at entry %d without a checkpoint, so its end was cut off or added to", t.Size-1)
	case c.Keys != nil:
		if _, err := c.Keys.Open(t.Checkpoint); err != nil {
			c.fault("", "", "%s", err)
		}
	}
}

func (c *Check) lost(what, cause string) {
	if c.RestoredFrom != "" {
		cause = "the database was restored from a backup, which lost the seals made after " + c.RestoredFrom + "; if the witness is older, " + cause
	}
	c.fault("", "", "%s: %s", what, cause)
}

func (c *Check) open(r *seal.Row, chosen bool) {
	personal := r.Kind != seal.KindClosing && r.Kind != seal.KindReopening
	switch {
	case personal && !chosen:
		c.skipped[r.Period] = r.Index
		return
	case personal && r.Body == nil && (r.Removed == seal.Erased || r.Removed == seal.Expired):
		c.countRemoved(r)
		return
	}
	e, err := r.Open()
	switch {
	case errors.Is(err, seal.ErrOversized):
		what := fmt.Sprintf("the %s in entry %d was not compared: %s", r.Kind, r.Index, err)
		c.Findings = append(c.Findings, seal.Finding{Company: c.Company, Period: r.Period, Employee: r.Employee, What: what})
	case err != nil && !errors.Is(err, seal.ErrNotRecomputed):
		c.fault(r.Period, r.Employee, "the %s in entry %d cannot be trusted: %s", r.Kind, r.Index, err)
	case !personal:
		if c.latest[r.Period] == nil {
			c.first[r.Period] = e.ClosedAt
		}
		c.latest[r.Period] = e
	}
}

func (c *Check) comparePeriods(periods []seal.Period) {
	for _, p := range periods {
		switch e := c.latest[p.Name]; {
		case e != nil && (e.From != p.From || e.To != p.To):
			c.fault(p.Name, "", "the period was sealed with the dates %s to %s, and has %s to %s", e.From, e.To, p.From, p.To)
		case p.State(nil) == seal.Sealed && (e == nil || e.ClosedAt.Before(p.ChangedAt)):
			c.fault(p.Name, "", "the period is marked as sealed, but the tree lacks its closing")
		case p.Closed && p.State(nil) != seal.Sealed && p.From <= c.To && c.From <= p.To:
			c.Findings = append(c.Findings, seal.Finding{Company: c.Company, Period: p.Name, What: "the period is closed and not sealed"})
		case e != nil && e.Kind == seal.KindClosing && !p.Closed:
			c.Findings = append(c.Findings, seal.Finding{Company: c.Company, Period: p.Name, What: "the period is open, and the tree has no reopening yet"})
		}
	}
	for name, index := range c.skipped {
		if c.latest[name] == nil && !slices.ContainsFunc(periods, func(p seal.Period) bool { return p.Name == name }) {
			c.fault(name, "", "entry %d is filed under a period that does not exist", index)
		}
	}
	for name := range c.latest {
		if !slices.ContainsFunc(periods, func(p seal.Period) bool { return p.Name == name }) {
			c.fault(name, "", "the period was sealed, and has been deleted")
		}
	}
}

// comparePeople compares the statements of a period with the live rows. It looks for faults in every statement and not only
// in each person's latest, because deleting a punch leads to an amendment that lacks the punch too. Ordinary changes are
// reported only against the statement of the latest closing.
func (c *Check) comparePeople(ctx context.Context, last *seal.LogEntry, closed bool) error {
	for after := ""; ; {
		ids, err := c.Store.SealedPeople(ctx, c.Home, c.Company, after, checkPage)
		if err != nil || len(ids) == 0 {
			return err
		}
		first := after == ""
		after = ids[len(ids)-1]
		live, err := c.Store.EvidenceOfPay(ctx, c.Home, c.Company, ids, last.From, last.To)
		if err != nil {
			return err
		}
		live.FirstClosed = c.first
		if first {
			c.compareRetention(last, live.KeptFrom)
		}
		g := group{check: c, last: last, closed: closed, live: live, known: make(map[string]bool), reported: make(map[seal.Finding]bool)}
		if err := g.compare(ctx, ids); err != nil {
			return err
		}
	}
}

// group compares some people's statements of one period, and has only one statement open at a time.
type group struct {
	check    *Check
	last     *seal.LogEntry
	closed   bool // last is the closing by which the period is closed now
	live     *seal.Evidence
	known    map[string]bool // who has a statement of the latest closing
	reported map[seal.Finding]bool
}

func (g *group) compare(ctx context.Context, ids []string) error {
	c := g.check
	first := len(c.Findings)
	var from int64
	for {
		rows, more, err := c.Store.Statements(ctx, c.Home, c.Company, g.last.Period, ids, from)
		// An entry that was appended since the walk may be newer than the live rows.
		for i := 0; err == nil && i < len(rows) && rows[i].Index < c.size; i++ {
			err = g.compareRow(ctx, &rows[i])
		}
		if err != nil {
			return err
		}
		if !more {
			break
		}
		from = rows[len(rows)-1].Index + 1
	}
	for i := range g.live.People {
		t := &g.live.People[i]
		if g.known[t.Employee] || g.last.Kind != seal.KindClosing {
			continue
		}
		found := append(g.live.Unsealed(g.last, t), g.comparePay(g.last, t)...)
		if err := g.add(ctx, g.last.ClosedAt, found, true); err != nil {
			return err
		}
	}
	slices.SortStableFunc(c.Findings[first:], func(a, b seal.Finding) int { return strings.Compare(a.Employee, b.Employee) })
	return nil
}

func (g *group) compareRow(ctx context.Context, r *seal.Row) error {
	i := slices.IndexFunc(g.live.People, func(t attendance.Timeline) bool { return t.Employee == r.Employee })
	if i < 0 {
		if g.last.To >= g.live.KeptFrom && !g.known[r.Employee] {
			g.check.fault(r.Period, r.Employee, "is marked as erased, but still has a statement; after an erasure by release 0.3, run `punchclock retention apply`")
		}
		g.known[r.Employee] = true
		return nil
	}
	e, err := r.Open()
	if err != nil || e.Statement == nil {
		g.known[r.Employee] = true
		return nil //nolint:nilerr // walk has already reported this entry
	}
	g.check.Statements++
	current := g.last.Kind == seal.KindClosing && e.Kind == seal.KindStatement && e.ClosedAt.Equal(g.last.ClosedAt)
	g.known[r.Employee] = g.known[r.Employee] || current
	found := g.live.Compare(e, &g.live.People[i])
	if current {
		found = append(found, g.comparePay(e, &g.live.People[i])...)
	}
	return g.add(ctx, e.SealedAt, found, current)
}

func (g *group) comparePay(e *seal.LogEntry, t *attendance.Timeline) []seal.Finding {
	if !g.closed {
		return nil
	}
	return g.live.ComparePay(e, t)
}

// stillClosed reports whether a period's latest entry is a closing that has not been followed by a reopening.
func stillClosed(periods []seal.Period, last *seal.LogEntry) bool {
	return last.Kind == seal.KindClosing && slices.ContainsFunc(periods, func(p seal.Period) bool {
		return p.Name == last.Period && p.Closed && !last.ClosedAt.Before(p.ChangedAt)
	})
}

func (g *group) add(ctx context.Context, sealedAt time.Time, found []seal.Finding, withNotes bool) error {
	err := g.check.excuse(ctx, sealedAt, found)
	for _, f := range found {
		if (f.Fault || withNotes) && !g.reported[f] {
			g.reported[f] = true
			g.check.Findings = append(g.check.Findings, f)
		}
	}
	return err
}

// excuse looks up the punches that a person has gained or lost, and turns a fault into a note where a badge that changed
// hands or an erasure explains it.
func (c *Check) excuse(ctx context.Context, sealedAt time.Time, found []seal.Finding) error {
	var moved []*seal.Moved
	for _, f := range found {
		if f.Moved != nil {
			moved = append(moved, f.Moved)
		}
	}
	if moved == nil {
		return nil
	}
	fates, err := c.Store.Fates(ctx, c.Home, c.Company, moved, sealedAt)
	for i := 0; err == nil && i < len(found); i++ {
		if found[i].Moved != nil {
			found[i].Excuse(fates[0])
			found[i].Moved = nil
			fates = fates[1:]
		}
	}
	return err
}
