package fold

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

// stale returns the dates of a sheet that need a fold: those whose inputs differ from the stored day's, those that an
// older fold version stored, and those that lack a row which they should have. It leaves out a day that a newer
// release has stored, because two releases that run side by side would otherwise overwrite each other's days forever.
// It also leaves out a closed day that differs only in its fold version, while such days wait for the refold.
func stale(s *Sheet, rules *attendance.Rules, now time.Time) (spans []Span) {
	s.rules = rules
	for i := range s.Rows {
		row := &s.Rows[i]
		add := func(d attendance.Date, replanned bool) {
			spans = append(spans, Span{Employee: row.Employee, From: d, To: d})
			if replanned {
				spans[len(spans)-1].From -= plansBack
			}
		}
		var empty []attendance.Date // dates without punches; only a fold can tell whether they need a row
		inputs := attendance.InputsOf(row.Timeline, rules)
		for d, in := range inputs {
			known, exists := s.inputs(DayKey{row.Employee, d})
			switch {
			case exists && known.ZoneVersion > in.ZoneVersion && known.Digest != in.Digest:
				add(d, false) // checkZoneTable decides whether this node may add the new punches
			case exists && (newer(known, in) || (known.FoldVersion == in.FoldVersion && sameInputs(known, in))):
			case exists && sameInputs(known, in) && s.awaitsRefold(d, known):
			case exists || in.Punches > 0:
				add(d, known.Rules != in.Rules && (exists || s.closed(d)))
			case inputs[d-1].Punches > 0 || s.mayFill(row, d, now):
				// A date without punches may need a row for a session of the date before. A session from further away
				// shows in the inputs of its own date.
				empty = append(empty, d)
			}
		}
		if empty == nil {
			continue
		}
		part := row.Timeline
		part.From = slices.Min(empty)
		part.To = slices.Max(empty)
		folded := attendance.Fold(part, rules, now)
		for _, d := range empty {
			if day := &folded[d-part.From]; s.keeps(row, day, now) && (!s.closed(d) || counts(day)) {
				add(d, s.closed(d))
			}
		}
	}
	return spans
}

// mayFill is a cheap test that saves a fold. It is false if keeps would be false for the date in every time zone,
// provided that the day has no sessions.
func (s *Sheet) mayFill(row *Row, d attendance.Date, now time.Time) bool {
	const easternmost = 14 * time.Hour
	latest := attendance.DateOf(now.UTC().Add(easternmost))
	e := row.Employment
	employed := len(row.Employments) > 0 || ((d + slack).Time().After(e.From) && (e.To.IsZero() || (d - slack).Time().Before(e.To)))
	asked := row.Fill && (s.fillOnly == nil || (s.fillOnly.From <= d && d <= s.fillOnly.To))
	return !s.noEmptyDays && row.Rostered && employed && d <= latest && (asked || d >= latest-slack-fillBack)
}

// inputs returns the inputs of a day's latest fold, and whether the day has been folded at all. The day's row has them,
// even in a closed period. If the period was closed without a row for the day, they come from the day's latest
// adjustment.
func (s *Sheet) inputs(key DayKey) (attendance.Inputs, bool) {
	stored, exists := s.Days[key]
	if text, adjusted := s.Adjusted[key]; adjusted && !exists {
		if a, err := decodeAdjustment(text); err == nil {
			return a.Day.Inputs, true
		}
	}
	return stored.Inputs, exists
}
