package fold

import (
	"encoding/json/v2"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/fold/checked"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// fillBack is how many days back a day without punches gets a row. It is long enough that a roster which is imported
	// during a month fills that month, but it keeps a roster that begins in the year 2000 from making 9,000 rows for each
	// employee. Older dates get their rows when they are settled.
	fillBack = 35
	// emptyBack is how many days back a settlement or a rebuild gives a row even to a day off. Without this limit, a
	// mistyped year would fill payroll's feed with decades of empty days.
	emptyBack = 400
)

// derive folds a sheet and returns what differs from the stored days. It is a pure function, so that the model test can
// compare its results over any order of events.
func derive(s *Sheet, rules *attendance.Rules, now time.Time) (Outcome, error) {
	out := Outcome{Company: s.Company}
	s.rules = rules
	s.banks = s.banks || (rules.VersionOn(attendance.MaxDate) >= upgrade.NewestRules && rules.HasBank())
	skipped := make(map[string]bool)
	for i := range s.Rows {
		row := &s.Rows[i]
		days := attendance.Fold(row.Timeline, rules, now)
		for j := range days {
			if err := s.checkZoneTable(&days[j]); err != nil {
				return Outcome{Company: s.Company}, err
			}
			if s.heldBack(days, j) {
				continue
			}
			if s.exact || row.Cut || !s.leftToItsOwnFold(row, &days[j], now) {
				s.place(&out, row, &days[j], now)
			} else {
				skipped[row.Employee] = true
			}
		}
	}
	s.putOff(&out, skipped, now)
	return out, nil
}

// BankChanges returns, by employee, how a fold of exactly the sheet's dates would change the stored days.
func (s *Sheet) BankChanges(now time.Time) (map[string]bank.Changes, error) {
	rules, err := attendance.NewRules(*s.RuleSet)
	if err != nil {
		return nil, err
	}
	s.exact = true
	s.banks = true
	out, err := derive(s, rules, now)
	return out.Changes, err
}

// checkZoneTable refuses to fold a day that was stored with a newer time zone table, unless the digest of its rules proves
// that both tables give it the same boundaries and shifts. The fold fails instead of skipping the day, so that the work
// stays queued for a node with that table, and no total is called complete without it.
func (s *Sheet) checkZoneTable(day *attendance.Day) error {
	known, _ := s.inputs(DayKey{day.Employee, day.Date})
	if known.ZoneVersion <= day.Inputs.ZoneVersion || known.Rules == day.Inputs.Rules {
		return nil
	}
	return fmt.Errorf("%s was calculated with the time zone table %s, but this program has %s; supply that table with --zone-table",
		day.Date, known.ZoneVersion, day.Inputs.ZoneVersion)
}

// leftToItsOwnFold reports whether a day must not be written by this fold, because it lies at an edge of the folded span
// and its punches differ from those of the stored day. The new punch may also change dates outside the span, by ending a
// session of the date before or by changing the overtime of its week. Its own fold will cover those dates. If this fold
// stored the new digest and the node then crashed, the sweep would see no difference and never repair them.
func (s *Sheet) leftToItsOwnFold(row *Row, day *attendance.Day, now time.Time) bool {
	const week = 7
	first := day.Date == row.From && day.Date > attendance.MinDate
	last := day.Date+week > row.To && row.To < attendance.DateOf(now.UTC())+ahead
	if !first && !last {
		return false
	}
	known, folded := s.inputs(DayKey{row.Employee, day.Date})
	return known.Punches != day.Inputs.Punches || (folded && known.Digest != day.Inputs.Digest)
}

// place compares a folded day with the stored one and adds to out what has to be written: a new revision, an adjustment,
// only the row's fold metadata, or nothing.
func (s *Sheet) place(out *Outcome, row *Row, day *attendance.Day, now time.Time) {
	key := DayKey{row.Employee, day.Date}
	stored, exists := s.Days[key]
	closed := s.closed(day.Date)
	if !exists && !closed && !s.keeps(row, day, now) {
		return // most dates around a punch are empty and need no row
	}
	again := day.FoldAgainAt
	document := encode(day)
	if known, folded := s.inputs(key); folded && newer(known, day.Inputs) && sameInputs(known, day.Inputs) &&
		(stored.FoldAgain.IsZero() || now.Before(stored.FoldAgain)) {
		// A newer release has folded the same inputs and the day is not due, so its result stays.
		return
	}
	adjustments := len(out.Adjustments)
	if closed {
		s.adjust(out, row, *day, now)
	}
	// A day that is adjusted gets the new version in its row, which keeps an older release from adjusting it back.
	versionKept := s.refold && again.IsZero() && len(out.Adjustments) == adjustments
	switch {
	case !exists && closed:
	case closed || (sameInputs(stored.Inputs, day.Inputs) && sameDay(stored.Document, document)):
		// The document stays as it is, because the day is closed or has not changed. (A document includes its inputs, so
		// it cannot be the same if they differ.) The row still needs this fold's time and inputs. Without the new time
		// the day would be due forever, and without the new inputs the sweep would fold it again and again.
		otherVersion := stored.Inputs.FoldVersion != day.Inputs.FoldVersion && !versionKept
		if !stored.FoldAgain.Equal(again) || otherVersion || !sameInputs(stored.Inputs, day.Inputs) {
			out.touch(key, Touched{again, day.Inputs.FoldVersion, day.Inputs})
		}
	default:
		if s.banks {
			// A day without a row, or whose document cannot be read, has no banked hours to settle.
			before, _ := decodeDay(stored.Document)
			out.noteChange(key, &before, day)
		}
		out.Days = append(out.Days, NewDay{Day: *day, Document: document, Revision: stored.Revision + 1, FoldAgain: again})
	}
}

func (o *Outcome) noteChange(key DayKey, before, after *attendance.Day) {
	if o.Changes == nil {
		o.Changes = make(map[string]bank.Changes)
	}
	if o.Changes[key.Employee] == nil {
		o.Changes[key.Employee] = make(bank.Changes)
	}
	o.Changes[key.Employee][key.Date] = bank.ChangeOf(before, after)
}

func (o *Outcome) touch(key DayKey, t Touched) {
	if o.Touched == nil {
		o.Touched = make(map[DayKey]Touched)
	}
	o.Touched[key] = t
}

// newer reports whether a newer release than this one has folded the day.
func newer(known, in attendance.Inputs) bool {
	return known.FoldVersion > in.FoldVersion || known.ZoneVersion > in.ZoneVersion
}

// sameInputs reports whether two days have the same punches, corrections and rules. It ignores the version of the time
// zone table, because a change to a zone's offsets shows in the digest of the rules.
func sameInputs(a, b attendance.Inputs) bool {
	return a.Punches == b.Punches && a.Digest == b.Digest && a.Rules == b.Rules
}

// keeps reports whether a day should be stored as a row. Apart from Row.Fill, which extends it to older dates, the answer
// depends on the day and the roster, and not on what triggered the fold. Otherwise a rebuild would leave different rows
// than a year of ordinary folds.
//
// An employee in the roster has a row for each recent date that has begun, because a board must also count who is off.
// A new company's empty dates are the exception; see beforeItsTime. Other employees have rows only for the dates on which they have punches.
func (s *Sheet) keeps(row *Row, day *attendance.Day, now time.Time) bool {
	if day.Inputs.Punches > 0 || len(day.Sessions) > 0 {
		return true
	}
	if s.noEmptyDays {
		return false
	}
	t := today(day, now)
	fill := row.Fill && (s.fillOnly == nil || (s.fillOnly.From <= day.Date && day.Date <= s.fillOnly.To)) &&
		(day.Date >= t-emptyBack || counts(day))
	return row.Rostered && day.Status != attendance.NotEmployed && day.Date <= t && (fill || (day.Date >= t-fillBack && !s.beforeItsTime(row, day)))
}

// beforeItsTime reports whether a day lies before the company was created, and nothing says that the person was there by then: no first
// day, no plan, no time off, and no earlier punch within a few days. Rows for such days would make up nearly all of a new company's feed.
func (s *Sheet) beforeItsTime(row *Row, day *attendance.Day) bool {
	created := s.rules.Created()
	if created.IsZero() || day.Date >= today(day, created) {
		return false
	}
	hasStart := !row.Employment.From.IsZero() || len(row.Employments) > 0
	planned := slices.ContainsFunc(row.Assignments, func(a attendance.Assignment) bool { return a.From <= day.Date })
	// Every sheet has the punches within this reach, so the answer does not depend on its span.
	punched := slices.ContainsFunc(row.Punches, func(p attendance.Punch) bool {
		made := punch.ID(p.ID).Time()
		date := attendance.DateOf(made.UTC())
		return made.Before(created) && day.Date-checked.Reach <= date && date <= day.Date+checked.Reach
	})
	empty := day.Status == attendance.Off && !counts(day) && len(day.Standby)+len(day.Absences)+len(day.Marks) == 0
	return empty && !hasStart && !planned && !punched
}

// counts reports whether a day adds anything to a total.
func counts(day *attendance.Day) bool {
	return day.Totals != attendance.Totals{} || len(day.AbsenceTotals) > 0
}

// today returns the date on the employee's clocks.
func today(day *attendance.Day, now time.Time) attendance.Date {
	loc, err := zone.Load(day.Zone)
	if err != nil {
		// This cannot happen, because the day was folded in a zone from the same table.
		loc = time.UTC
	}
	return attendance.DateOf(now.In(loc))
}

// encode returns the JSON document that is stored for a day, and clears the two fields of day that are not part of it.
// Complete changes with every heartbeat of a source, so readers compute it from the current sources. FoldAgainAt has a
// column of its own.
func encode(day *attendance.Day) string {
	day.Complete = attendance.Complete{}
	day.FoldAgainAt = time.Time{}
	text, err := json.Marshal(day, json.Deterministic(true))
	if err != nil {
		panic(fmt.Sprintf("encoding a day: %v", err)) // cannot happen: its strings come from validated rows
	}
	return string(text)
}

// sameDay compares two documents, ignoring the versions of the fold and of the time zone table. A new release that
// computes the same day must not send it to every consumer again, and two releases that run side by side would do so
// forever.
func sameDay(a, b string) bool {
	if a == b {
		return true
	}
	return withoutVersions(a) == withoutVersions(b)
}

func withoutVersions(document string) string {
	day, err := decodeDay(document)
	if err != nil {
		// The document is from a release with other members. It will compare as different, so the day is written again.
		return document
	}
	day.Inputs.FoldVersion = 0
	day.Inputs.ZoneVersion = ""
	return encode(&day)
}

func decodeDay(document string) (day attendance.Day, err error) {
	return day, json.Unmarshal([]byte(document), &day)
}

// closed reports whether a date lies in a closed period.
func (s *Sheet) closed(d attendance.Date) bool { return s.periodOn(d, true) != nil }

func (s *Sheet) periodOn(d attendance.Date, closed bool) *payperiod.Period {
	i := slices.IndexFunc(s.Periods, func(p payperiod.Period) bool { return p.Closed == closed && p.From <= d && d <= p.To })
	if i < 0 {
		return nil
	}
	return &s.Periods[i]
}
