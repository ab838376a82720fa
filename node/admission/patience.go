package admission

import "time"

const (
	// patientExpiry replaces expiry for patient reads. Companies take turns, so the reads of a large company wait until a
	// slowdown is over, and a garbage collection on a busy core can last a second.
	patientExpiry = 8
	// patientAgain is how long after a refusal reads become patient again. It is much longer than overloadedFor, because a
	// node just above its capacity would otherwise pile up reads every few seconds.
	patientAgain = 15 * time.Second
	// manyReads is the share of reads among the admitted items above which punches are patient. When punches alone overload
	// the node, the weights give reads less than a tenth of the turns, which ends that patience.
	manyReads = 0.2
	// mostPatient is the number of waiting requests at which patience ends, so that a flood of reads cannot take the places
	// and the connections that punches need.
	mostPatient = maxWaiting / 10
)

// reads reports whether a person waits for the requests of the class, although they are not punches.
func (c Class) reads() bool { return c == Read || c == Board }

// patient reports whether a request is queued whatever its estimated wait. The estimate assumes that the node keeps its
// recent speed, which is wrong during a short slowdown such as a garbage collection.
//
// Reads pile up first, because they get few turns beside punches. They are patient unless the node has refused something
// lately. When the slowdown ends, they are answered together, and the punches of their phones follow in a burst. Live
// punches are patient as long as many reads have entered lately: waiting punches overtake further reads, so the time that
// the node has been spending on reads is about to become theirs. The cost is that the first requests of a real overload
// wait for their expiry before they are refused.
func (g *Gate) patient(now time.Time, class Class) bool {
	switch {
	case class == Interactive:
		return g.queues[class].Len() < mostPatient && g.recent.reads > manyReads*g.recent.admitted
	case class.reads():
		return g.waiting < mostPatient && now.Sub(g.refused) > patientAgain
	default:
		return false
	}
}

// longestWait returns the wait after which a queued request is refused.
func (g *Gate) longestWait(now time.Time, class Class) time.Duration {
	if class.reads() && g.patient(now, class) {
		return patientExpiry * g.cfg.MaxWait
	}
	return expiry * g.cfg.MaxWait
}
