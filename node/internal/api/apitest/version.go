package apitest

import (
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/internal/upgrade"
)

// StartUpgrading starts a deployment of the test's own, whose version has not been raised yet.
func StartUpgrading(t *testing.T) *testkit.Deployment {
	t.Helper()
	env := testkit.Start(t, testkit.Config{Regions: []string{home}})
	editUpgrade(t, env, func(s *store.UpgradeState) {
		s.Version = upgrade.Previous
		s.RaisedAt = time.Time{}
	})
	s := &Shop{T: t, Env: env, Company: "first"}
	s.Create("First", "UTC")
	s.awaitFeatures(false)
	return env
}

// RaiseVersion raises the version of the shop's deployment, and returns when its node has noticed.
func (s *Shop) RaiseVersion() {
	s.T.Helper()
	editUpgrade(s.T, s.Env, (*store.UpgradeState).Raise)
	s.awaitFeatures(true)
}

func editUpgrade(t *testing.T, env *testkit.Deployment, edit func(*store.UpgradeState)) {
	t.Helper()
	db, err := env.OpenAsSuperuser(t.Context(), home)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	_, err = db.EditUpgrade(t.Context(), func(s *store.UpgradeState) error {
		edit(s)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func (s *Shop) awaitFeatures(offered bool) {
	s.T.Helper()
	token := s.TokenOf("manager", "mia")
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(50 * time.Millisecond) {
		features := Call[struct{ Features []string }](s, token, "GET /v1/company?fresh=1", nil, 200).Features
		if (len(features) > 0) == offered {
			return
		}
		if time.Now().After(deadline) {
			s.T.Fatalf("a minute after the version was changed, the node offers the features %q", features)
		}
	}
}
