// Package signup is the API with which the server of a sign-up page creates a company and gets its owner's link. It runs in
// the operator's own process and never in a node, and it does not decide who may sign up.
//
// A sign-up takes several transactions, each of which is safe to repeat. The company's id is a digest of the request's
// idempotency key, so a retry finds its own company without any stored state, and no request can name another company.
package signup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"time"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/install/firstrun"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// linkLifetime lets an owner who gets the link by e-mail open it on the next day.
	linkLifetime = 24 * time.Hour
	// retryWindow outlasts a failover of the database, but makes a key that turns up later in a log worthless.
	retryWindow = time.Hour
	// maxLinks stops a caller that retries in a loop from filling the table of sessions.
	maxLinks = 10
)

type request struct {
	Name       string `json:"name"`
	HomeRegion string `json:"home_region"`
	TimeZone   string `json:"time_zone"`
	OwnerName  string `json:"owner_name"`
}

type response struct {
	Company       string    `json:"company"`
	Owner         string    `json:"owner"`
	Link          string    `json:"link"`
	LinkExpiresAt time.Time `json:"link_expires_at"`
}

// companyID keeps 96 bits of the key's digest, which is too many to search for a key that yields a given id.
func companyID(key string) string {
	digest := sha256.Sum256([]byte("punchclock-sign-up-1\n" + key))
	return "c" + hex.EncodeToString(digest[:12])
}

func (s *service) signUp(ctx context.Context, key string, req request) (response, error) {
	// The names are checked first, so that a refused request leaves no company without an owner.
	const maxName = 200
	if err := usertext.CheckName("name", req.Name, maxName); err != nil {
		return response{}, err
	}
	if err := usertext.CheckName("owner_name", req.OwnerName, maxName); err != nil {
		return response{}, err
	}
	person := roster.Employee{ID: "owner", Name: req.OwnerName}
	if err := person.Validate(); err != nil {
		return response{}, punch.InvalidField("owner_name", "is refused: %s", punch.AsError(err).Message)
	}
	wanted := store.Company{ID: companyID(key), Name: req.Name, HomeRegion: req.HomeRegion, TimeZone: req.TimeZone}
	err := firstrun.CreateCompany(ctx, s.DB, s.By, wanted)
	if punch.CodeOf(err) == punch.Conflict {
		// The store's error is replaced, because the page may show it to someone who should not see the other values.
		return response{}, punch.Errorf(punch.Conflict, "this Idempotency-Key was used with other values; make a new key for each sign-up")
	}
	if err != nil {
		return response{}, err
	}
	company, err := s.DB.Company(ctx, wanted.ID)
	if err != nil {
		return response{}, err
	}
	if err := s.checkUnclaimed(ctx, &company); err != nil {
		return response{}, err
	}

	owner, err := firstrun.MakeOwner(ctx, s.DB, s.By, &company, firstrun.Owner{Name: req.OwnerName})
	if err != nil {
		return response{}, err
	}
	expires := s.Clock().Add(linkLifetime).UTC().Truncate(time.Second)
	code, err := firstrun.Invite(ctx, s.DB, s.By, company.ID, owner, linkLifetime)
	if err != nil {
		return response{}, err
	}
	return response{Company: company.ID, Owner: owner, Link: s.cfg.Origin + "/board#code=" + code, LinkExpiresAt: expires}, nil
}

// checkUnclaimed refuses a repeated request that a lost response cannot explain, so that the key does not become a second
// way into a company that is in use.
func (s *service) checkUnclaimed(ctx context.Context, company *store.Company) error {
	refuse := func(reason string) error {
		return punch.Errorf(punch.Conflict, "the company %s %s; for another link, run `punchclock enrol owner`", company.ID, reason)
	}
	if s.Clock().Sub(company.CreatedAt) > retryWindow {
		return refuse("was created more than an hour ago")
	}
	sessions, err := s.DB.Sessions(ctx, company.ID)
	if err != nil {
		return err
	}
	for i := range sessions {
		if sessions[i].Token != "" {
			return refuse("is in use")
		}
	}
	if len(sessions) >= maxLinks {
		return refuse("has too many unused links")
	}
	profile, _, err := s.DB.Profile(ctx, company.HomeRegion, company.ID, board.Look{Fresh: true})
	if err != nil {
		return err
	}
	if profile.SetupDone {
		return refuse("is set up")
	}
	return nil
}
