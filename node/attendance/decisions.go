package attendance

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"sort"
)

// A note with one of these sources decides about its work date's time outside the shifts, between its From and Until, and
// follows that work if it moves to another date. A later decision overrides an earlier one.
// They are notes because the OpenAPI document lists every Op.
const (
	ApprovedTime = "approved-time"
	DeclinedTime = "declined-time"
)

// A note with one of these sources is a request for overtime between its From and Until. Unlike the decisions above, it applies to
// whatever work lies in its span, because the work date of that work may not be known yet. Once it is accepted, it is an
// approval like any other. If it is refused, it declines the time that nothing else has decided.
const (
	RequestedOvertime = "requested-overtime"
	RequestedTimeOff  = "requested-time-off" // also chooses time off, where a BankRule leaves the choice
)

// DecidesTime reports whether the correction approves or declines time outside the shifts, or would if it were accepted.
func (c *Correction) DecidesTime() bool {
	return c.isRequest() || (c.Op == OpNote && (c.Source == ApprovedTime || c.Source == DeclinedTime) && c.Until.After(c.From))
}

func (c *Correction) isRequest() bool {
	return c.Op == OpNote && (c.Source == RequestedOvertime || c.Source == RequestedTimeOff) && c.Until.After(c.From)
}

func (c *Correction) decidedSpan() interval { return interval{c.From.Unix(), c.Until.Unix()} }

// decisionDigest identifies a decision or a request among the inputs of its date. Corrections never change, so the id is enough
// for an accepted one.
func (c *Correction) decisionDigest() digest {
	text := c.ID[:]
	if c.Decision != Accepted {
		text = slices.Concat(text, []byte(c.Decision))
	}
	sum := sha256.Sum256(text)
	return digest(sum[:len(digest{})])
}

// openRequests returns the requests for overtime that are undecided or refused, each of them once.
func openRequests(all []Correction) (list []*Correction) {
	for i := range all {
		if c := &all[i]; c.Decision != Accepted && c.isRequest() {
			list = append(list, c)
		}
	}
	slices.SortFunc(list, func(a, b *Correction) int { return bytes.Compare(a.ID[:], b.ID[:]) })
	return slices.CompactFunc(list, func(a, b *Correction) bool { return a.ID == b.ID })
}

// requested returns the spans of the requests that have a decision and can reach a work date.
func (f *folding) requested(date Date, decision Decision) (spans []interval) {
	for _, c := range f.requests {
		if c.Decision == decision && c.isNear(date) {
			spans = append(spans, c.decidedSpan())
		}
	}
	return union(spans)
}

func (c *Correction) isNear(date Date) bool {
	return max(date-c.WorkDate, c.WorkDate-date) <= farthestMove
}

// outsideTime is the time of a session's part that lies outside the shifts, by what managers have decided about it.
type outsideTime struct{ waiting, approved, declined []interval }

// verdicts are the spans of one work date that managers have approved or declined. timeOff is the part of approved for which time
// off was chosen.
type verdicts struct{ approved, declined, timeOff []interval }

// verdictsOf applies decisions from the oldest to the newest. It merges the two halves of the list, because applying one
// decision after the other would take quadratic time, and a day can have any number of them.
func verdictsOf(decisions []*Correction) verdicts {
	if len(decisions) > 1 {
		earlier := verdictsOf(decisions[:len(decisions)/2])
		later := verdictsOf(decisions[len(decisions)/2:])
		return verdicts{
			approved: union(subtract(earlier.approved, later.declined), later.approved),
			declined: union(subtract(earlier.declined, later.approved), later.declined),
			timeOff:  union(subtract(subtract(earlier.timeOff, later.approved), later.declined), later.timeOff),
		}
	}
	span := union([]interval{decisions[0].decidedSpan()})
	switch decisions[0].Source {
	case DeclinedTime:
		return verdicts{declined: span}
	case RequestedTimeOff:
		return verdicts{approved: span, timeOff: span}
	default:
		return verdicts{approved: span}
	}
}

// verdictsByDate files each decision under its own work date, and under the dates of the one session that it names. A span can
// be much wider than the work that it was meant for, so it does not simply apply to every date that it reaches.
func (f *folding) verdictsByDate() map[Date]verdicts {
	if len(f.decisions) == 0 {
		return nil
	}
	worked := slices.DeleteFunc(slices.Clone(f.parts), func(p part) bool { return p.counted.length() == 0 })
	slices.SortFunc(worked, func(a, b part) int { return int(a.counted.start - b.counted.start) })
	decisions := make(map[Date][]*Correction)
	for _, c := range f.decisions {
		decisions[c.WorkDate] = append(decisions[c.WorkDate], c)
		for _, named := range f.partsNamedBy(c, worked) {
			if named.date != c.WorkDate {
				decisions[named.date] = append(decisions[named.date], c)
			}
		}
	}
	all := make(map[Date]verdicts, len(decisions))
	for date, list := range decisions {
		all[date] = verdictsOf(list)
	}
	return all
}

// farthestMove is by how many dates a change of the plan or of the rules can move a session.
const farthestMove = 2

// partsNamedBy returns the parts that a decision reaches if its span names a single session: the span lies within that session,
// or lies around it and touches no other. A request reaches every part in its span. worked must be in the order of time.
func (f *folding) partsNamedBy(c *Correction, worked []part) []part {
	span := c.decidedSpan()
	worked = worked[sort.Search(len(worked), func(i int) bool { return worked[i].counted.end > span.start }):]
	worked = worked[:sort.Search(len(worked), func(i int) bool { return worked[i].counted.start >= span.end })]
	if c.isRequest() {
		return slices.DeleteFunc(slices.Clone(worked), func(p part) bool { return !c.isNear(p.date) })
	}
	if len(worked) == 0 || worked[0].session != worked[len(worked)-1].session {
		return nil
	}
	s := &f.sessions[worked[0].session]
	common := clip(span, s.counted)
	// A longer span could touch sessions that a fold of few dates does not see.
	around := common == s.counted && span.length() <= 2*secondsPerDay
	if (common != span && !around) || !c.isNear(s.date) {
		return nil
	}
	return worked
}

// formerDates returns the dates on which an earlier release may have counted a session that now has another date. Release 0.5
// dated a call-out like any other session, and release 0.6 dated a session as if time away had cancelled that part of the shift.
func (f *folding) formerDates(s *session) []Date {
	p := &f.plans[s.plan]
	at := f.events[s.in].plan
	punched := &f.plans[at]
	switch {
	case s.callOut && f.leadsUpToNextDate(s, at):
		return []Date{punched.date, punched.workDate, f.plans[at+1].date, f.plans[at+1].workDate}
	case s.callOut, s.plan > at && p.shift.start != p.onDuty.start:
		return []Date{punched.date, punched.workDate}
	case s.inShift && !s.attends && p.settings.WorkDate != BySplit:
		return []Date{dateOfSpan(p.settings.WorkDate, interval{s.start, s.end}, p.date, p.loc)}
	default:
		return nil
	}
}

// inheritDecisions gives a part the decisions of its session's former dates, for the time that is still undecided. An earlier
// release has filed the session's approvals there, whatever else they cover.
func (f *folding) inheritDecisions(moved *part, decided map[Date]verdicts) {
	own := moved.outside
	for _, date := range f.formerDates(&f.sessions[moved.session]) {
		inherited := decided[date].divide(moved.counted, nil)
		own.approved = union(own.approved, intersect(own.waiting, inherited.approved))
		own.declined = union(own.declined, intersect(own.waiting, inherited.declined))
		own.waiting = intersect(own.waiting, inherited.waiting)
	}
}

// divide sorts the time of a span that lies outside the shifts by its verdict.
func (v verdicts) divide(span interval, shifts []interval) *outsideTime {
	outside := subtract([]interval{span}, touching(shifts, span))
	approved := touching(v.approved, span)
	declined := touching(v.declined, span)
	return &outsideTime{
		waiting:  subtract(subtract(outside, approved), declined),
		approved: intersect(outside, approved),
		declined: intersect(outside, declined),
	}
}
