package fairshare

import (
	"context"
	"errors"
	"strings"
)

// LockedError says that a transaction was rolled back because it waited too long for a company's lock.
type LockedError struct {
	// Companies are those of the transaction that others had locked. The list is empty if their locks were released just
	// after the wait.
	Companies []string
}

func (e *LockedError) Error() string {
	return "another database session holds the lock of these companies: " + strings.Join(e.Companies, ", ")
}

// IsLocked reports whether err is a LockedError.
func IsLocked(err error) bool {
	_, locked := errors.AsType[*LockedError](err)
	return locked
}

type impatientKey struct{}

// Impatient returns a context whose transactions fail with a LockedError if a company stays locked, instead of trying
// again. It is for a goroutine that serves many companies in turn, all of which would otherwise wait for one of them.
func Impatient(ctx context.Context) context.Context {
	return context.WithValue(ctx, impatientKey{}, true)
}

// IsImpatient reports whether the context comes from Impatient.
func IsImpatient(ctx context.Context) bool { return ctx.Value(impatientKey{}) != nil }
