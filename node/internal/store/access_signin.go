package store

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/store/dbconn"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// signInStep is a kind of transaction that somebody without a token can cause. Each kind may use half of the slots for
// sign-ins, so that a flood of one kind leaves room for the others.
type signInStep string

const (
	askingForMail     signInStep = "asking for mail"
	enteringMailCode  signInStep = "entering a mailed code"
	showingCredential signInStep = "showing a passkey or a recovery code"
	makingChallenge   signInStep = "making a stored challenge"
	redeemingCode     signInStep = "redeeming a one-time code"
)

// signInRoom returns how many transactions of sign-ins a node runs at once. On CockroachDB each of them keeps its
// connection for most of a second, so they have a pool of their own, in which one step can serve about 500 people a
// minute. On PostgreSQL they take milliseconds, and share the control pool without being able to fill it.
func (db *DB) signInRoom() int {
	if db.Engine == CockroachDB {
		return 16
	}
	return 6
}

// signInWait limits the wait for a slot. It leaves a request enough of its ten seconds for a commit to a GLOBAL table. A
// request that got its slot later would commit and still fail.
const signInWait = 5 * time.Second

// decideSession loads the facts about a sign-in, and returns them with the session that they allow.
type decideSession func(context.Context, *companyView) (*signin.Facts, signin.Session, error)

// offer stores the ticket of a sign-in. If arrival has a token, it redeems the ticket in the same transaction.
//
// A revocation must either end the new code or prevent it. On CockroachDB the serializable transactions ensure that, so a
// sign-in does not take the company's lock, which would hold up its folds and changes during the trips to a GLOBAL table.
// PostgreSQL needs the lock, and holds it for milliseconds.
func (db *DB) offer(
	ctx context.Context, step signInStep, company, code string, arrival signin.Arrival, decide decideSession,
) (o signin.Ticket, err error) {
	findHome := db.lockAccess
	if db.Engine == CockroachDB {
		findHome = db.auditHome
	}
	err = db.transaction(ctx, signInLane(step), func(ctx context.Context, tx pgx.Tx) error {
		home, err := findHome(ctx, tx, company)
		if err != nil {
			return err
		}
		v := homeView(tx, region.Name(home), company)
		facts, session, err := decide(ctx, v)
		if err != nil {
			return err
		}
		if o, err = db.issueTicket(ctx, access.Actor{}, v, facts, session, code); err != nil || arrival.Token == "" {
			return err
		}
		digest, _ := enrol.CodeDigest(code)
		_, err = db.beginSession(ctx, tx, digest, arrival)
		return err
	})
	return o, orTokenInUse(err)
}

// orTokenInUse turns a unique violation into the caller's fault, because it means that the token belongs to another session.
// It returns other errors unchanged.
func orTokenInUse(err error) error {
	pg, refused := errors.AsType[*pgconn.PgError](err)
	if refused && pg.Code == "23505" && dbconn.Classify(err) == dbconn.CauseConstraint {
		return punch.InvalidField("token", "is the token of another session; make a new one")
	}
	return err
}
