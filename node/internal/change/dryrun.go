package change

import "context"

type observerKey struct{}

// WithObserver returns a context in which the store passes the plan of each dry run to observe. An import reaches the store
// through released interfaces that return only outcomes, so its preview gets the plans in this way.
func WithObserver(ctx context.Context, observe func(*Plan)) context.Context {
	return context.WithValue(ctx, observerKey{}, observe)
}

// Observe passes the plan of a dry run to the context's observer, if it has one.
func Observe(ctx context.Context, p *Plan) {
	if observe, ok := ctx.Value(observerKey{}).(func(*Plan)); ok {
		observe(p)
	}
}
