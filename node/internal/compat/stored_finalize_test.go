package compat

import (
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/jackc/pgx/v5"
)

const (
	// compactRows stands in lacks for the stored form that `upgrade finalize` turns on.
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

// wantStoredForm checks that the database is in the state that the test is about. Compact rows exist only once it is
// finalized, and no migration may finalize it.
func (s *site) wantStoredForm() {
	s.Helper()
	if n := s.countCompactRows(); (n > 0) != s.finalized {
		s.Errorf("%d rows are compact with %s, want some: %t", n, s.binary, s.finalized)
	}
}

func (s *site) countCompactRows() (n int) {
	s.Helper()
	conn, err := pgx.Connect(s.Context(), s.env.DatabaseURL(home))
	if err == nil {
		err = conn.QueryRow(s.Context(), `SELECT (SELECT count(*) FROM days WHERE document LIKE '~%') +
			(SELECT count(*) FROM changes WHERE document LIKE '~%')`).Scan(&n)
		err = errors.Join(err, conn.Close(s.Context()))
	}
	if err != nil {
		s.Fatal(err)
	}
	return n
}

// finalize finalizes the upgrade under the running node.
func (s *site) finalize() {
	s.Helper()
	s.wantStoredForm()
	if status := s.run("upgrade", "status", s.database()); !strings.HasPrefix(status, "not finalized") {
		s.Errorf("before finalizing, the status is %q", status)
	}
	s.run("upgrade", "finalize", s.database())
	s.finalized = true
}

// awaitCompactRows punches until the node has noticed that the upgrade is finalized.
func (s *site) awaitCompactRows() {
	s.await("compact rows", func() bool {
		s.call(s.manager, "POST", "/v1/punches", fmt.Sprintf(`{"id":%q,"employee":"ben","kind":"in"}`, newID()))
		return s.countCompactRows() > 0
	})
}
