package crdb

import (
	"context"

	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
)

// appHandle is an alias, so that the field under which DB embeds store.Handle has an unexported name.
type appHandle = store.Handle

// operator returns the actor as which DB's exported methods make changes. The context supplies only the name for the
// audit log, and no rights.
func operator(ctx context.Context) access.Actor { return access.Operator(board.ActorOf(ctx)) }
