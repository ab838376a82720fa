package status

import (
	"sync"
	"time"
)

// scannedAge is how long a status reuses a result for which a row of every company is read, because the operator's screens
// ask for a status every few seconds.
const scannedAge = 10 * time.Second

// cached keeps the last successful result of a read. The zero value is ready for use.
type cached[T any] struct {
	mu     sync.Mutex // guards the fields below
	value  T
	readAt time.Time
}

func (s *cached[T]) get(now time.Time, maxAge time.Duration, read func() (T, error)) (T, error) {
	s.mu.Lock()
	value := s.value
	fresh := now.Sub(s.readAt) < maxAge
	s.mu.Unlock()
	if fresh {
		return value, nil
	}
	value, err := read()
	if err == nil {
		s.mu.Lock()
		s.value = value
		s.readAt = now
		s.mu.Unlock()
	}
	return value, err
}
