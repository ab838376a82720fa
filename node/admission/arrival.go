package admission

// Arrival is how a request has arrived at its handler.
type Arrival struct {
	Left     bool // its caller has closed the connection
	Admitted bool // the gate was asked before the handler; package listener never does that
}
