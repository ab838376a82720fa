package dbconn

import (
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"regexp"
	"strings"
	"time"

	"github.com/cockroachdb/cockroach-go/v2/crdb"
	"github.com/jackc/pgx/v5/pgconn"
)

// Cause is the reason why an attempt failed, as far as it decides the next step. It is the metric label of retries.
type Cause string

// The causes.
const (
	CauseNone        Cause = ""
	CauseConflict    Cause = "conflict"    // 40001, 40P01: not committed; run it again
	CauseAmbiguous   Cause = "ambiguous"   // 40003: may be committed; run it again to find out
	CauseConnection  Cause = "connection"  // lost or refused: may be committed; use another gateway
	CauseTimeout     Cause = "timeout"     // no answer in time: may be committed; use another gateway
	CauseDraining    Cause = "draining"    // 57P01 to 57P03: the server stops or starts; use another gateway
	CauseWrongHost   Cause = "wrong_host"  // 25006: the server is no primary; nothing was written; use the primary
	CauseUnconfirmed Cause = "unconfirmed" // committed on the primary only; run it again to wait for the standby
	CauseUnavailable Cause = "unavailable" // ranges or resources are unavailable; wait
	CauseLicence     Cause = "licence"     // CockroachDB throttles because it has no licence
	CauseStale       Cause = "stale"       // XX000: a cached plan is older than a change of regions
	CauseData        Cause = "data"        // a value that no database can store: the caller's fault
	CauseConstraint  Cause = "constraint"  // a rule of this schema or a cast refuses a row: maybe not the caller's fault
	CauseNoRegion    Cause = "no_region"   // the region is unknown, or is being added or removed
	CauseRefused     Cause = "refused"     // any other refusal of the server
	CauseUnknown     Cause = "unknown"     // neither an answer nor a network error: run it again; the gateway is not blamed
	CauseUnresolved  Cause = "unresolved"  // no error, but the outcome of some rows is unknown
)

// IsAnswer reports whether the database rejected the statement itself, so that a retry would change nothing.
func (c Cause) IsAnswer() bool {
	return c == CauseData || c == CauseConstraint || c == CauseRefused || c == CauseNoRegion
}

// Classify derives the cause from the SQLSTATE and the type of an error. Only a missing region is recognised by the
// error's text, because it has no SQLSTATE of its own. After an error of an unknown kind, the statement may have been
// committed.
func Classify(err error) Cause {
	if err == nil {
		return CauseNone
	}
	if errors.Is(err, ErrUnconfirmed) {
		return CauseUnconfirmed
	}
	if errors.Is(err, ErrNotPrimary) {
		return CauseWrongHost
	}
	if _, ok := errors.AsType[*crdb.AmbiguousCommitError](err); ok {
		return CauseAmbiguous // whatever SQLSTATE it wraps, because the commit had begun
	}
	if pg, ok := errors.AsType[*pgconn.PgError](err); ok {
		if refusesRegion(pg) {
			return CauseNoRegion
		}
		return classifyState(pg.Code)
	}
	broken, network := errors.AsType[net.Error](err)
	_, unconnected := errors.AsType[*pgconn.ConnectError](err)
	switch {
	case errors.Is(err, context.DeadlineExceeded), pgconn.Timeout(err), network && broken.Timeout():
		return CauseTimeout
	case errors.Is(err, context.Canceled): // the caller left
		return CauseUnknown
	case network, unconnected,
		errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errors.Is(err, pgconn.ErrConnClosed):
		return CauseConnection
	default:
		return CauseUnknown
	}
}

// unknownRegion is the wording of both engines. The name of the type may include its schema.
var unknownRegion = regexp.MustCompile(`invalid input value for enum (\S+\.)?crdb_internal_region\b`)

// refusesRegion reports whether the database refused the label of a region, which means that the route is stale. Any
// failed cast or invalid argument has the same SQLSTATEs. Reporting those as a changed home would hide their cause, and
// send the caller to look for a home that has not moved.
func refusesRegion(pg *pgconn.PgError) bool {
	switch pg.Code {
	case "22P02":
		// PostgreSQL translates its messages if lc_messages says so, but not the names of its routines or of types.
		if pg.Routine == "enum_in" {
			return strings.Contains(pg.Message, "crdb_internal_region")
		}
		return unknownRegion.MatchString(pg.Message)
	case "22023":
		// CockroachDB is adding or removing the region.
		return strings.Contains(pg.Message, "is not yet public")
	default:
		return false
	}
}

func classifyState(code string) Cause {
	switch code {
	case "40001", "40P01":
		return CauseConflict
	case "40003":
		return CauseAmbiguous
	case "25006":
		return CauseWrongHost
	case "25P03": // the node was silent for so long that the server rolled its transaction back
		return CauseUnknown
	case "57014": // statement_timeout, or a cancel request that overtook the answer
		return CauseTimeout
	case "57P01", "57P02", "57P03":
		return CauseDraining
	case "58C00", "58C01":
		return CauseUnavailable
	case "XXC02":
		return CauseLicence
	case "XX000":
		return CauseStale
	// Only these codes may make a refusal final, because each of them means that the value cannot be stored at all. A
	// punch that fails with any other code is retried, because a final refusal makes a device give up a punch that may be
	// good.
	case "22001", // too long
		"22003", // a number out of range
		"22007", // not a date or time
		"22008", // a date or time out of range
		"22021", // not in the encoding
		"22P05": // a character that the encoding does not have
		return CauseData
	}
	switch {
	case strings.HasPrefix(code, "08"):
		return CauseConnection
	case strings.HasPrefix(code, "53"):
		return CauseUnavailable
	case strings.HasPrefix(code, "22"), strings.HasPrefix(code, "23"):
		return CauseConstraint
	default:
		return CauseRefused
	}
}

// Backoff returns the wait before attempt n, counted from 1. The wait doubles with each attempt, up to a ceiling. The
// ceiling is low for a conflict, which is over as soon as the other statement ends. Other failures need more time, for
// example for CockroachDB to transfer leases. Half of each wait is random jitter, so that batchers do not retry in step.
func Backoff(reason Cause, n int) time.Duration {
	ceiling := 500 * time.Millisecond
	if reason == CauseConflict {
		ceiling = 50 * time.Millisecond
	}
	wait := min(5*time.Millisecond<<min(n, 10), ceiling)
	return wait/2 + rand.N(wait/2)
}
