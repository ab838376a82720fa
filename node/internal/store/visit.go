package store

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/storedrules"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	visitDays    = 7
	visitPunches = 20
	// visitRequests bounds the response. It is far more corrections than a person has in a week.
	visitRequests = 500
)

// recentPunches returns the span of the latest punches of GET /v1/me. It ends a day from now, because a device's clock may
// be ahead.
func recentPunches(now time.Time) punch.Query {
	return punch.Query{From: now.Add(-visitDays * 24 * time.Hour), To: now.Add(24 * time.Hour)}
}

// punchesOfVisit returns the span of a visit's latest punches. Each date of it costs a lookup, and punches are most of what
// a visit reads. A page that takes the older punches from its days needs only those that may not have been folded yet.
func punchesOfVisit(now time.Time, hasOlder bool) punch.Query {
	span := recentPunches(now)
	if hasOlder {
		span.From = now.Add(-NewestPunches)
	}
	return span
}

// ownVisit is one visit with the rows that were read for it.
type ownVisit struct {
	VisitQuery
	rows    *visitRows
	company *visitCompany
	person  *visitPerson

	rules    storedrules.Compiled
	postings []attendance.Posting
}

// Visit reads what an employee's phone shows when it opens. The phone sends the versions of the parts that it has, and gets
// only those that have changed. A version is a digest of the rows behind its part, so it changes whichever code wrote them,
// at the price of reading those rows on every visit.
func (db *DB) Visit(ctx context.Context, home string, q VisitQuery) (*Visit, error) {
	rows, err := db.readVisit(fairshare.For(ctx, q.Company), home, q)
	if err != nil {
		return nil, err
	}
	return db.visitFrom(rows, q)
}

// visitFrom makes a visit from its rows. Documents are parsed here, so that a bad one fails no other visit of the batch.
func (db *DB) visitFrom(rows *visitRows, q VisitQuery) (_ *Visit, err error) {
	r := &ownVisit{VisitQuery: q, rows: rows, company: rows.companies[q.Company], person: rows.people[employeeKey{q.Company, q.Employee}]}
	if r.company.unreadable != nil {
		return nil, r.company.unreadable
	}
	if r.rules, err = db.rulesOfVisit(q.Company, r.company); err != nil {
		return nil, err
	}
	if r.postings, err = employment.ParsePostings(r.person.postings); err != nil {
		return nil, err
	}
	return r.compose()
}

// rulesOfVisit returns a company's compiled rules, and caches them if they had to be read.
func (db *DB) rulesOfVisit(id string, c *visitCompany) (storedrules.Compiled, error) {
	if c.stored == nil {
		return c.cached, nil
	}
	set, err := c.stored.parse(id)
	if err != nil {
		return storedrules.Compiled{}, err
	}
	return db.rules.Put(id, c.version.String(), set)
}

func (r *ownVisit) compose() (v *Visit, err error) {
	p := r.person
	profile := r.company.profile
	v = &Visit{
		Settings: r.rules.Settings, Sources: r.sources(), CompanyName: profile.Name, Name: p.name,
		Staying: p.rostered && p.to.IsZero() && p.gaps == "", Flexitime: p.flexitime, Rota: profile.Rota["drafts"] || profile.Rota["sharing"],
		Versions: Versions{}, Latest: r.latest(),
	}

	settings := r.atOwnSite(v, dateOf(r.Now.UTC()))
	ownZone := knownZone(p.zone)
	siteZone := knownZone(settings.Zone)
	v.Today = board.Today(r.Now, settings, cmp.Or(ownZone, siteZone, time.UTC))
	settings = r.atOwnSite(v, v.Today)
	v.Zone = cmp.Or(p.zone, settings.Zone)
	v.Requests = r.requests(v.Today)

	from, to := planDates(r.VisitQuery)
	inputs := r.planInputs()
	version := r.planVersion(inputs, to)
	// The phone stores the sites and jobs of today's settings with its plan, so the version must cover them too.
	if settings.Workplace != nil {
		version = shortDigest(fmt.Appendln(nil, version, settings.EffectiveFrom))
	}
	if v.Versions.Update(r.Have, "plan", version) {
		if v.Plan, err = r.plan(inputs, max(from, v.Today-1), to); err != nil {
			return nil, err
		}
		v.Workplace = r.workplace(v)
	}
	return v, r.addDays(v)
}

// knownZone returns nil for no name, and for one that only a newer release knows.
func knownZone(name string) (loc *time.Location) {
	if name != "" {
		loc, _ = zone.Load(name)
	}
	return loc
}

func shortDigest(text []byte) string {
	h := fnv.New64a()
	_, _ = h.Write(text) // a hash never fails
	return strconv.FormatUint(h.Sum64(), 36)
}

func inWeekUntil(today, d attendance.Date) bool { return today-visitDays < d && d <= today }

// sortedBy returns a sorted copy of a list, which other visits may be reading.
func sortedBy[T any](list []T, compare func(a, b T) int) []T {
	list = slices.Clone(list)
	slices.SortFunc(list, compare)
	return list
}

func (r *ownVisit) addDays(v *Visit) error {
	changed := make([]visitDay, 0, visitDays)
	for _, day := range r.person.days {
		if inWeekUntil(v.Today, day.date) && v.Versions.Update(r.Have, day.date.String(), shortDigest([]byte(day.document))) {
			changed = append(changed, day)
		}
	}
	slices.SortFunc(changed, func(a, b visitDay) int { return cmp.Compare(a.date, b.date) })

	// A day is large, so each is decoded in its final place.
	v.Days = make([]VisitDay, len(changed))
	for i, day := range changed {
		v.Days[i].Revision = day.revision
		if err := decodeDay(&v.Days[i].Day, day.document); err != nil {
			return err
		}
	}
	return nil
}

func (r *ownVisit) sources() []board.Source {
	list := sortedBy(r.company.sources, func(a, b board.Source) int { return cmp.Compare(a.Name, b.Name) })
	return list[:min(len(list), maxSourcesRead)]
}

func (r *ownVisit) requests(today attendance.Date) (list []VisitRequest) {
	corrections := sortedBy(r.person.corrections, func(a, b visitCorrection) int {
		return cmp.Or(a.madeAt.Compare(b.madeAt), cmp.Compare(a.ID, b.ID))
	})
	for i := range corrections {
		if c := &corrections[i]; inWeekUntil(today, c.date) && len(list) < visitRequests {
			c.Decision = cmp.Or(r.rows.decisions[decisionKey{r.Company, c.id}], c.Decision)
			list = append(list, c.VisitRequest)
		}
	}
	return list
}

// latest computes the result of LatestPunches from the visit's rows.
func (r *ownVisit) latest() (list []attendance.Stamp) {
	recent := punchesOfVisit(r.Now, r.HasOlderPunches())
	for _, id := range distinct(append([]string{r.Employee}, r.person.badges...)) {
		key := employeeKey{r.Company, id}
		for _, s := range r.rows.punches[key] {
			holder := id
			if h, held := fold.HolderAt(r.rows.holdings[key], s.At); held {
				holder = h.Employee
			}
			if holder == r.Employee && !s.At.Before(recent.From) && s.At.Before(recent.To) {
				list = append(list, s)
			}
		}
	}
	slices.SortFunc(list, func(a, b attendance.Stamp) int { return cmp.Or(a.At.Compare(b.At), bytes.Compare(a.ID[:], b.ID[:])) })
	return list[max(0, len(list)-visitPunches):]
}
