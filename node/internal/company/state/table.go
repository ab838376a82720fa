// Package state says what may happen to a company while it is moving, restored, suspended or closed. It reads nothing
// itself: callers collect a company's states from the database or the directory, and ask the table.
package state

import (
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// Action is something that a state can forbid.
type Action string

// The actions. Their texts are the headings of the manual's table.
const (
	Punch Action = "take punches"
	// Read also covers what a company needs in order to wind up, although it writes.
	Read Action = "read, export hours and manage access"
	Edit Action = "edit people, plans, hours and rules"
	// Fold stores the days that a punch, an edit or a request needs, and seals closed periods.
	Fold Action = "calculate days, close pay runs and export all data"
	// AddDays gives everyone a row for each new date, unasked.
	AddDays           Action = "add a day for everyone at midnight"
	Complete          Action = "call an answer complete"
	Mail              Action = "send e-mail, push messages and notices"
	OwnWebhooks       Action = "send to its own webhooks"
	OperatorsWebhooks Action = "send to an operator's webhooks"
	// OldGrants is also allowed as soon as one owner or an operator has confirmed the review (see Reviews.Unreviewed).
	OldGrants Action = "answer API keys and inspectors' links from before a restore"
	// Delete covers retention and the erasure of people or of the company.
	Delete Action = "delete"
)

// Actions lists all actions.
var Actions = []Action{Punch, Read, Edit, Fold, AddDays, Complete, Mail, OwnWebhooks, OperatorsWebhooks, OldGrants, Delete}

// Name is the name of a state, as the API and the commands show it.
type Name string

// The states.
const (
	Moving Name = "moving"
	// Recovering is the state of all companies from a restore until `company complete`.
	Recovering Name = "recovering"
	// Restored lasts until every present owner has confirmed the review of access.
	Restored Name = "restored"
	// Released replaces Restored when an operator lets the company's webhooks, keys and links go on without that review.
	Released  Name = "released"
	Suspended Name = "suspended"
	Closed    Name = "closed"
	// Erased begins with the first step of the erasure.
	Erased Name = "erased"
)

// Row is one state of the table.
type Row struct {
	Name    Name
	Forbids []Action
	// Refusal is what the caller of a forbidden action gets.
	Refusal punch.Error
}

// movingRetryAfter suits a small company, whose move takes seconds.
const movingRetryAfter = 10 * time.Second

// Table says what each state forbids. A company can be in several states, and may do whatever none of them forbids. The first
// row that forbids an action gives the refusal, so the states that last longest come first.
var Table = []Row{
	{
		// The refusal is not final, because a device sets its punches aside after a final one.
		Erased, Actions,
		punch.Error{Code: punch.Suspended, Message: "the company was closed, and its data has been erased"},
	},
	{
		Closed, []Action{Punch, Edit, AddDays, Mail, OwnWebhooks, OperatorsWebhooks},
		punch.Error{Code: punch.Suspended, RetryAfter: time.Minute, Message: "the company is closed, and only an operator can reopen it"},
	},
	{
		Suspended, []Action{Punch, AddDays, Mail},
		punch.Error{Code: punch.Suspended, Message: "an operator has suspended the company"},
	},
	{
		// A webhook may have been removed, or a retention lifted, after the backup.
		Recovering, []Action{OwnWebhooks, OperatorsWebhooks, OldGrants, Delete},
		punch.Error{Code: punch.Unavailable, Message: "the database was restored, so webhooks and deleting wait for `punchclock company complete`"},
	},
	{Restored, []Action{OwnWebhooks, OldGrants, Delete}, awaitsReview},
	{Released, []Action{Delete}, awaitsReview},
	{
		// A row that was written in the new home while the old one still has its key would stop the move. The company's lock
		// and the fence enforce this row in SQL, because only they are exact at the moment of the flip.
		Moving, []Action{Edit, Fold, AddDays, Complete, Mail, OwnWebhooks, OperatorsWebhooks, Delete},
		punch.Error{
			Code: punch.Unavailable, RetryAfter: movingRetryAfter,
			Message: "the company is moving to another region; try again when it has arrived",
		},
	},
}

var awaitsReview = punch.Error{
	Code: punch.Conflict,
	Message: "the company was restored from a backup, and not all of its owners have reviewed it; " +
		"see `punchclock company reviews` and `punchclock company release`",
}

// Set holds the states that a company is in. The zero value is an ordinary company, which may do everything.
type Set []Name

// With returns the set with a further state, if the company is in it.
func (s Set) With(name Name, in bool) Set {
	if in {
		return append(slices.Clip(s), name)
	}
	return s
}

// Has reports whether the company is in a state.
func (s Set) Has(name Name) bool { return slices.Contains(s, name) }

// May reports whether none of the states forbids an action.
func (s Set) May(action Action) bool { return s.forbidding(action) == nil }

// Check returns a *punch.Error if one of the states forbids an action.
func (s Set) Check(action Action) error {
	row := s.forbidding(action)
	if row == nil {
		return nil
	}
	refusal := row.Refusal
	return &refusal
}

func (s Set) forbidding(action Action) *Row {
	if len(s) == 0 {
		return nil
	}
	for i := range Table {
		if row := &Table[i]; s.Has(row.Name) && slices.Contains(row.Forbids, action) {
			return row
		}
	}
	return nil
}

// OfHome returns the states that a node's directory knows, which are those of the suspension. They cost no statement, and
// may be a minute old.
func OfHome(home region.Home, now time.Time) Set {
	switch {
	case !home.SuspendedAt(now):
		return nil
	case home.Erased:
		return Set{Erased}
	case home.Closed:
		return Set{Closed}
	}
	return Set{Suspended}
}
