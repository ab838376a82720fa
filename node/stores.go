package node

import (
	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/board"
	"github.com/punchclock/punchclock/node/crdb"
	"github.com/punchclock/punchclock/node/feed"
	"github.com/punchclock/punchclock/node/internal/access/leavers"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/store/optional"
	"github.com/punchclock/punchclock/node/sources"
	"github.com/punchclock/punchclock/node/timesheet"
	"github.com/punchclock/punchclock/node/web"
)

// sessionStore is the database as the token verifier receives it. It adds the listing of all sessions and the uses of
// API keys, which are not methods of crdb.DB.
type sessionStore struct {
	*crdb.DB
	optional.SessionPages
	optional.KeyUses
}

// The parts of a node discover these optional methods of their dependencies with type assertions. If a signature changed
// on one side only, the part would silently use its fallback, so these assignments make the build fail instead. The
// methods that a timesheet.Folder looks for are part of store.Store, which the compiler checks anyway.
var (
	_ optional.Revocations                         = sessionStore{}
	_ optional.SessionDevices                      = (*crdb.DB)(nil)
	_ optional.SessionRevoker                      = (*crdb.DB)(nil)
	_ optional.DayHistoryPages[timesheet.Change]   = (*crdb.DB)(nil)
	_ optional.LatestPunches[board.Look]           = (*crdb.DB)(nil)
	_ optional.FlexitimeAccounts[timesheet.Period] = (*crdb.DB)(nil)
	_ ledger.FlexitimeStore                        = (*crdb.DB)(nil)
	_ optional.SourceReporters[board.Actor]        = (*crdb.DB)(nil)
	_ optional.WebhookPages                        = (*crdb.DB)(nil)
	_ optional.WebhookDisabler[feed.Webhook]       = (*crdb.DB)(nil)
	_ optional.BoundContacts[board.Actor]          = (*sources.Tracker)(nil)
	_ optional.FormerTokens[auth.Identity]         = (*leavers.Guard)(nil)
	_ optional.ManagerTeams[auth.Identity]         = (*leavers.Guard)(nil)
	_ optional.VersionedPages                      = (*web.Pages)(nil)
)
