package batcher

import "github.com/punchclock/punchclock/node/internal/overload/fair"

// queue is what waits for a home: the punches of people, and those of outboxes. The batcher's lock guards it.
type queue struct {
	people, outboxes fair.Queue[*entry]
	credit           float64 // grows by outboxShare with each contested pop; at 1 an outbox entry goes next
}

// outboxShare is the part of a batch that outboxes get while people wait: the same as at the gate, see package admission.
// Without it an outbox would never empty during a long rush.
const outboxShare = 0.1

func (q *queue) len() int { return q.people.Len() + q.outboxes.Len() }

func (q *queue) bytes() int { return q.people.Size() + q.outboxes.Size() }

func (q *queue) lines(e *entry) *fair.Queue[*entry] {
	if e.outbox {
		return &q.outboxes
	}
	return &q.people
}

func (q *queue) push(e *entry) { q.lines(e).Push(e.item.Company, e, e.item.Size()) }

// pop returns the next entry, nil when there is none. People go first.
func (q *queue) pop() *entry {
	from := &q.people
	switch {
	case q.len() == 0:
		return nil
	case q.people.Len() == 0:
		from = &q.outboxes
	case q.outboxes.Len() > 0:
		if q.credit += outboxShare; q.credit >= 1 {
			q.credit--
			from = &q.outboxes
		}
	}
	return from.Pop()
}

// before estimates how many entries go before a new one.
func (q *queue) before(e *entry) int {
	ahead := q.lines(e).Before(e.item.Company)
	if e.outbox {
		return ahead + min(q.people.Len(), int(float64(ahead)/outboxShare))
	}
	return ahead + min(q.outboxes.Len(), int(float64(ahead)*outboxShare))
}

// makeRoom takes the newest entry of the longest line out of the queue, so that e may enter (push-out of the longest
// queue, McKenney 1990). It returns nil when e itself would be in the longest line. A live punch pushes out outbox punches
// first.
func (q *queue) makeRoom(e *entry) *entry {
	if !e.outbox {
		if out, ok := q.outboxes.PushOut(1); ok {
			return out
		}
	}
	own := q.lines(e)
	out, _ := own.PushOut(own.Of(e.item.Company) + 1)
	return out
}
