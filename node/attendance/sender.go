package attendance

import "time"

// SentLateAfter is how long after its time a punch from a person's own credential may arrive without a mark. An hour
// tolerates a phone that has no signal until its owner is on the way home.
const SentLateAfter = time.Hour

// sentLate reports whether a person may have back-dated the punch. Punches from kiosks and terminals are not suspect,
// because they deliver old punches after every outage, and neither are those from operators, who import history. A time
// that an accepted correction states is not suspect either.
func (e *event) sentLate() bool {
	return e.personal() && e.stored.ReceivedAt.Sub(time.UnixMicro(e.micro)) > SentLateAfter
}

// personal reports whether the punch was sent with an employee's or a manager's own credential, and no correction has
// voided it or stated its time.
func (e *event) personal() bool {
	return e.stored != nil && !e.retimed && e.skip != skipVoid && (e.stored.SenderRole == "employee" || e.stored.SenderRole == "manager")
}

// stamp returns the punch as a day lists it, with its sender.
func (e *event) stamp(loc *time.Location) Stamp {
	s := Stamp{ID: e.id, Kind: e.kind, At: time.UnixMicro(e.micro).In(loc), Source: e.source, Job: e.job, Place: e.place}
	if e.stored != nil {
		s.Sender = Sender{Role: e.stored.SenderRole, Subject: e.stored.SenderSubject, Teams: e.stored.SenderTeams}
	}
	if e.sentLate() {
		s.SentLateAt = e.stored.ReceivedAt.In(loc)
	}
	return s
}
