// Package fair is fair queueing (Nagle, RFC 970): each company has a line, and the lines are served round-robin. A company
// that sends a lot therefore delays only itself. The package has neither bounds nor locks, so its users must provide them.
package fair

// Queue holds values in one line for each company. There are no more lines than values. The zero value is empty.
type Queue[T any] struct {
	byCompany   map[string]*line[T]
	turns       fifo[*line[T]] // of all lines, the next one first
	spare       *line[T]       // the last emptied line, kept for reuse because a quiet queue empties often
	count, size int
}

type line[T any] struct {
	company string
	entries fifo[entry[T]]
	size    int
}

type entry[T any] struct {
	value T
	size  int
}

// Len returns the number of values.
func (q *Queue[T]) Len() int { return q.count }

// Size returns the sum of the values' sizes.
func (q *Queue[T]) Size() int { return q.size }

// Of returns the number of a company's values.
func (q *Queue[T]) Of(company string) int {
	if l := q.byCompany[company]; l != nil {
		return l.entries.len()
	}
	return 0
}

// Before estimates how many values would be popped before a new value of the company. Every line gets one turn for each of
// the company's values, including the new one.
func (q *Queue[T]) Before(company string) int {
	return min(q.count, (q.Of(company)+1)*q.turns.len())
}

// Push adds a value to the end of a company's line. The caller chooses the unit of the size.
func (q *Queue[T]) Push(company string, value T, size int) {
	l := q.byCompany[company]
	if l == nil {
		l = q.spare
		q.spare = nil
		if l == nil {
			l = new(line[T])
		}
		if q.byCompany == nil {
			q.byCompany = make(map[string]*line[T])
		}
		q.byCompany[company] = l
		l.company = company
		q.turns.push(l)
	}
	l.entries.push(entry[T]{value, size})
	l.size += size
	q.size += size
	q.count++
}

// Pop removes the oldest value of the line whose turn it is. It panics if the queue is empty.
func (q *Queue[T]) Pop() T {
	l := q.turns.pop()
	value := q.removed(l, l.entries.pop())
	if l.entries.len() > 0 {
		q.turns.push(l)
	} else {
		delete(q.byCompany, l.company)
		q.spare = l
	}
	return value
}

// PushOut removes the newest value of the line with the greatest size (McKenney 1990), if that line has more than keep
// values. It never empties a line.
func (q *Queue[T]) PushOut(keep int) (value T, ok bool) {
	var largest *line[T]
	for _, l := range q.byCompany {
		if largest == nil || l.size > largest.size {
			largest = l
		}
	}
	if largest == nil || largest.entries.len() <= max(1, keep) {
		return value, false
	}
	return q.removed(largest, largest.entries.popNewest()), true
}

func (q *Queue[T]) removed(l *line[T], e entry[T]) T {
	l.size -= e.size
	q.size -= e.size
	q.count--
	return e.value
}
