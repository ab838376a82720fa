package store_test

import (
	"net/http"
	"time"

	"github.com/punchclock/punchclock/node/internal/api"
	"github.com/punchclock/punchclock/node/internal/plumbing/tempo"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit/standin"
)

// The tests inside package store cannot import the API, which imports the store.
func init() { store.NewAPI = newAPI } //nolint:gochecknoinits // TestMain belongs to those tests

func newAPI(parts store.APIParts) (handler http.Handler, stop func(), err error) {
	deps := standin.Deps()
	deps.Store = parts.DB
	deps.Imports = parts.DB
	deps.Reader = parts.Reads
	deps.Homes = standin.Homes(parts.Reads)
	deps.Feed = parts.Feed
	deps.SignIn = parts.SignIn
	deps.Settle = parts.Settle
	deps.Auth = parts.Auth
	served, err := api.New(api.Config{
		Node: "n", Region: "us-east", PunchTimeout: time.Minute, MaxBody: 1 << 20, Mail: true, Tempo: tempo.ForTests(),
	}, deps)
	if err != nil {
		return nil, nil, err
	}
	return served, served.Close, nil
}
