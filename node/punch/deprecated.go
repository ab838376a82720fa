package punch

import "time"

// The names of release ce74aa8.

// Deprecated: Use Request.
type Claim = Request

const (
	// Deprecated: Use LateAfter.
	LookBack = LateAfter
	// Deprecated: Use ReviewAfter.
	PlainlyWrong = ReviewAfter
)

// Deprecated: Use ValidCompany, ValidEmployee or ValidSource.
func ValidName(s string) bool { return ValidCompany(s) }

// Deprecated: Use Retryable.
func Wait(code Code, after time.Duration, message string, cause error) *Error {
	return Retryable(code, after, message, cause)
}

// Deprecated: Use Stamped.
func Received(r Request, now time.Time, entryRegion, traceID string) Punch {
	return Stamped(r, now, entryRegion, traceID)
}

// Deprecated: Use Resolve.
func (s *Stored) Settle(p *Punch) (Receipt, error) { return s.Resolve(p) }
