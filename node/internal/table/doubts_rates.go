package table

// The doubts about what a row would do to a person's stored wage rates.
const (
	RateBegins  Code = "rate_begins"
	UnusualRate Code = "unusual_rate"
	ClosedRate  Code = "closed_rate"
)
