package adminapi

import (
	"errors"

	"github.com/punchclock/punchclock/node/punch"
)

// Errors of ProxyDeps.Move that the console explains to the operator.
var (
	ErrTooManyMoves = errors.New("too many companies are moving; wait for one, or use `punchclock region move-homes`")
	ErrMovePending  = errors.New("the move waits for the database or for the end of a degradation; `punchclock console` goes on with it")
)

var errWrongSecret = errors.New("open the link that `punchclock console` has printed")

// refusalOf adds a code to the errors that the console cannot tell apart by their status.
func refusalOf(err error) Answer {
	a := Answer{Error: err.Error()}
	switch {
	case errors.Is(err, ErrStarting):
		a.Code = "starting"
	case errors.Is(err, errWrongSecret):
		a.Code = "wrong_secret"
	case errors.Is(err, ErrTooManyMoves):
		a.Code = "too_many_moves"
	case errors.Is(err, ErrMovePending):
		a.Code = "move_pending"
	case punch.CodeOf(err) == punch.UnknownCompany:
		a.Code = "unknown_company"
	}
	return a
}
