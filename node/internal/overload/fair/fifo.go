package fair

// fifo is a first-in-first-out queue that reuses its memory.
type fifo[T any] struct {
	list []T
	head int
}

func (q *fifo[T]) len() int { return len(q.list) - q.head }

func (q *fifo[T]) push(v T) { q.list = append(q.list, v) }

// pop returns the oldest value. There must be one.
func (q *fifo[T]) pop() T {
	var none T
	v := q.list[q.head]
	q.list[q.head] = none // for the garbage collector
	q.head++
	switch {
	case q.head == len(q.list):
		q.list = q.list[:0]
		q.head = 0
	case q.head >= 1024 && q.head*2 >= len(q.list):
		// At least half of the slice has been consumed, so move the rest to the front. This costs less than one move per
		// value on average, and keeps the memory within twice what is needed.
		n := copy(q.list, q.list[q.head:])
		clear(q.list[n:])
		q.list = q.list[:n]
		q.head = 0
	}
	return v
}

// popNewest returns the newest value. There must be one.
func (q *fifo[T]) popNewest() T {
	var none T
	last := len(q.list) - 1
	v := q.list[last]
	q.list[last] = none
	q.list = q.list[:last]
	return v
}
