package attendance

// A shift with a start window follows the arrival. It moves as a whole, with its lunch, so its target stays the same and no
// later step needs to know that it has moved. Only lateness and absence are different: they count from the window's end. The
// lunch stays where it is for someone who has missed the morning, because a moved lunch would be deducted a second time.
//
// The roster of a plan keeps the times as they were planned, because day boundaries and digests must not depend on punches.

// maxStartWindow is in minutes. With a wider window the hours are flexible, which is a setting of its own.
const maxStartWindow = 4 * 60

// statedWindow returns the length in seconds of the start window that the date's shift was planned with.
func (p *plan) statedWindow() int64 {
	if p.stated == nil {
		return 0
	}
	return int64(p.stated.StartWindowMinutes) * 60
}

// latestEnd returns when the planned shifts end for someone who uses the whole start window.
func (p *plan) latestEnd() int64 { return p.roster.end + p.statedWindow() }

// hasWindow reports whether a start window applies. It belongs to the shift's start, so there is none if leave or a holiday has
// taken that start away.
func (p *plan) hasWindow() bool {
	return p.statedWindow() > 0 && p.isOnDuty() && !p.flexible && p.onDuty.start == p.roster.start
}

// openWindow notes when the start window ends, if the employee must come for the shift's start.
func (p *plan) openWindow() {
	if p.hasWindow() && p.hasShift && p.shift.start == p.roster.start {
		p.latestStart = p.shift.start + p.statedWindow()
	}
}

// dueAt returns the instant after which an arrival for a shift is late.
func (p *plan) dueAt(shift interval) int64 {
	if p.latestStart != 0 {
		return p.latestStart
	}
	return shift.start
}

// followArrivals moves each shift that has a start window to the minute of the arrival. It runs before sessions without a
// clock-out are ended, because they end with their shift.
func (f *folding) followArrivals() {
	for i := range f.plans {
		p := &f.plans[i]
		if !p.hasWindow() {
			continue
		}
		if arrival, came := f.arrivalFor(i); came {
			p.follow(arrival)
		}
	}
}

func (p *plan) follow(arrival int64) {
	only := &p.blocks[0]
	start := p.roster.start
	afterWindow := arrival > start+p.statedWindow()
	beganAway := p.latestStart == 0
	if beganAway && (afterWindow || arrival >= p.awaySpan.end) {
		return // The time away was the arrival.
	}

	delay := min(arrival-start, p.statedWindow())
	hoursOff := p.absentSeconds()
	missedMorning := only.lunch.length() > 0 && arrival >= only.lunch.start && (afterWindow || hoursOff > 0)
	if missedMorning {
		unexplained := p.net(interval{start, arrival}) - hoursOff
		delay = min(delay, unexplained, only.lunch.start-start)
	}
	delay = max(delay-delay%60, 0)

	only.interval = only.delayed(delay)
	p.owed = p.owed.delayed(delay)
	p.onDuty = p.onDuty.delayed(delay)
	p.awaySpan = p.awaySpan.delayed(delay)
	if !missedMorning {
		only.lunch = only.lunch.delayed(delay)
	}
	if beganAway {
		return // The employee is still expected when the half day away ends.
	}
	p.shift = p.shift.delayed(delay)
	if missedMorning {
		p.latestStart = p.shift.start
	}
}

// delayed returns a later interval. The zero interval stands for none, and stays as it is.
func (i interval) delayed(seconds int64) interval {
	if i == (interval{}) {
		return i
	}
	return interval{i.start + seconds, i.end + seconds}
}

// arrivalFor returns the rounded start of the first session that reaches into the shift of plan i.
func (f *folding) arrivalFor(i int) (arrival int64, came bool) {
	p := &f.plans[i]
	for _, s := range f.sessionsNear(p.date) {
		reaches := s.end > p.onDuty.start
		if s.out < 0 {
			reaches = s.plan == i && !s.callOut && (!s.followed || s.next > p.onDuty.start*1e6)
		}
		if reaches && s.start < p.onDuty.end+p.statedWindow() {
			return p.roundPunch(s.start), true
		}
	}
	return 0, false
}
