package api

import (
	"context"
	"time"

	"github.com/punchclock/punchclock/node/internal/feed"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/plumbing/times"
)

// localPunches is an ExportStore that selects punches by their date in the time zone of the person for whom they count.
// It asks the database for a range of time that covers the dates in all of the company's zones, and drops the surplus
// punches here.
type localPunches struct {
	feed.ExportStore
	// zones has each employee's time zone at the start and at the end of the export. They can differ, because a person
	// can change sites in between.
	zones  map[string][2]string
	badges map[string][]fold.Holding
	spans  map[string]struct{ Start, End time.Time } // by spanKey
}

// spanKey returns the key in spans for a pair of zones. An empty name stands for the company's zone.
func spanKey(zones [2]string) string { return zones[0] + " " + zones[1] }

// localExport sets the instants of q from its dates, and returns the store to read it from.
func (a *API) localExport(c *call, home string, co *company, q *feed.ExportQuery) (_ feed.ExportStore, err error) {
	l := &localPunches{ExportStore: a.store, spans: make(map[string]struct{ Start, End time.Time })}
	cover := func(names [2]string) {
		s, known := l.spans[spanKey(names)]
		if known {
			return
		}
		s.Start = employment.StartOf(q.From, co.locationOf(names[0], q.From))
		s.End = employment.StartOf(q.To+1, co.locationOf(names[1], q.To+1))
		l.spans[spanKey(names)] = s
		if q.Start.IsZero() || s.Start.Before(q.Start) {
			q.Start = s.Start
		}
		q.End = times.Later(s.End, q.End)
	}
	cover([2]string{})
	l.zones, err = a.store.ZonesOn(c.ctx, home, q.Company, q.From, q.To+1)
	if err != nil || len(l.zones) == 0 {
		return a.store, err
	}
	for _, names := range l.zones {
		cover(names)
	}
	l.badges, err = a.store.Holdings(c.ctx, home, q.Company)
	return l, err
}

func (l *localPunches) ExportMark(ctx context.Context, home string, q feed.ExportQuery) (string, error) {
	mark, err := l.ExportStore.ExportMark(ctx, home, q)
	return etag.Version(mark, l.zones, l.badges, l.spans), err
}

// ExportPunches keeps reading until it has a full page or there are no more punches, because its caller takes a short
// page for the end of the export.
func (l *localPunches) ExportPunches(ctx context.Context, home string, q feed.ExportQuery, after *feed.PunchRow, limit int) (list []feed.PunchRow, _ error) {
	for {
		page, err := l.ExportStore.ExportPunches(ctx, home, q, after, limit)
		for i := 0; i < len(page) && len(list) < limit; i++ {
			if after = &page[i]; l.includes(after) {
				list = append(list, *after)
			}
		}
		if err != nil || len(page) < limit || len(list) == limit {
			return list, err
		}
	}
}

func (l *localPunches) includes(p *feed.PunchRow) bool {
	id := p.Employee
	if h, held := fold.HolderAt(l.badges[id], p.PunchedAt); held {
		id = h.Employee
	}
	s := l.spans[spanKey(l.zones[id])]
	return !p.PunchedAt.Before(s.Start) && p.PunchedAt.Before(s.End)
}
