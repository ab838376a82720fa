// Package visit describes what a returning employee's phone requests in the morning, for load generators. It sends
// nothing. A browser test in node/web/e2e fails when the page does otherwise.
//
// A visit is GET Read and then POST Press, both with the employee's token. The press is sent whatever becomes of the
// read, and a refused read is not repeated.
//
// A generator needs no state from earlier visits. The page lists the parts that it has kept as name:version, and Read
// lists the same names without versions. The node reads and compares the same rows, and takes those parts as unchanged.
package visit

import (
	"strings"
	"time"
)

const (
	// Press takes {"id", "employee", "kind"}.
	Press = "/v1/punches"
	// WorkerCheck is not the page's request: the browser checks the service worker some seconds after a page has opened.
	// It is a GET without a token and with If-None-Match, which gets 304 from memory. All phones have the same ETag.
	// WorkerCheckShare says how many visits include it.
	WorkerCheck = "/sw.js"
)

// renewEvery is the number of working days in the two weeks after which a phone gets further shifts.
const renewEvery = 10

// Read returns the path and query for the nth employee of a population, who last came the day before. now is in the
// employee's zone. Yesterday and today have changed since, and every tenth employee, from n = 9, is due a new plan.
func Read(n int, now time.Time) string {
	var have []string
	for back := 7; back > 1; back-- {
		have = append(have, now.AddDate(0, 0, -back).Format(time.DateOnly))
	}
	have = append(have, "regions", "older_punches")
	if n%renewEvery != renewEvery-1 {
		have = append(have, "plan")
	}
	return "/v1/me/visit?have=" + strings.Join(have, ",")
}
