package attendance

import (
	"cmp"
	"slices"
)

// block is one of the shifts that start on a date. Its lunch is zero if it has none.
type block struct {
	interval
	lunch interval
	post
}

var halves = [2]Part{FirstHalf, SecondHalf}

// layOut turns the local times of a date's shifts into instants. It also finds where the two halves of the date meet,
// which is the lunch or gap nearest to the middle, or else the middle itself.
func (p *plan) layOut(first *Shift) {
	first = first.working()
	p.stated = first
	p.workDate = p.date
	if first == nil {
		return
	}
	var pauses, clockPauses []interval
	for s := first; s != nil; s = s.Next {
		at := func(c Clock) int64 { return p.date.at(s.Start+s.until(c), p.loc) }
		b := p.blockOf(s)
		if n := len(p.blocks); n > 0 {
			b.start = max(b.start, p.blocks[n-1].end)
			gap := interval{p.blocks[n-1].end, b.start}
			pauses = append(pauses, gap)
			clockPauses = append(clockPauses, gap)
		}
		// A lunch keeps its length across a daylight saving change. If the change pushes it out of the shift, it is dropped.
		if s.Lunch != nil {
			start := at(s.Lunch.Start)
			lunch := interval{start, start + 60*int64(s.until(s.Lunch.End)-s.until(s.Lunch.Start))}
			if b.encloses(lunch) {
				b.lunch = lunch
				pauses = append(pauses, lunch)
			}
			if byClock := (interval{start, at(s.Lunch.End)}); b.encloses(byClock) {
				clockPauses = append(clockPauses, byClock)
			}
		}
		p.blocks = append(p.blocks, b)
	}

	p.flexible = first.Flexible
	p.statedTarget = int64(first.TargetMinutes) * 60
	p.roster = interval{p.blocks[0].start, p.blocks[len(p.blocks)-1].end}
	// A shift has no length if it lies entirely in the hour that a daylight saving change skips.
	if p.hasRoster = p.net(p.roster) > 0; p.hasRoster {
		p.workDate = dateOfSpan(p.settings.WorkDate, p.roster, p.date, p.loc)
	}

	p.middle, p.hasLunch = middleOf(p.roster, pauses)
	p.digestedMiddle, p.digestedLunch = middleOf(p.roster, clockPauses)
}

// blockOf turns the local times of one shift into instants, without its lunch.
func (p *plan) blockOf(s *Shift) block {
	return block{
		interval: interval{p.date.at(s.Start, p.loc), p.date.at(s.Start+s.until(s.End), p.loc)},
		post:     post{cmp.Or(s.Site, p.usual.site), cmp.Or(s.Job, p.usual.job)},
	}
}

// planned returns a block as a day lists it.
func (p *plan) planned(b block) Planned {
	return Planned{
		Schedule: p.schedule.Name, ScheduleFrom: p.schedule.EffectiveFrom, Start: p.local(b.start), End: p.local(b.end),
		Site: b.site, Job: b.job,
	}
}

func (b *block) encloses(i interval) bool {
	return b.start < i.start && i.start <= i.end && i.end < b.end
}

// middleOf returns the pause that is nearest to the middle of a span, or else the middle itself.
func middleOf(span interval, pauses []interval) (middle interval, isPause bool) {
	half := span.start + span.length()/2
	if len(pauses) == 0 {
		return interval{half, half}, false
	}
	distance := func(i interval) int64 { return max(i.start+i.end-2*half, 2*half-i.start-i.end) }
	return slices.MinFunc(pauses, func(a, b interval) int { return int(distance(a) - distance(b)) }), true
}

// expected yields the part of each shift for which the employee must come.
func (p *plan) expected(yield func(block) bool) {
	if p.hasShift {
		p.yieldBlocks(p.shift, yield)
	}
}

// blocksOnDuty is like expected, but includes the time away that counts as work.
func (p *plan) blocksOnDuty(yield func(block) bool) { p.yieldBlocks(p.onDuty, yield) }

// blocksOwed is like expected, but includes all time off.
func (p *plan) blocksOwed(yield func(block) bool) { p.yieldBlocks(p.owed, yield) }

func (p *plan) yieldBlocks(span interval, yield func(block) bool) {
	for _, b := range p.blocks {
		b.interval = clip(b.interval, span)
		if b.length() > 0 && !yield(b) {
			return
		}
	}
}

func (p *plan) isOnDuty() bool { return p.onDuty.length() > 0 }

// net returns the planned work within a span.
func (p *plan) net(span interval) (sum int64) {
	for _, b := range p.blocks {
		sum += clip(span, b.interval).length() - clip(span, b.lunch).length()
	}
	return sum
}

// targetOf returns the target for a span of the shift. If the shift has a stated target, that is the span's share of it.
// Otherwise it is the worked time that results from being present for exactly that span, after the required breaks.
func (p *plan) targetOf(span interval) int64 {
	switch {
	case p.net(span) == 0:
		return 0
	case p.statedTarget > 0:
		return p.statedTarget * p.net(span) / p.net(p.roster)
	default:
		return min(p.net(span), lessBreaks(span.length(), p.pay.Breaks))
	}
}

// value divides the target between the two halves of the date, and returns the part of the planned shift that lies within
// the employment. An employment that begins or ends at midnight is meant as whole dates, so it does not cut a night
// shift: the whole shift counts if its start lies within the employment.
func (f *folding) value(p *plan) interval {
	p.employment = p.visiting(f.employmentAt(p.roster))
	owed := clip(p.roster, p.employment)
	if owed != p.roster {
		switch (p.date + 1).at(0, p.loc) {
		case owed.end:
			owed.end = p.roster.end
		case owed.start:
			owed.end = owed.start
		}
	}
	target := p.targetOf(owed)
	first := target * p.net(without(owed, p.middle, SecondHalf)) / max(p.net(owed), 1)
	switch {
	case owed != p.roster:
	case p.hasLunch && !p.flexible: // someone who works the remaining half as planned must meet its target
		first -= first % 60
	default:
		first = target / 2
	}
	p.worth = [2]int64{first, target - first}
	return owed
}

// expect cuts the shift by employment, and by the holiday and leave of its work date, and sets its target.
func (f *folding) expect(p *plan) {
	employed := f.value(p)
	p.away = p.absences
	if p.workDate != p.date {
		p.away = f.absencesOn(p.workDate)
	}
	if h := f.holidayOn(p, p.workDate); h != nil && !p.settings.OpenOnHolidays {
		p.closed = h.Part
	}

	middle := p.middle
	// A break that only the whole shift requires lies between the halves, so that it is part of neither.
	if !p.hasLunch && !p.flexible && p.statedTarget == 0 {
		length := plusBreaks(p.targetOf(p.roster)/2, p.pay.Breaks)
		middle = interval{p.roster.start + length, p.roster.end - length}
	}
	var owed, onDuty, expected, away halfSet
	for i, half := range halves {
		if !p.dated && p.closed.Overlaps(half) {
			p.cancelled[i] = p.worth[i]
			p.worth[i] = 0
			continue
		}
		kind, _ := absenceIn(p.away, half)
		owed[i] = true
		expected[i] = kind == ""
		away[i] = p.settings.TimeOff.IsWork(kind)
		onDuty[i] = expected[i] || away[i]
	}
	p.target = expected.sum(p.worth)
	p.owed = p.spanOf(owed, employed, middle)
	p.onDuty = p.spanOf(onDuty, employed, middle)
	p.awaySpan = p.spanOf(away, employed, middle)
	p.shift = p.spanOf(expected, employed, middle)
	p.hasShift = p.shift.length() > 0
}

// spanOf returns the part of a span that belongs to some halves of the date. It is zero if no work is planned in them.
func (p *plan) spanOf(in halfSet, span, middle interval) interval {
	for i, half := range halves {
		if !in[i] {
			span = without(span, middle, half)
		}
	}
	if in == (halfSet{}) || p.net(span) == 0 {
		return interval{}
	}
	return span
}

// without returns what is left of a span of the shift when a part of the shift is taken off.
func without(span, middle interval, part Part) interval {
	switch part {
	case SomeMinutes, RestOfDay: // these have no fixed place in the shift
	case FirstHalf:
		span.start = max(span.start, middle.end)
	case SecondHalf:
		span.end = min(span.end, middle.start)
	default:
		span.end = span.start
	}
	return span
}

// limitFrom returns the latest time at which a session that starts at start can end without approved overtime. That is normally
// after LongestSessionMinutes, but a long shift extends it to shiftMargin after the shift's end.
func (p *plan) limitFrom(start int64) int64 {
	longest := int64(p.settings.LongestSessionMinutes) * 60
	if p.onDuty.length() >= longSession && !p.stated.Flexible && start >= p.onDuty.start-shiftMargin {
		return max(start+longest, p.onDuty.end+shiftMargin)
	}
	return start + longest
}

// plannedEnd returns when the missing clock-out of a session was due according to the plan.
func (p *plan) plannedEnd(s *session) int64 {
	for b := range p.blocksOnDuty {
		if s.followed && s.start < b.lunch.start && s.next < b.end*1e6 {
			return b.lunch.start
		}
		if s.start < b.end {
			return b.end
		}
	}
	return s.start
}
