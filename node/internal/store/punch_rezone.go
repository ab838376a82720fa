package store

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/correction"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/people/employment"
	"github.com/punchclock/punchclock/node/internal/punchfile/rezone"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// rezoneDates is how many work dates one read sifts. It bounds the time of a statement and the memory of a sieve.
	rezoneDates = 7

	// shiftedIDsSQL reads the punches of the days from $4 to $5 whose ids hold a time that is $6 to $7 milliseconds after their
	// own. That leaves the live punches, and those that were imported with the current table, in the database. The times are
	// compared as hexadecimal text, in which those from the years 2005 to 2526 have eleven digits.
	shiftedIDsSQL = `SELECT p.employee_id, p.punch_id, p.punched_at, coalesce(p.source, '') FROM punches AS p
		WHERE HERE(p) AND p.day BETWEEN $4 AND $5 AND substr(replace(p.punch_id::text, '-', ''), 2, 11)
			BETWEEN to_hex(extract(epoch FROM p.punched_at)::int8 * 1000 + $6::int8) AND to_hex(extract(epoch FROM p.punched_at)::int8 * 1000 + $7::int8)`
	// targetingSQL reads what a sieve needs of the corrections of the dates from $4 to $5.
	targetingSQL = `SELECT c.employee_id, c.correction_id, c.op, c.target, c.source, c.decision FROM corrections AS c
		WHERE HERE(c) AND c.work_date BETWEEN $4 AND $5 AND ` + acrossEmployees + ` AND c.target IS NOT NULL`
	sitedShiftsSQL = `SELECT s.employee_id, s.document FROM shifts AS s
		WHERE HERE(s) AND s.document LIKE '%"site":"%' AND s.date BETWEEN $4 AND $5`
)

// rezoneSearch has the facts that a search for misplaced punches needs on all of its dates.
type rezoneSearch struct {
	db            *DB
	home, company string

	rules    board.Company
	zones    []string
	people   map[string]people.Person // only the zones and postings, of those who have any
	holdings map[string][]fold.Holding
	shifts   []attendance.Correction // of the clocks of sources
	// siteZones has the zones of the sites, by their siteMember. It is empty if the company has only one zone.
	siteZones map[string][]string
	// patternZones are the zones of the sites that work patterns name. That is rare, so they are taken to be everybody's.
	patternZones []string
}

// RezoneSteps returns the people and work dates that may have misplaced punches, the latest dates first. It reads a week at a
// time, and only if the loop asks for it. No index finds those punches, so it scans all punches of a week on which the tables differ.
func (db *DB) RezoneSteps(ctx context.Context, home, company string, from, to attendance.Date) iter.Seq2[rezone.Step, error] {
	return func(yield func(rezone.Step, error) bool) {
		s := &rezoneSearch{db: db, home: home, company: company}
		if err := s.load(ctx); err != nil {
			yield(rezone.Step{}, err)
			return
		}
		for last := to; last >= from; last -= rezoneDates {
			steps, err := s.sift(ctx, max(from, last-rezoneDates+1), last)
			if err != nil {
				yield(rezone.Step{}, err)
				return
			}
			for _, step := range steps {
				if !yield(step, nil) {
					return
				}
			}
		}
	}
}

func (s *rezoneSearch) load(ctx context.Context) (err error) {
	fresh := board.Look{Fresh: true}
	if s.rules, _, err = s.db.CompanyRules(ctx, s.home, s.company, fresh); err != nil {
		return err
	}
	if err := s.loadZones(ctx); err != nil {
		return err
	}
	if s.holdings, err = s.db.Holdings(ctx, s.home, s.company); err != nil {
		return err
	}
	_, err = s.db.readCompany(ctx, s.home, s.company, fresh, func(_ context.Context, v *companyView) error {
		s.shifts = nil
		each(v.queue(correctionRows+` AND c.employee_id = ''`), scanCorrection, func(e *correction.Entry) { s.shifts = append(s.shifts, e.Correction) })
		if len(s.siteZones) > 0 {
			q := v.queue(`SELECT s.document FROM schedules AS s WHERE HERE(s) AND s.document LIKE '%"site":"%'`)
			each(q, pgx.RowTo[string], func(document *string) { s.patternZones = s.withZonesOfSites(s.patternZones, *document) })
		}
		return nil
	})
	return err
}

func (s *rezoneSearch) loadZones(ctx context.Context) error {
	all, err := s.db.whereabouts(ctx, s.home, s.company, board.Look{Fresh: true}, ``)
	if err != nil {
		return err
	}
	s.people = make(map[string]people.Person, len(all))
	var personal []string
	for id, w := range all {
		postings, err := employment.ParsePostings(w.postings)
		if err != nil {
			return err
		}
		s.people[id] = people.Person{Zone: w.zone, Postings: postings}
		personal = append(personal, w.zone)
	}
	s.zones = rezone.Zones(s.rules.Settings, personal...)
	if len(s.zones) == 1 {
		return nil
	}

	s.siteZones = make(map[string][]string)
	for i := range s.rules.Settings {
		version := &s.rules.Settings[i]
		sites := cmp.Or(version.Workplace, &attendance.Workplace{}).Sites
		for j := range sites {
			member := siteMember(sites[j].ID)
			s.siteZones[member] = distinct(append(s.siteZones[member], cmp.Or(sites[j].Zone, version.Zone)))
		}
	}
	return nil
}

// withZonesOfSites adds the zones of the sites that the document of a shift or a pattern names.
func (s *rezoneSearch) withZonesOfSites(zones []string, document string) []string {
	for _, rest := range strings.Split(document, `"site":"`)[1:] {
		site, _, _ := strings.Cut(rest, `"`)
		zones = append(zones, s.siteZones[siteMember(site)]...)
	}
	return distinct(zones)
}

// sift returns the steps of some work dates.
func (s *rezoneSearch) sift(ctx context.Context, from, to attendance.Date) ([]rezone.Step, error) {
	offsets := rezone.OutdatedOffsets(s.zones, from, to)
	if len(offsets) == 0 {
		return nil, nil
	}
	// An imported punch is stored under its local date, which is at most one from its work date. Its corrections are filed
	// under either.
	first := (from - 1).Time()
	last := (to + 1).Time()
	var sieve *rezone.Sieve
	_, err := s.db.readCompany(ctx, s.home, s.company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		sieve = rezone.NewSieve(s.shifts)
		s.db.planForArguments(v)

		var employee, document string
		var c attendance.Correction
		q := v.queue(targetingSQL, (from - 2).Time(), (to + 2).Time())
		forEach(q, []any{&employee, (*[16]byte)(&c.ID), &c.Op, (*[16]byte)(&c.Target), &c.Source, &c.Decision}, func() error {
			sieve.AddCorrection(employee, &c)
			return nil
		})
		planned := make(map[string][]string)
		if len(s.siteZones) > 0 {
			forEach(v.queue(sitedShiftsSQL, from.Time(), to.Time()), []any{&employee, &document}, func() error {
				planned[employee] = s.withZonesOfSites(planned[employee], document)
				return nil
			})
		}
		for _, offset := range offsets {
			// The cast of the punch's time may round or truncate it, and the id has milliseconds.
			q := v.queue(shiftedIDsSQL, first, last, (offset - time.Second).Milliseconds(), (offset + time.Second).Milliseconds())
			s.siftPunches(q, sieve, planned)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return sieve.Steps(from, to), nil
}

// siftPunches passes the punches of a statement to a sieve. planned has the zones of the sites at which people have shifts.
func (s *rezoneSearch) siftPunches(q *pgx.QueuedQuery, sieve *rezone.Sieve, planned map[string][]string) {
	var id string
	var p attendance.Punch
	forEach(q, []any{&id, (*[16]byte)(&p.ID), &p.At, &p.Source}, func() error {
		holding, _ := fold.HolderAt(s.holdings[id], p.At)
		employee := cmp.Or(holding.Employee, id)
		sieve.AddPunch(employee, &p, func() []string {
			zones := slices.Concat(s.patternZones, planned[employee])
			person := s.people[employee]
			shown := dateOf(punch.ID(p.ID).Day())
			for date := shown - 1; date <= shown+1; date++ {
				settings := s.rules.On(date)
				zones = append(zones, cmp.Or(people.ZoneOn(person.Zone, person.Postings, settings.Workplace, date), settings.Zone))
			}
			return slices.Compact(zones)
		})
		return nil
	})
}

// Misplaced returns the misplaced punches of a step.
func (db *DB) Misplaced(ctx context.Context, home, company string, step rezone.Step) ([]rezone.Misplaced, error) {
	var sheet fold.Sheet
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		sheet, err = db.loadUnlocked(ctx, v, step.Spans())
		return err
	})
	if err != nil {
		return nil, err
	}
	return step.Find(&sheet, time.Now())
}

// NameMisplaced adds the people's names to a list.
func (db *DB) NameMisplaced(ctx context.Context, home, company string, list *rezone.List) error {
	items := make(map[string][]*rezone.Item)
	for _, item := range list.Items() {
		items[item.Employee] = append(items[item.Employee], item)
	}
	if len(items) == 0 {
		return nil
	}
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		var id, name string
		q := v.queue(`SELECT u.id, coalesce(e.name, '') FROM unnest($4::text[]) AS u (id)`+db.joinEmployeeUnhinted("u.id"), slices.Collect(maps.Keys(items)))
		forEach(q, []any{&id, &name}, func() error {
			for _, item := range items[id] {
				item.Name = name
			}
			return nil
		})
		return nil
	})
	return err
}

func (l *factLoader) loadSheet(ctx context.Context, spans []fold.Span) (err error) {
	if len(spans) > 0 {
		l.Sheet, err = l.db.loadUnlocked(ctx, l.v, spans)
	}
	return err
}
