package workload

import (
	"context"
	"sync/atomic"
)

// lastFailure is the latest request of a journey that has failed, with its response. It travels in the journey's context.
type lastFailure struct{ atomic.Pointer[string] }

type lastFailureKey struct{}

func watchFailures(ctx context.Context) (context.Context, *lastFailure) {
	last := new(lastFailure)
	return context.WithValue(ctx, lastFailureKey{}, last), last
}

func noteResponse(ctx context.Context, r request, got response) {
	last, watched := ctx.Value(lastFailureKey{}).(*lastFailure)
	switch {
	case !watched:
	case got.ok():
		last.Store(nil)
	case ctx.Err() == nil || last.Load() == nil: // an attempt that the deadline cuts short says less than the one before it
		last.Store(new(r.line + " got " + got.String()))
	}
}

func (f *lastFailure) String() string {
	if text := f.Load(); text != nil {
		return *text
	}
	return "its last request succeeded"
}
