package compat

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// lastWithoutSignOff is release 0.4.
const lastWithoutSignOff = "d86c603"

// TestReleaseKeepsSignOffs lets a node of 0.4 work on a company that has signed off, as during an upgrade. Standby is
// beyond that release, so the rollback check must name it.
func TestReleaseKeepsSignOffs(t *testing.T) {
	longtest.SkipLanding(t, "it runs an earlier release than the last")
	t.Parallel()
	release := filepath.Join(filepath.Dir(releases(t)[0]), lastWithoutSignOff)
	today, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, release)
	older := s.binary
	storePunches(s)
	s.call(s.manager, "POST", "/v1/roster/employees", "employee,name\nanna,Anna\nben,Ben\n")
	s.upgrade(today)

	path := "/v1/pay-runs/sign-offs?date=" + date(closedDay)
	await := func(pattern string) (found []string) {
		t.Helper()
		s.await("sign-offs that match "+pattern, func() bool {
			found = regexp.MustCompile(`"settled":true.*` + pattern).FindStringSubmatch(s.call(s.manager, "GET", path, ""))
			return found != nil
		})
		return found[1:]
	}
	s.call(s.manager, "PUT", "/v1/company", `{"sign_off":true}`)
	versions := await(`"anna".*?"version":"(.+?)".*"ben".*?"version":"(.+?)"`)
	s.call(s.manager, "POST", path,
		fmt.Sprintf(`{"employees":[{"employee":"anna","version":%q},{"employee":"ben","version":%q}]}`, versions[0], versions[1]))

	s.replaceNode(older)
	s.call(s.manager, "PUT", "/v1/company", `{"name":"Renamed"}`)
	s.call(s.manager, "POST", "/v1/punches", fmt.Sprintf(`{"id":%q,"employee":"ben","kind":"in","at":%q}`, idAt(closedDay, 18), at(closedDay, 18)))
	s.replaceNode(today)
	s.shows(s.manager, "/v1/company?fresh=1", `"sign_off":true`)
	await(`"anna".*"state":"signed".*"ben".*"state":"changed"`)

	s.call(s.manager, "POST", "/v1/shifts?rebuild=1",
		fmt.Sprintf(`{"changes":[{"employee":"anna","date":%q,"shift":{"start":"18:00","end":"06:00","standby":true}}]}`, date(closedDay)))
	said := s.exits(1, "upgrade", "check", "--to=0.4", s.database())
	if !strings.Contains(said, "unreadable: standby shifts") || !strings.Contains(said, "note: sign-off") {
		t.Errorf("the rollback check must refuse the standby and mention the sign-off:\n%s", said)
	}
}
