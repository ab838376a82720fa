package punch

import "time"

// Claim is the earlier name of Request.
//
// Deprecated: Use Request.
type Claim = Request

const (
	// LookBack is the earlier name of LateAfter.
	//
	// Deprecated: Use LateAfter.
	LookBack = LateAfter
	// PlainlyWrong is the earlier name of ReviewAfter.
	//
	// Deprecated: Use ReviewAfter.
	PlainlyWrong = ReviewAfter
)

// ValidName is the earlier name of ValidCompany.
//
// Deprecated: Use ValidCompany, ValidEmployee or ValidSource.
func ValidName(s string) bool { return ValidCompany(s) }

// Wait is the earlier name of Retryable.
//
// Deprecated: Use Retryable.
func Wait(code Code, after time.Duration, message string, cause error) *Error {
	return Retryable(code, after, message, cause)
}

// Received is the earlier name of Stamped.
//
// Deprecated: Use Stamped.
func Received(r Request, now time.Time, entryRegion, traceID string) Punch {
	return Stamped(r, now, entryRegion, traceID)
}

// Settle is the earlier name of Resolve.
//
// Deprecated: Use Resolve.
func (s *Stored) Settle(p *Punch) (Receipt, error) { return s.Resolve(p) }
