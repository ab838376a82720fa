package compat

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/upgrade"
)

const (
	// compactRows stands in lacks for the stored form that the `upgrade finalize` of releases 0.4 to 0.7 turns on.
	compactRows = "compact rows"
	// lastWithoutCompactRows is release 0.3. A later release has a database that is not finalized only if it took one over.
	lastWithoutCompactRows = "6b7eb94"
)

// takeOver upgrades to a later release without finalizing. That release is the one under test from now on.
func (s *site) takeOver(release string) {
	s.Helper()
	s.release = filepath.Base(release)
	s.binary = filepath.Join(release, "bin", "punchclock")
	s.addSealKey()
	s.upgrade(s.binary)

	// Without a rebuild the corrections of a newer fold would arrive gradually, between two readings.
	s.rebuild(closedDay, lastDay)
}

// wantStoredForm checks that the database is in the state that the test is about. A release stores compact rows only once
// its database is finalized.
func (s *site) wantStoredForm() {
	s.Helper()
	if n := s.countCompactRows("days") + s.countCompactRows("changes"); (n > 0) != s.finalized {
		s.Errorf("%d rows are compact with %s, want some: %t", n, s.binary, s.finalized)
	}
}

func (s *site) countCompactRows(table string) (n int) {
	s.Helper()
	conn, err := pgx.Connect(s.Context(), s.env.DatabaseURL(home))
	if err == nil {
		err = conn.QueryRow(s.Context(), `SELECT count(*) FROM `+table+` WHERE document LIKE '~%'`).Scan(&n)
		err = errors.Join(err, conn.Close(s.Context()))
	}
	if err != nil {
		s.Fatal(err)
	}
	return n
}

// upgradeToToday follows the manual. Only the last release's node may run during the migration, and only then does the deployment
// keep its version.
func (s *site) upgradeToToday(today string) {
	s.Helper()
	if s.release == filepath.Base(lastRelease(s.T)) {
		s.migrate(today)
		s.exits(1, "upgrade", "finalize", s.database()) // The release's node still runs.
		s.replaceNode(today)
		s.run("upgrade", "check", "--to="+upgrade.PreviousRelease, s.database())
		return
	}
	s.binary = today
	s.exits(1, "migrate", s.database())
	s.stopNode()
	s.run("migrate", "--nodes-stopped", s.database())
	s.startNode(today)
	s.exits(1, "upgrade", "check", "--to="+upgrade.PreviousRelease, s.database())
	s.awaitCorrections()
}

// finalize raises the deployment's version under the running node.
func (s *site) finalize() {
	s.Helper()
	s.await("the older node's connections to end", func() bool {
		return !strings.Contains(s.run("upgrade", "status", s.database()), "older")
	})
	s.run("upgrade", "finalize", s.database())
	s.awaitCorrections()
}

func (s *site) awaitCorrections() {
	s.Helper()
	s.await("the one-time corrections", func() bool {
		return strings.Contains(s.run("upgrade", "status", s.database()), upgrade.DescribeCorrections(0))
	})
	s.awaitFolds()
}

// wantFormsOfNewRows checks that new days are compact, and that a changefeed of a database that was never finalized still reads JSON.
func (s *site) wantFormsOfNewRows() {
	s.await("compact days", func() bool {
		s.call(s.manager, "POST", "/v1/punches", fmt.Sprintf(`{"id":%q,"employee":"ben","kind":"in"}`, newID()))
		return s.countCompactRows("days") > 0
	})
	if n := s.countCompactRows("changes"); (n > 0) != s.finalized {
		s.Errorf("%d changes are compact, want some: %t", n, s.finalized)
	}
}
