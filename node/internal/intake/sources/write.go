package sources

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/region"
)

const (
	// writeTimeout bounds the statements for one home. Reports that arrive in the meantime are merged in memory.
	writeTimeout = 5 * time.Second
	// refusedWait is how long to wait before retrying a source that was not stored, because its company is moving or has
	// another home.
	refusedWait = 10 * time.Second
	// forgetAfter is how long a source stays in memory after its last contact.
	forgetAfter = time.Hour
)

// Start writes until Close.
func (t *Tracker) Start(ctx context.Context) {
	ctx, t.stop = context.WithCancel(context.WithoutCancel(ctx))
	t.done = make(chan struct{})
	go func() {
		defer close(t.done)
		t.run(ctx)
	}()
}

func (t *Tracker) run(ctx context.Context) {
	tick := time.NewTicker(t.deps.Tempo.Poll(t.cfg.Every))
	defer tick.Stop()
	count := time.NewTicker(t.cfg.CountEvery)
	defer count.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			t.write(ctx, t.cfg.ContactEvery)
		case <-count.C:
			t.count(ctx)
		}
	}
}

// Close ends the writing and writes the rest, as long as ctx allows. It does nothing before Start.
func (t *Tracker) Close(ctx context.Context) error {
	if t.stop == nil {
		return nil
	}
	t.stop()
	<-t.done
	t.write(ctx, 0)
	return nil
}

// item is a source that must be written.
type item struct {
	source  *source
	contact board.Contact
}

func (it item) reported() bool {
	it.source.mu.Lock()
	defer it.source.mu.Unlock()
	return it.source.reported
}

// due returns the sources that must be written. It also evicts those that are fully written and have not been heard from
// for forgetAfter.
func (t *Tracker) due(now time.Time, contactEvery time.Duration) (list []item) {
	oldest := now.Add(-forgetAfter).UnixMicro()
	for i := range t.parts {
		p := &t.parts[i]
		p.mu.Lock()
		for k, s := range p.sources {
			c, due, clean := s.news(k, now, contactEvery)
			switch {
			case due:
				list = append(list, item{s, c})
			case clean && c.LastContact.UnixMicro() < oldest:
				delete(p.sources, k)
				t.held.Add(-1)
			}
		}
		p.mu.Unlock()
	}
	return list
}

// news returns the source's current state as a contact. due says that it should be written now, and clean that the
// database already has all of it.
func (s *source) news(k key, now time.Time, contactEvery time.Duration) (c board.Contact, due, clean bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	heard := s.heard.Load()
	c = s.report
	c.Reporter = k.reporter
	c.Company = k.company
	c.Source = k.name
	c.LastContact = time.UnixMicro(heard).UTC()
	clean = !s.reported && heard == s.written
	due = !clean && !now.Before(s.later) && (s.reported || heard-s.written >= contactEvery.Microseconds())
	return c, due, clean
}

// wrote notes that the database has a contact.
func (s *source) wrote(c board.Contact) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.written = c.LastContact.UnixMicro()
	s.reported = s.reported && s.report.ReportedAt.After(c.ReportedAt)
}

func (s *source) postpone(until time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.later = until
}

// write writes the sources that are due. The homes are written concurrently, so that one whose database is unavailable
// does not delay the others.
func (t *Tracker) write(ctx context.Context, contactEvery time.Duration) {
	byHome := make(map[string][]item)
	list := t.due(t.deps.Clock(), contactEvery)
	if len(list) > 0 {
		// Since there will be a write anyway, contacts that are halfway to being due go along. Sources that began at
		// different times thus soon share a statement.
		list = t.due(t.deps.Clock(), contactEvery/2)
	}
	for _, it := range list {
		home, err := t.deps.Directory.Home(ctx, it.contact.Company)
		if err != nil {
			it.source.postpone(t.deps.Clock().Add(refusedWait))
			continue
		}
		byHome[string(home.Region)] = append(byHome[string(home.Region)], it)
	}
	var homes sync.WaitGroup
	for home, list := range byHome {
		// While the home is busy with punches, a write that has only heartbeats is put off for up to contactEvery. The
		// only effect is that responses report the data as less complete than it is.
		now := t.deps.Clock()
		if now.Sub(t.tried[home]) < contactEvery && t.deps.Busy(region.Name(home)) && !slices.ContainsFunc(list, item.reported) {
			continue
		}
		t.tried[home] = now
		homes.Go(func() { t.writeHome(ctx, home, list) })
	}
	homes.Wait()
}

func (t *Tracker) writeHome(ctx context.Context, home string, list []item) {
	ctx, cancel := t.deps.Tempo.WithTimeout(ctx, writeTimeout)
	defer cancel()
	for len(list) > 0 {
		var rows []item
		rows, list = nextStatement(list, t.cfg.MaxRows)
		contacts := make([]board.Contact, len(rows))
		for i := range rows {
			contacts[i] = rows[i].contact
		}
		saved, err := t.deps.Store.SaveContacts(ctx, home, contacts)
		if err != nil {
			t.metrics.failed.Add(1)
			t.deps.Log.WarnContext(ctx, "could not store the contacts of sources; they are tried again", "home", home, "error", err)
			return
		}
		t.metrics.written.Add(len(saved))
		kept := make(map[int]bool, len(saved))
		for _, i := range saved {
			kept[i] = true
			rows[i].source.wrote(contacts[i])
		}
		refused := make(map[string][]item)
		for i, it := range rows {
			if !kept[i] {
				refused[it.contact.Company] = append(refused[it.contact.Company], it)
			}
		}
		for company, items := range refused {
			t.notStored(ctx, home, company, items)
		}
	}
}

// nextStatement takes up to most items of different sources, because one statement cannot change a row twice.
func nextStatement(list []item, most int) (rows, rest []item) {
	taken := make(map[[2]string]bool)
	n := 0
	for i := 0; i < len(list) && n < most; i++ {
		if name := [2]string{list[i].contact.Company, list[i].contact.Source}; !taken[name] {
			taken[name] = true
			list[n], list[i] = list[i], list[n]
			n++
		}
	}
	return list[:n], list[n:]
}

// notStored drops the contacts of a company that came from the wrong reporter, and retries the others later.
func (t *Tracker) notStored(ctx context.Context, home, company string, list []item) {
	bound, _ := t.deps.Store.SourceReporters(ctx, home, company) // after an error, all contacts are retried
	for _, it := range list {
		it.source.postpone(t.deps.Clock().Add(refusedWait))
		by := it.contact.Reporter
		if owner, ok := bound[it.contact.Source]; !ok || by == owner || by == (board.Actor{}) {
			_, _ = t.deps.Directory.Refresh(ctx, company) // the home may have changed; the next write looks it up again
			continue
		}
		it.source.wrote(it.contact)
		t.deps.Log.WarnContext(ctx, "ignored a report for a source that is bound to another credential; for a replacement, run `punchclock source assign`",
			"company", company, "source", it.contact.Source, "role", by.Role, "subject", by.Name)
	}
}

// count counts the silent sources of this node's region for the alert.
func (t *Tracker) count(ctx context.Context) {
	ctx, cancel := t.deps.Tempo.WithTimeout(ctx, writeTimeout)
	defer cancel()
	holding, idle, err := t.deps.Store.SilentSources(ctx, string(t.cfg.Region), t.deps.Clock().Add(-t.cfg.SilentAfter))
	if err != nil {
		// The gauges keep their values. A database that fails has alerts of its own.
		return
	}
	t.metrics.holding.Store(holding)
	t.metrics.idle.Store(idle)
}
