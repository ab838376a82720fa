package admission

// Verdict is the decision about a request that net/http has not read yet. Only deprecated functions use it.
type Verdict int

// The verdicts.
const (
	Pass     Verdict = iota // net/http reads the request, and the gate is asked later
	Admitted                // net/http reads the request, and the gate has admitted it
	Refused                 // the request has its whole answer
)

// Arrival is how a request has arrived at its handler.
type Arrival struct {
	Left     bool // its caller has closed the connection
	Admitted bool // the gate was asked before the handler; package listener never does that
}
