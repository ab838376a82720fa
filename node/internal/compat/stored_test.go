package compat

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// subjects are the kinds of stored data. Each function stores data with the release, adds its readings, and returns a
// function that uses the data with today's code. A subject may need those before it.
var subjects = []struct {
	name  string
	store func(*site) (use func())
}{
	{"punches", storePunches},
	{"punches", storeAnOldMonth},
	{"outbox", storeOutbox},
	{"links", storeLinks},
	{"sessions", storeSessions},
	{"webhooks", storeWebhooks},
	{"attendance", storeAttendance},
	{"rota", storeRota},
	{"leave", storeLeave},
	{"roles", storeRoles},
	{"layouts", storeLayouts},
	{"sites", storeSites},
	{"drafts", storeDrafts},
	{"ledger", storeLedger},
	{"passkeys", storePasskeys},
	{"API keys", storeAPIKeys},
	{"answers", storeAnswers},
	{"sign-offs", storeSignOffs},
	{"approvals", storeApprovals},
	{"standby", storeStandby},
	{"unpaid leave", storeUnpaidLeave},
	{"payouts", storePayouts},
	{"sealed rules", storeSealedRules},
	{"seals", storeSeals},
	{"counts", storeCounts},
	{"notes", storeNotes},
	{"import records", storeImportRecords},
	{"office rules", storeOfficeRules},
	{"banked overtime", storeBankedOvertime},
	{"wages", storeWages},
	{"push devices", storePushDevices},
	{"closings", storeClosings},
	{"China's preset", storeChinasPreset},
}

// TestReleasesDataOpensWhole opens a database that each release has created. A release with compact rows finalizes such a
// database at once, so it is tested a second time with one that it has taken over and has not finalized.
func TestReleasesDataOpensWhole(t *testing.T) {
	t.Parallel()
	folders := releases(t)
	today, err := cluster.Build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	last, err := cluster.LastRelease(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, release := range folders {
		name := filepath.Base(release)
		t.Run(name, func(t *testing.T) {
			if name != last {
				longtest.SkipLanding(t, "it runs an earlier release than the last")
			}
			t.Parallel()
			s := newSite(t, release)
			s.store(s.has)
			s.openWith(today)
		})
		if !releaseHas(name, compactRows) {
			continue
		}
		t.Run(name+"-not-finalized", func(t *testing.T) {
			longtest.SkipLanding(t, "it runs an earlier release than the last")
			t.Parallel()
			s := newSite(t, filepath.Join(filepath.Dir(release), lastWithoutCompactRows))
			s.store(isInherited)
			s.takeOver(release)
			s.store(func(subject string) bool { return s.has(subject) && !isInherited(subject) && !isFile(subject) })
			s.openWith(today)
		})
	}
}

// isInherited selects what the older release stores before the takeover. The release under test then corrects those days,
// and seals a period that it has not closed itself.
func isInherited(subject string) bool { return subject == "punches" || subject == "attendance" }

// isFile selects what lies outside the database, so that a second database proves nothing new about it.
func isFile(subject string) bool { return subject == "outbox" || subject == "links" }

// store lets the running release store the subjects that are wanted.
func (s *site) store(wanted func(subject string) bool) {
	for _, subject := range subjects {
		if wanted(subject.name) {
			s.uses = append(s.uses, subject.store(s))
		}
	}
}

// openWith upgrades to today's executable, which must read what the release reads and be able to work with it.
func (s *site) openWith(today string) {
	s.remember()
	if s.has(compactRows) {
		s.wantStoredForm()
	}

	s.upgradeToToday(today)
	s.compare()
	if s.release == filepath.Base(lastRelease(s.T)) {
		s.finalize()
		s.compare()
	}

	for _, use := range s.uses {
		use()
	}
	s.wantFormsOfNewRows()
	s.Logf("compared %d readings", len(s.readings))
}

// The data lies on four dates of the past week, so that its days no longer change while the test runs. Between 06:00 and
// 20:00 UTC the date is the same in Berlin, where the company is.
var (
	closedDay = time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, -5)
	openDay   = closedDay.AddDate(0, 0, 1)
	lastDay   = closedDay.AddDate(0, 0, 2)
	sealedDay = closedDay.AddDate(0, 0, 3)
)

func date(day time.Time) string { return day.Format(time.DateOnly) }

func at(day time.Time, hour int) string {
	return day.Add(time.Duration(hour)*time.Hour + 123456*time.Microsecond).Format(time.RFC3339Nano)
}

// newID returns a UUID of version 7 with the present time.
func newID() string {
	ms := time.Now().UnixMilli()
	return fmt.Sprintf("%08x-%04x-7%03x-8%03x-%012x", ms>>16, ms&0xffff, rand.IntN(1<<12), rand.IntN(1<<12), rand.Int64N(1<<48))
}

// idAt returns the id of a punch at a time.
func idAt(day time.Time, hour int) string {
	ms := day.Add(time.Duration(hour)*time.Hour + 123*time.Millisecond).UnixMilli()
	return fmt.Sprintf("%08x-%04x", ms>>16, ms&0xffff) + newID()[13:]
}

// member returns a text in a JSON object.
func (s *site) member(object, name string) string {
	s.Helper()
	var members map[string]any
	err := json.Unmarshal([]byte(object), &members)
	text, ok := members[name].(string)
	if !ok {
		s.Fatalf("found no text %q in %s (%v)", name, object, err)
	}
	return text
}

func punchesOf(employee string) string {
	return "/v1/employees/" + employee + "/punches?from=" + at(closedDay, 0) + "&to=" + at(lastDay, 23)
}

// note has what a careless migration or encoding would damage.
const note = `Tür "B", 2. Stock; بوابة`

func storePunches(s *site) func() {
	var sent []string
	for _, employee := range []string{"anna", "ben"} {
		for _, day := range []time.Time{closedDay, openDay} {
			for i, kind := range []string{"in", "break_start", "break_end", "out"} {
				hour := []int{7, 11, 12, 16}[i]
				sent = append(sent, fmt.Sprintf(`{"id":%q,"employee":%q,"kind":%q,"at":%q,"source":"gate-1","note":%q}`,
					idAt(day, hour), employee, kind, at(day, hour), note))
			}
		}
		s.watchGet(s.manager, punchesOf(employee), "break_end")
		s.watch("the rows of "+employee, "Stock", func() string { return s.rows(employee) })
	}
	receipt := s.call(s.manager, "POST", "/v1/punches", sent[0])
	s.call(s.manager, "POST", "/v1/punches/batch", `{"punches":[`+strings.Join(sent[1:], ",")+`]}`)
	s.watchGet(s.manager, "/v1/employees/anna/punches/"+s.member(sent[0], "id"), `"in"`)
	s.watchCommand("Europe/Berlin", "company", "list", s.database())
	return func() {
		// A device that repeats an old punch gets the old receipt, and one that reuses its id is still found out.
		again := s.call(s.manager, "POST", "/v1/punches", sent[0])
		if !sameTime(s.member(receipt, "recorded_at"), s.member(again, "recorded_at")) {
			s.Errorf("a repeated punch has the receipt %s, want the time of %s", again, receipt)
		}
		s.refuses(http.StatusConflict, s.manager, "POST", "/v1/punches", strings.Replace(sent[0], `"in"`, `"out"`, 1))
	}
}

// storeAnOldMonth stores punches that are too old for the first sweep. Release ce74aa8 has no days at all.
func storeAnOldMonth(s *site) func() {
	day := closedDay.AddDate(0, 0, -60)
	for hour, kind := range map[int]string{7: "in", 15: "out"} {
		s.call(s.manager, "POST", "/v1/punches", fmt.Sprintf(`{"id":%q,"employee":"dora","kind":%q,"at":%q}`, idAt(day, hour), kind, at(day, hour)))
	}
	return func() {
		if got := s.call(s.manager, "GET", "/v1/export/totals?from="+date(day)+"&to="+date(day), ""); !strings.Contains(got, ",28800,") {
			s.Errorf("the export of %s lacks dora's 8 hours:\n%s", date(day), got)
		}
	}
}

func storeOutbox(s *site) func() {
	box := []string{"--outbox=" + s.env.Path("outbox"), "--token-file=" + s.file("token", s.manager), "--receipts"}
	punch := func(status int, args ...string) string {
		s.Helper()
		return s.exits(status, append(append([]string{"punch"}, args...), box...)...)
	}
	carla := func(id, kind string, hour int) []string {
		return []string{"--employee=carla", "--id=" + id, "--kind=" + kind, "--at=" + at(lastDay, hour), "--source=van-2", "--note=" + note}
	}
	online, recorded := "--endpoint="+s.url(), idAt(lastDay, 7)
	punch(0, append(carla(recorded, "in", 7), online)...)
	punch(1, append(carla(recorded, "out", 7), online)...) // a conflict, which goes into quarantine
	nobody, err := cluster.FreeAddrs(1)
	if err != nil {
		s.Fatal(err)
	}
	want := s.rows("carla")
	for i, kind := range []string{"break_start", "break_end", "out"} {
		hour := 11 + i
		id := idAt(lastDay, hour)
		punch(3, append(carla(id, kind, hour), "--endpoint=http://"+nobody[0], "--wait=100ms")...)
		want += fmt.Sprintf(`{"id":%q,"employee":"carla","kind":%q,"at":%q,"source":"van-2","note":%q}`, id, kind, at(lastDay, hour), note)
	}
	s.watch("punch --list", "break_end", func() string { return punch(0, "--list") })
	s.watch("punch --quarantine", recorded, func() string { return punch(0, "--quarantine") })
	return func() {
		punch(0, "--flush", online)
		s.same("the punches of the outbox after --flush", want, s.rows("carla"))
		if left := punch(0, "--list"); left != "" {
			s.Errorf("after --flush these punches still wait:\n%s", left)
		}
		punch(0, "--discard="+recorded)
		if out := punch(0, "--resend-since="+at(closedDay, 0), online); !strings.Contains(out, recorded) {
			s.Errorf("--resend-since did not send %s, whose receipt the release kept:\n%s", recorded, out)
		}
	}
}

// signsIn checks that a token of an employee is good for a punch of this employee, and for no other.
func (s *site) signsIn(token, employee string) {
	s.Helper()
	const punch = `{"id":%q,"employee":%q,"kind":"in"}`
	s.call(token, "POST", "/v1/punches", fmt.Sprintf(punch, newID(), employee))
	s.refuses(http.StatusForbidden, token, "POST", "/v1/punches", fmt.Sprintf(punch, newID(), "somebody-else"))
}

func (s *site) awaitLink(token string) {
	s.await("the node to accept a new link", func() bool {
		status, _ := s.request(token, "GET", "/v1/regions", "")
		return status == http.StatusOK
	})
}

func storeLinks(s *site) func() {
	file := "--token-jwks=" + s.links
	revoked := s.link("employee", "ben")
	s.run("link", "revoke", company, "ben", file)
	valid := s.link("employee", "anna")
	s.awaitLink(valid)
	s.watchCommand("anna", "link", "list", file)
	return func() {
		s.signsIn(valid, "anna")
		s.refuses(http.StatusUnauthorized, revoked, "GET", punchesOf("ben"), "")
		s.awaitLink(s.link("employee", "carla")) // today's code has rewritten the file, and must have kept the old link
		s.signsIn(valid, "anna")
	}
}

// sessionToken returns a token as a device makes it, with 32 bytes in base64.
func sessionToken(letter string) string { return "pcs_" + strings.Repeat(letter, 42) + "A" }

func storeSessions(s *site) func() {
	code := func(employee string) string {
		return s.member(s.call(s.manager, "POST", "/v1/codes", fmt.Sprintf(`{"role":"employee","subject":%q}`, employee)), "code")
	}
	redeem := func(code, letter string) (token, body string) {
		token = sessionToken(letter)
		return token, fmt.Sprintf(`{"code":%q,"token":%q}`, code, token)
	}
	used, unused := code("anna"), code("carla")
	valid, body := redeem(used, "a")
	s.call("", "POST", "/v1/session", body)
	ended, body := redeem(code("ben"), "b")
	s.call("", "POST", "/v1/session", body)
	s.call(s.manager, "DELETE", "/v1/sessions/employee/ben", "")
	s.watchCommand("carla", "enrol", "list", company, s.database())
	return func() {
		s.signsIn(valid, "anna")
		s.refuses(http.StatusUnauthorized, ended, "GET", punchesOf("ben"), "")
		_, body := redeem(used, "c")
		s.refuses(http.StatusNotFound, "", "POST", "/v1/session", body)
		late, body := redeem(unused, "d")
		s.call("", "POST", "/v1/session", body)
		s.signsIn(late, "carla")
	}
}
