package report

import (
	"cmp"
	"crypto/sha256"
	"encoding/json/v2"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

const noHours = "worked 0:00"

var (
	kinds = map[punch.Kind]string{punch.In: "clock-in", punch.Out: "clock-out", punch.BreakStart: "start of break", punch.BreakEnd: "end of break"}
	ends  = map[attendance.SessionState]string{attendance.SessionOpen: " (still clocked in)", attendance.SessionMissingOut: " (no clock-out)"}
)

func kindOf(k punch.Kind) string { return cmp.Or(kinds[k], "punch") }

func moment(t time.Time) string { return t.UTC().Format("2006-01-02 15:04 UTC") }

func duration(seconds int64) string { return fmt.Sprintf("%d:%02d", seconds/3600, seconds%3600/60) }

func count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprint(n, " ", many)
}

func shown(e *seal.LogEntry, reference string) string {
	if value, known := e.Reveal(reference); known {
		return value
	}
	return "[withheld]"
}

func digest(values ...any) string {
	text, _ := json.Marshal(values, json.Deterministic(true)) // cannot fail, because the values were decoded from JSON
	return fmt.Sprintf("%.12x", sha256.Sum256(text))
}

// wording puts one statement into words.
type wording struct {
	*seal.LogEntry
	zone    *time.Location           // the person's own, or else the company's
	clocks  []time.Time              // the starts and ends of sessions in order, with the offsets of their sites
	targets map[attendance.ID]target // what corrections can refer to
}

type target struct {
	name string
	at   time.Time // zero for a correction that adds no punch
}

func newWording(e *seal.LogEntry) *wording {
	s := e.Statement
	w := &wording{LogEntry: e, zone: time.UTC, targets: make(map[attendance.ID]target)}
	name := ""
	for i := range s.Rules.Settings {
		if i == 0 || s.Rules.Settings[i].EffectiveFrom <= e.To {
			name = s.Rules.Settings[i].Zone
		}
	}
	if loaded, err := zone.Of(s.ZoneVersion).Load(cmp.Or(s.Plan.Zone, name)); err == nil {
		w.zone = loaded
	}
	for i := range s.Days {
		for _, x := range s.Days[i].Sessions {
			w.clocks = append(w.clocks, x.Start, x.End)
		}
	}
	slices.SortFunc(w.clocks, time.Time.Compare)
	for i := range s.Punches {
		p := &s.Punches[i]
		w.targets[p.ID] = target{kindOf(p.Kind) + " at " + w.time(p.At), p.At}
	}
	for i := range s.Corrections {
		c := &s.Corrections[i]
		w.targets[c.ID] = target{name: "correction of " + moment(c.MadeAt)}
		if c.Op == attendance.OpAdd {
			w.targets[c.ID] = target{kindOf(c.Kind) + " at " + w.time(c.At), c.At}
		}
	}
	return w
}

// local returns a time as the clock at the nearest session showed it, because a site may have a zone of its own. Without
// a session within a day it falls back on the usual zone, and is not sure.
func (w *wording) local(t time.Time) (_ time.Time, sure bool) {
	i, _ := slices.BinarySearchFunc(w.clocks, t, time.Time.Compare)
	if i == len(w.clocks) || (i > 0 && t.Sub(w.clocks[i-1]) < w.clocks[i].Sub(t)) {
		i--
	}
	if i < 0 || t.Sub(w.clocks[i]).Abs() > 24*time.Hour {
		return t.In(w.zone), false
	}
	_, offset := w.clocks[i].Zone()
	if _, usual := w.clocks[i].In(w.zone).Zone(); usual == offset {
		return t.In(w.zone), true
	}
	return t.In(time.FixedZone("", offset)), true
}

func (w *wording) time(t time.Time) string {
	t, sure := w.local(t)
	if sure {
		return t.Format("2006-01-02 15:04")
	}
	return t.Format("2006-01-02 15:04 MST")
}

// dateOf returns a time's local date, and whether the time concerns the period. A night shift may reach beyond its dates.
func (w *wording) dateOf(t time.Time) (attendance.Date, bool) {
	t, _ = w.local(t)
	date := attendance.DateOf(time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC))
	// A session's ends are rounded, so its punches may lie just outside it.
	atWork := len(w.clocks) > 0 && t.After(w.clocks[0].Add(-time.Hour)) && t.Before(w.clocks[len(w.clocks)-1].Add(time.Hour))
	return date, atWork || (w.From <= date && date <= w.To)
}

// describe leaves out the punches and corrections of neighbouring periods, which a statement has for its weekly rules.
func describe(e *seal.LogEntry, withDays bool) *version {
	s := e.Statement
	w := newWording(e)
	plan, rules, sites := e.Terms()
	v := &version{Hours: w.hours(&s.Totals), Days: make(map[string]string), Plan: digest(plan), Rules: digest(rules), Sites: make(map[string]string)}
	for name, site := range sites {
		v.Sites[name] = digest(site)
	}
	for i := range s.Days {
		v.Days[s.Days[i].Date.String()] = w.hours(&s.Days[i].Hours)
	}
	byDate := make(map[attendance.Date][]fact)
	for i := range s.Punches {
		p := &s.Punches[i]
		if date, inside := w.dateOf(p.At); inside {
			f := w.punch(p)
			v.Punches = append(v.Punches, f)
			byDate[date] = append(byDate[date], f)
		} else {
			v.Punches = append(v.Punches, fact{Key: w.punch(p).Key}) // it may concern the period in another version
		}
	}
	for i := range s.Corrections {
		c := &s.Corrections[i]
		f := fact{Key: digest(c.ID, c.Op, c.Target, c.Kind, c.At, c.Source, c.From, c.Until, c.BySeconds, c.Job, shown(e, c.Author), shown(e, c.Reason))}
		if w.concerns(c) {
			f.Lines = w.correction(c)
			byDate[c.WorkDate] = append(byDate[c.WorkDate], f)
		}
		v.Requests = append(v.Requests, f)
		f.Key += string(c.Decision) + shown(e, c.DecidedBy)
		v.Corrections = append(v.Corrections, f)
	}
	if withDays {
		v.Details = w.days(byDate)
	}
	return v
}

// concerns allows a day on each side of the period, because a correction there can change a night shift of the period.
func (w *wording) concerns(c *seal.Correction) bool {
	_, movedFrom := w.dateOf(w.targets[c.Target].at)
	_, movedTo := w.dateOf(c.At)
	return movedFrom || movedTo || c.Op == attendance.OpShift || (w.From-1 <= c.WorkDate && c.WorkDate <= w.To+1)
}

func (w *wording) days(facts map[attendance.Date][]fact) (list []change) {
	heads := make(map[attendance.Date]string)
	for date := range facts {
		heads[date] = "no hours in this period"
	}
	for i := range w.Statement.Days {
		d := &w.Statement.Days[i]
		var spans []string
		for _, x := range d.Sessions {
			spans = append(spans, x.Start.Format("15:04")+" to "+x.End.Format("15:04")+ends[x.State])
		}
		heads[d.Date] = w.hours(&d.Hours)
		if spans != nil {
			heads[d.Date] += ", counted from " + strings.Join(spans, " and ")
		}
	}
	for _, date := range slices.Sorted(maps.Keys(heads)) {
		list = append(list, change{What: date.Time().Format("Mon 2006-01-02: ") + heads[date]})
		list = append(list, notIn(facts[date], nil, "  ")...)
	}
	return list
}

func (w *wording) hours(h *seal.Hours) string {
	parts := []string{"worked " + duration(h.Worked)}
	if duration(h.Rounded) != duration(h.Worked) {
		parts = append(parts, "rounded to "+duration(h.Rounded))
	}
	if h.Overtime != 0 {
		parts = append(parts, "of which overtime "+duration(h.Overtime))
	}
	for _, b := range h.Banked {
		parts = append(parts, "banked "+duration(b.RoundedSeconds)+" for "+duration(b.TimeOffSeconds)+" off")
	}
	if h.HolidayWorked != 0 {
		parts = append(parts, "worked on holidays "+duration(h.HolidayWorked))
	}
	if h.Standby != 0 {
		parts = append(parts, "standby "+duration(h.Standby))
	}
	if h.Unapproved != h.Unrequested {
		parts = append(parts, "awaiting approval "+duration(h.Unapproved-h.Unrequested))
	}
	if h.Unrequested != 0 {
		parts = append(parts, "not requested "+duration(h.Unrequested))
	}
	if h.Declined != 0 {
		parts = append(parts, "declined "+duration(h.Declined))
	}
	for _, p := range h.Premiums {
		parts = append(parts, "premium "+p.Premium+" "+duration(p.Seconds))
	}
	if h.Holiday != 0 {
		parts = append(parts, "paid holidays "+duration(h.Holiday))
	}
	var absences []string
	for _, a := range h.Absences {
		kind, _ := w.Reveal(a.Kind)
		kind = cmp.Or(kind, "absence")
		if a.UnpaidSeconds != 0 {
			absences = append(absences, kind+" "+duration(a.UnpaidSeconds)+" unpaid")
		}
		if a.WorkedSeconds != 0 {
			absences = append(absences, kind+" "+duration(a.WorkedSeconds)+" as work")
		}
		if a.Seconds != 0 {
			absences = append(absences, kind+" "+duration(a.Seconds))
		}
	}
	slices.Sort(absences) // their sealed order follows the references, which differ between versions
	return strings.Join(append(parts, absences...), ", ")
}

func (w *wording) punch(p *seal.Punch) fact {
	line := change{What: w.targets[p.ID].name}
	sender := shown(w.LogEntry, p.SenderSubject)
	if p.Badge != "" {
		line.What += ", with a badge"
	}
	if sender != "" && sender != w.Statement.Employee {
		line.What += ", sent"
		line.By = sender
	}
	if p.Review {
		line.Rest = " (the device's clock was wrong, so it counts only after a correction)"
	}
	return fact{digest(p.ID, p.Kind, p.At, p.Job, sender), []change{line}}
}

func (w *wording) correction(c *seal.Correction) []change {
	line := change{What: w.effect(c), By: shown(w.LogEntry, c.Author), Rest: w.reason(c.Reason)}
	when := " on " + moment(c.MadeAt)
	if c.Decision == attendance.Accepted && c.DecidedBy == "" {
		line.Rest = when + line.Rest
		return []change{line}
	}
	line.What = "request (" + line.What + ")"
	if c.Decision == attendance.Requested {
		return []change{line, {What: "  not decided, so it does not count"}}
	}
	return []change{line, {What: "  " + string(c.Decision), By: shown(w.LogEntry, c.DecidedBy), Rest: when + w.reason(c.DecisionReason)}}
}

func (w *wording) reason(reference string) string {
	switch text, known := w.Reveal(reference); {
	case !known:
		return ", reason withheld"
	case text == "":
		return ""
	default:
		return fmt.Sprintf(", reason: %q", text)
	}
}

func (w *wording) effect(c *seal.Correction) string {
	if c.DecidesTime() {
		verdict := "approved"
		switch c.Source {
		case attendance.DeclinedTime:
			verdict = "declined"
		case attendance.RequestedOvertime:
			verdict = "as overtime"
		case attendance.RequestedTimeOff:
			verdict = "as overtime, for time off"
		}
		return fmt.Sprintf("time outside the shift from %s to %s %s", w.time(c.From), w.time(c.Until), verdict)
	}
	name := cmp.Or(w.targets[c.Target].name, "punch that is not in this record")
	job := ""
	if c.Job != "" {
		job = " for the job " + c.Job
	}
	switch c.Op {
	case attendance.OpAdd:
		return w.targets[c.ID].name + job + " added"
	case attendance.OpVoid:
		return name + " cancelled"
	case attendance.OpRetime:
		return name + " moved to " + w.time(c.At)
	case attendance.OpRekind:
		return name + " changed to " + kindOf(c.Kind) + job
	case attendance.OpShift:
		by := time.Duration(c.BySeconds) * time.Second
		direction := "later"
		if by < 0 {
			direction = "earlier"
		}
		return fmt.Sprintf("punches of the device %s from %s to %s moved %s %s", c.Source, w.time(c.From), w.time(c.Until), by.Abs(), direction)
	default:
		return fmt.Sprintf("%s about %s added", c.Op, c.WorkDate)
	}
}
