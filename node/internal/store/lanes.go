package store

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/overload/fairshare"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
)

// Punches are written by Writer, and migrations and the checks of single servers use connections of their own. Every other
// statement runs through one of six helpers. Choose it by what the statement does:
//
//	withCompanyLock  changes one company's rows, while its other changes and its folds wait
//	transaction      changes anything else, such as a GLOBAL table or the rows of many companies
//	readCompany      reads one company in one snapshot, and checks its home (readCurrent first looks the home up)
//	                 InSnapshot gives many such reads the same snapshot
//	readHere         reads one company without a transaction, for the feed and for exports
//	poll             searches many companies for work without waiting for any of them, and may miss the last seconds
//	query            reads anything else
//
// Each of them retries, so the function that it gets must be idempotent and must use the context that it is given. A
// *punch.Error from that function is a refusal, and is returned unchanged. A failure of the database is returned with the
// name of the operation.
//
// The helpers that take a lane must also be told who waits for the result. That decides which connections they may use.

// lane is a pool of connections together with the slots that share it fairly.
type lane struct {
	kind laneKind
	home string     // the region whose rows the work needs, if there is just one
	step signInStep // only in a signInLane
}

type laneKind uint8

const (
	forControl laneKind = iota
	forStart
	forReads
	forBackground
	forSignIn
)

var (
	// controlLane is for changes and lookups that somebody waits for. At a home it gets at most half of its connections, so
	// that lookups for the punches of other homes can go on while that home's database is unavailable.
	controlLane = lane{kind: forControl}
	// startLane is for the queries without which a node cannot start. They are repeated until the database responds.
	startLane = lane{kind: forStart}
	// backgroundLane is for bulk work, and for work that nobody waits for. It gives way to punches.
	backgroundLane = lane{kind: forBackground}
)

// readLane is for reads at one home, which has slots of its own so that it holds no connection of the others while it is down.
func readLane(home string) lane { return lane{kind: forReads, home: home} }

// signInLane is for the transactions that somebody without a token can cause.
func signInLane(step signInStep) lane { return lane{kind: forSignIn, step: step} }

// at returns the lane for work at one home.
func (l lane) at(home string) lane {
	l.home = home
	return l
}

func (l lane) pool(g *gateway) *pool {
	switch l.kind {
	case forReads:
		return g.Reads
	case forBackground:
		return g.BackgroundPool()
	case forSignIn:
		return g.SignInPool()
	default:
		return g.Control
	}
}

// inLane runs do when it has the lane's slots. shares limits one company's use of the lanes that all homes have in common.
func (db *DB) inLane(ctx context.Context, l lane, shares *fairshare.Slots, do func() error) error {
	switch {
	case l.kind == forReads:
		return db.inReadSlot(ctx, l.home, do)
	case l.kind == forSignIn:
		waiting, cancel := db.cfg.Tempo.WithTimeout(fairshare.For(ctx, string(l.step)), signInWait)
		defer cancel()
		return inSlot(waiting, db.signIns, do)
	case l.kind == forControl && l.home != "":
		slots := slotsOf(&db.changeSlots, l.home, controlConnections, changesPerCompany)
		return inSlot(ctx, slots, func() error { return inShare(ctx, shares, do) })
	default:
		return inShare(ctx, shares, do)
	}
}

// withOperation adds the name of the operation to a failure of the database, because "timeout" alone does not say which of
// hundreds of statements has failed. Other errors come from our own code, and already say what they are about.
func withOperation(err error) error {
	if err == nil {
		return nil
	}
	_, refused := errors.AsType[*punch.Error](err)
	_, unscannable := errors.AsType[pgx.ScanArgError](err)
	if refused || (dbconn.Classify(err) == dbconn.CauseUnknown && !unscannable) {
		return err
	}
	return fmt.Errorf("database operation %s: %w", operation(), err)
}

// operation returns the name of the nearest exported method of this package on the stack, or else of its outermost function.
// Taking the name from the stack costs nothing while statements succeed, and no method can forget to give it.
func operation() (name string) {
	callers := make([]uintptr, 48)
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)])
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if _, function, ours := strings.Cut(frame.Function, "/node/internal/store."); ours {
			function, _, _ = strings.Cut(function, ".func")
			name = function[strings.LastIndex(function, ".")+1:]
		}
		if first, _ := utf8.DecodeRuneInString(name); unicode.IsUpper(first) {
			break
		}
	}
	return strings.TrimSuffix(name, "-fm") // the compiler's suffix for a method value
}
