package status

import (
	"context"
	"sync"
	"time"
)

// scannedAge is how long a status reuses a result for which a row of every company is read, because the operator's screens
// ask for a status every few seconds.
const scannedAge = 10 * time.Second

// scanned caches such a result. The zero value is ready for use.
type scanned[T any] struct {
	mu     sync.Mutex // guards the fields below
	value  T
	readAt time.Time
}

func (s *scanned[T]) get(ctx context.Context, now time.Time, maxAge time.Duration, read func(context.Context) (T, error)) (T, error) {
	s.mu.Lock()
	value := s.value
	fresh := now.Sub(s.readAt) < maxAge
	s.mu.Unlock()
	if fresh {
		return value, nil
	}
	value, err := read(ctx)
	if err == nil {
		s.mu.Lock()
		s.value = value
		s.readAt = now
		s.mu.Unlock()
	}
	return value, err
}
