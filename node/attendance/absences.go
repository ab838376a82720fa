package attendance

// absences divides the target that absences have taken off the shift among their kinds. Each half of the date goes to
// one absence, so no hour is paid twice. Holidays, days off and time outside the employment use up no absence.
func (w *dayWork) absences() {
	p := w.own
	if len(p.absences) == 0 {
		return
	}
	unscheduled := p.schedule == nil || p.conflict
	seconds, length := p.targetOf(p.owed)-p.target, p.owed.length()-p.shift.length()
	for _, half := range []Part{FirstHalf, SecondHalf} {
		kind, contested := p.absenceIn(half)
		covered := p.owed.length() - p.without(p.owed, half).length()
		workday := covered > 0 || unscheduled && p.employed && (p.holiday == nil || !p.holiday.Part.Overlaps(half))
		if kind == "" || !workday {
			continue
		}
		if contested {
			w.mark(MarkAbsenceOverlap)
		}
		share := seconds * covered / max(length, 1)
		seconds, length = seconds-share, length-covered
		w.day.AbsenceTotals = AddAbsences(w.day.AbsenceTotals, []AbsenceTotal{{Kind: kind, Seconds: share, Days: 0.5}})
	}
	for _, a := range w.day.AbsenceTotals {
		w.f.trace.addOn(ruleAbsence, p.date, entry{seconds: a.Seconds, detail: a.Kind})
	}
}

// absenceIn returns the kind of absence in one half of the date, "" for none, and whether another kind claims that half
// too. An absence for the half wins over one for the full day, and then the first kind in byte order.
func (p *plan) absenceIn(half Part) (kind string, contested bool) {
	for _, part := range []Part{half, Full} {
		for _, a := range p.absences {
			switch {
			case a.Part != part:
			case kind == "":
				kind = a.Kind
			case kind != a.Kind:
				return kind, true
			}
		}
	}
	return kind, false
}

// absentAllDay reports whether absences cover both halves of the date.
func (p *plan) absentAllDay() bool {
	first, _ := p.absenceIn(FirstHalf)
	second, _ := p.absenceIn(SecondHalf)
	return first != "" && second != ""
}
