package paytest

import (
	"fmt"
	"slices"
)

// This file follows the manual's pages on lateness and on the attendance report. The random patterns have no grace.

// figures are what a day adds to the attendance report. Days with a few hours off have only their overtime compared.
type figures struct {
	Due       int     `json:"due_days"`
	Attended  int     `json:"attended_days"`
	Late      int     `json:"late_days"`
	LateBy    float64 `json:"late_seconds"`
	LeftEarly int     `json:"left_early_days"`
	NoShow    int     `json:"no_show_days"`
	Overtime  float64 `json:"overtime_seconds"`
}

var oneIf = map[bool]int{true: 1}

func (p *person) addFigures(all days, sessions []*session, loneOuts []instant) {
	for d, y := range all {
		shown := slices.DeleteFunc(slices.Clone(sessions), func(s *session) bool { return !p.isShownOn(s, d) })
		loneOut := slices.ContainsFunc(loneOuts, func(t instant) bool { return p.dayOf(t) == d })
		came := loneOut || slices.ContainsFunc(shown, func(s *session) bool {
			return s.in >= p.at(d, 0) || (y.slots != nil && max(s.work.from, s.work.to) >= y.slots[0].from-3*hour)
		})
		fixed := y.slots != nil && p.pattern.WeeklyTarget == 0
		inShift := slices.ContainsFunc(sessions, func(s *session) bool {
			return s.attends && slices.ContainsFunc(y.duties, func(u duty) bool { return u.date == s.day })
		})
		present := len(shown) > 0 || loneOut || inShift
		absent := fixed && !present
		missed, cameForShift := false, false
		if fixed {
			lacksPunch := loneOut || slices.ContainsFunc(shown, func(s *session) bool { return s.out == never })
			missed = p.judge(y, sessions) && len(shown) > 0 && !lacksPunch
			cameForShift = slices.ContainsFunc(shown, func(s *session) bool { return p.overlapsExpected(s, y, d) })
		}
		away := y.wasAway && !absent
		y.figures.Due = oneIf[away || fixed || (y.slots != nil && present)]
		y.figures.Attended = oneIf[away || (came && (!missed || cameForShift))]
		y.figures.NoShow = oneIf[absent || missed]
		y.hasHoursOff = p.absences[d].part == "minutes" || p.absences[d].part == "rest"
		y.figures.Overtime = y.amounts["overtime_hours"] * 3600
	}
}

// overlapsExpected reports whether the part of a session that a date shows lies in one of its shifts.
func (p *person) overlapsExpected(s *session, y *day, d date) bool {
	shown := s.work
	if p.WorkDate == "split" {
		shown = span{max(shown.from, p.at(d, 0)), min(shown.to, p.at(d+1, 0))}
	}
	return slices.ContainsFunc(y.duties, func(u duty) bool {
		return slices.ContainsFunc(p.expected(u), func(shift slot) bool { return shown.from < shift.to && shown.to > shift.from })
	})
}

func (p *person) isShownOn(s *session, d date) bool {
	if p.WorkDate != "split" {
		return s.workDate == d
	}
	return p.dateAt(s.work.from) <= d && d <= p.dateAt(max(s.work.from, s.work.to-1))
}

// judge compares each expected shift of a day with its sessions, and reports whether a shift has none.
func (p *person) judge(y *day, sessions []*session) (missed bool) {
	for _, u := range y.duties {
		expected := p.expected(u)
		for _, shift := range expected {
			var first, last *session
			for _, s := range sessions {
				end := s.work.to
				if s.out == never {
					end = max(s.work.from, s.assumedEnd(p.onDuty(u)))
				}
				if s.day != u.date || !s.attends || (len(u.slots) > 1 && (s.work.from >= shift.to || end <= shift.from)) {
					continue
				}
				if first == nil || (first.out != never && first.end() <= shift.from) {
					first = s
				}
				if last == nil || s.end() > last.end() {
					last = s
				}
			}
			if first == nil {
				missed = true
				continue
			}
			due := shift.from
			if latest, applies := p.latestStart(u); applies {
				due = latest
			}
			inLastQuarter := 4*(shift.to-first.work.from) <= shift.to-shift.from
			if first.out == never && inLastQuarter {
				continue
			}
			if first.work.from > due {
				y.figures.Late = 1
				y.figures.LateBy += 60 * float64(first.work.from-due)
			}
			if last.out != never && last.end() < shift.to {
				y.figures.LeftEarly = 1
			}
		}
	}
	return missed
}

func (s *session) end() instant { return max(s.work.from, s.work.to) }

// compareReport expects each of a person's days in the attendance report to have the calculator's figures.
func (r *run) compareReport(p *person, all days) {
	type shownDay struct {
		figures
		Date string
	}
	var got struct{ Employees []struct{ Days []shownDay } }
	r.call(r.manager, fmt.Sprintf("GET /v1/attendance-report?fresh=1&employee=%s&from=%s&to=%s", p.id, r.first, r.last), nil, &got)
	byDate := map[string]figures{}
	for _, row := range got.Employees {
		for _, y := range row.Days {
			byDate[y.Date] = y.figures
		}
	}
	for d := r.first; d <= r.last; d++ {
		if diff := all[d].reportDifference(byDate[d.String()]); diff != "" {
			r.fail(p, datesOf(d-1, d+1), fmt.Sprintf("report of %s:%s", d, diff))
			return
		}
	}
}

func (y *day) reportDifference(shown figures) string {
	want := y.figures
	overtime := differences(amounts{"overtime": shown.Overtime / 3600}, amounts{"overtime": want.Overtime / 3600})
	want.Overtime = shown.Overtime
	if overtime == "" && (shown == want || y.hasHoursOff) {
		return ""
	}
	return fmt.Sprintf(" the report has %+v, want %+v %s", shown, want, overtime)
}
