package admission

import "time"

// Repeats recognised punches that came again before their Retry-After.
//
// Deprecated: It recognises nothing. An early retry asks the gate like any other request.
type Repeats struct{}

// Active returns false.
func (*Repeats) Active() bool { return false }

// Refused does nothing.
func (*Repeats) Refused(string, []byte, time.Duration) {}

// Hold returns 0: the punch may ask the gate.
func (*Repeats) Hold(string, []byte) (retryAfter time.Duration) { return 0 }

// WasteConnection counted a connection that its caller closed after a refusal.
//
// Deprecated: It has no effect.
func (*Gate) WasteConnection(time.Duration) {}
