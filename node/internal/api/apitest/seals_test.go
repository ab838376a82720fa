package apitest

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

type sealStatus struct {
	State                           string
	Keys                            []string
	Failing                         bool
	People, Amendments, Unconfirmed int
}

// sql acts as the database's administrator. $1 is the company.
func (s *Shop) sql(statements ...string) {
	s.T.Helper()
	db, err := pgx.Connect(s.T.Context(), s.Env.DatabaseURL(home))
	s.must(err)
	defer func() { s.must(db.Close(s.T.Context())) }()
	for _, sql := range statements {
		done, err := db.Exec(s.T.Context(), sql, s.Company)
		if s.must(err); done.RowsAffected() == 0 {
			s.T.Fatalf("%s changes nothing", sql)
		}
	}
}

func (s *Shop) setWeek(closed bool) string {
	s.T.Helper()
	body := object{"from": s.DateIn(-9), "to": s.DateIn(-3), "closed": closed, "accept_incomplete": true}
	return Call[struct{ Seal string }](s, s.Token, "PUT /v1/periods/week", body, 200).Seal
}

func (s *Shop) awaitSeal(done func(sealStatus) bool) sealStatus {
	s.T.Helper()
	for deadline := time.Now().Add(2 * time.Minute); ; time.Sleep(50 * time.Millisecond) {
		got := Call[sealStatus](s, s.Token, "GET /v1/periods/week/seal", nil, 200)
		if done(got) {
			return got
		}
		if time.Now().After(deadline) {
			s.T.Fatalf("the seal is still %+v", got)
		}
	}
}

func (s *Shop) sealWeek() sealStatus {
	s.T.Helper()
	if state := s.setWeek(true); state != "sealing" && state != "sealed" {
		s.T.Fatalf("the closing says %q", state)
	}
	return s.awaitSeal(func(got sealStatus) bool { return got.State == "sealed" })
}

// workedWeek has ana with two days, a correction and sickness, and ben with one day. Their punches arrived an hour ago.
func workedWeek(t *testing.T) *Shop {
	t.Helper()
	s := newShop(t, "ana", "ben", "mia")
	s.WorkedHours("ana", 8, 8)
	s.WorkedHours("ben", 8, 6)
	in := s.Punch(s.TokenOf("employee", "ana"), "ana", "in", s.At(9, 0).AddDate(0, 0, -5))
	s.Punch(s.TokenOf("employee", "ana"), "ana", "out", s.At(12, 0).AddDate(0, 0, -5))
	s.Post("/v1/corrections", object{
		"id": IDAt(time.Now()), "employee": "ana", "op": "retime", "target": in, "at": s.At(8, 30).AddDate(0, 0, -5), "reason": "came from the oncologist",
	})
	s.given("absences employee,date,kind ana,<-4>,sick")
	s.sql(`UPDATE punches SET received_at = received_at - interval '1 hour' WHERE company_id = $1`)
	return s
}

// download saves a sealed file, whose entries must match the OpenAPI document.
func (s *Shop) download(token, path string) (name string, text []byte) {
	s.T.Helper()
	got := s.send(token, "GET "+path, nil, nil)
	if got.status != 200 {
		s.T.Fatalf("GET %s: got %d %s", path, got.status, got.body)
	}
	doc, err := openapi3.NewLoader().LoadFromFile(contractFile())
	s.must(err)
	for _, item := range decode[struct{ Entries []struct{ Text string } }](s, "GET "+path, got).Entries {
		var entry any
		if item.Text != "" {
			s.must(errors.Join(json.Unmarshal([]byte(item.Text), &entry), doc.Components.Schemas["SealedEntry"].Value.VisitJSON(entry)))
		}
	}
	name = s.Env.Path(IDAt(time.Now()) + ".json")
	s.must(os.WriteFile(name, got.body, 0o600))
	return name, got.body
}

// wantCommand expects an exit status, and output that matches each pattern.
func (s *Shop) wantCommand(status int, args []string, patterns ...string) string {
	s.T.Helper()
	cmd := s.Command(args...)
	out, _ := cmd.CombinedOutput()
	missed := slices.DeleteFunc(patterns, func(p string) bool { return regexp.MustCompile(s.expand(p, "")).Match(out) })
	if cmd.ProcessState.ExitCode() != status || len(missed) > 0 {
		s.T.Errorf("%s: got %d, want %d and %q:\n%s", args[0], cmd.ProcessState.ExitCode(), status, missed, out)
	}
	return string(out)
}

func (s *Shop) verify(file string) []string {
	return []string{"verify", file, "--days", "--key", s.Env.SealKeyFile()}
}

func (s *Shop) check(more ...string) []string {
	return append([]string{"attendance", "check", s.Company, "--from=" + s.DateIn(-9), "--to=" + s.DateIn(-3), "--seal-key-file=" + s.Env.SealKeyFile(), s.database()}, more...)
}

func TestASealedPeriodIsConfirmedAmendedAndErased(t *testing.T) {
	longtest.Keep(t, "it is the main path of seals")
	t.Parallel()
	s := workedWeek(t)
	ana := s.TokenOf("employee", "ana")
	Call[object](s, ana, "GET /v1/me/statements/week", nil, 404)
	status := s.sealWeek()
	own, text := s.download(ana, "/v1/me/statements/week")
	s.wantCommand(0, []string{"verify", own, "--key", status.Keys[0], "--days"}, `ANA \(ana\): worked 11:30, sick 1:00`, "<-5>: worked 3:30, counted from 08:30 to 12:00", "1 person")
	s.wantCommand(2, []string{"verify", own}, "--key is required", regexp.QuoteMeta(status.Keys[0]))
	s.wantCommand(1, []string{"verify", own, "--key", s.Run("seal-key", "add", own+".key")}, "signed by another key")
	if bytes.Contains(text, []byte(`"ben`)) || !bytes.Contains(text, []byte("oncologist")) || status.People != 3 || status.Unconfirmed != 3 {
		t.Errorf("the seal is %+v, and ana's file %s", status, text)
	}
	Call[object](s, ana, "GET /v1/periods/week/statements?employee=ben", nil, 403)
	Call[object](s, s.TeamManager("lea", "bar"), "GET /v1/periods/week/statements", nil, 403)

	Call[object](s, ana, "PUT /v1/me/statements/week/confirmation", object{"entry": 1}, 409) // ben's
	first := Call[object](s, ana, "PUT /v1/me/statements/week/confirmation", object{"entry": 0}, 200)["confirmed_at"]
	listed := Call[struct{ Periods []object }](s, ana, "GET /v1/me/statements", nil, 200).Periods[0]
	if again := Call[object](s, ana, "PUT /v1/me/statements/week/confirmation", object{"entry": 0}, 200); again["confirmed_at"] != first || listed["confirmed_at"] != first {
		t.Errorf("confirmed at %v, again %v, listed as %v", first, again, listed)
	}
	s.awaitSeal(func(got sealStatus) bool { return got.Unconfirmed == 2 })

	if state := s.setWeek(false); state != "open" {
		t.Errorf("the reopening says %q", state)
	}
	s.sealWeek()
	s.WorkedHours("ana", 6, 2)
	s.given("badges badge,employee,from 77,ben,<-30>", "absences employee,date,kind ben,<-4>,leave")
	s.awaitSeal(func(got sealStatus) bool {
		_, text := s.download(s.Token, "/v1/periods/week/statements")
		return bytes.Contains(text, []byte(`"value":"leave"`)) && bytes.Contains(text, []byte(`\"totals\":{\"worked\":48600`))
	})
	whole, _ := s.download(s.Token, "/v1/periods/week/statements")
	s.wantCommand(0, s.verify(whole), `ANA \(ana\): worked 13:30`, "before: worked 11:30", `Closed .* by .*mia.*\s+Reopened .*\s+Closed`)
	s.wantCommand(0, s.check("--witness", own), "note .* ana: punch .* arrived after the seal", "note .* ben: an absence on <-4> changed", ", 0 faults")

	s.given("employees employee,name,active_to ana,ANA,<-2>")
	if rows := s.Run("employee", "export", s.Company, "ana", s.database()); !strings.Contains(rows, `"kind":"amendment"`) {
		t.Errorf("the export lacks the statements: %s", rows)
	}
	s.Run("employee", "erase", s.Company, "ana", "--reason=request", "--confirm-owed", "--database-url="+s.Env.DatabaseURL(home))
	whole, text = s.download(s.Token, "/v1/periods/week/statements")
	if out := s.wantCommand(0, s.verify(whole), "[34] records, marked as erased", "BEN"); strings.Contains(out, "ANA") || bytes.Contains(text, []byte("oncologist")) {
		t.Errorf("the erasure has left %s", text)
	}
	s.wantCommand(0, s.verify(own), "ANA")
	s.wantCommand(0, s.check("--witness", own), ", 0 faults; [34] were removed")
}

func TestTheCheckNamesWhatAnAdministratorDid(t *testing.T) {
	t.Parallel()
	const (
		own  = ` WHERE company_id = $1`
		bens = own + ` AND employee_id = 'ben'`
	)
	for _, c := range []struct {
		name, want string
		sql        []string
		file       string // why the period's file no longer verifies, if it does not
	}{
		{"alters a punch", `ben: punch \S+ \(out at \S+\) was altered: at was`, []string{`UPDATE punches SET punched_at = punched_at - interval '1 hour'` + bens + ` AND kind = 'out'`}, ""},
		{"removes a punch", `ben: punch \S+ \(out at \S+\) was removed`, []string{`DELETE FROM punches` + bens + ` AND kind = 'out'`}, ""},
		{"adds a punch", `mia: punch \S+ \(in at \S+\) was added`, []string{
			`INSERT INTO punches (crdb_region, company_id, day, employee_id, punch_id, kind, punched_at, received_at, recorded_at, entry_region, fingerprint, late, review, zone, utc_offset, source, note)
			SELECT crdb_region, company_id, day, 'mia', punch_id, kind, punched_at, received_at, recorded_at, entry_region, fingerprint, late, review, zone, utc_offset, source, note FROM punches` + bens + ` AND kind = 'in'`,
		}, ""},
		{"rewords a reason", `ana: correction \S+ \(retime on <-5>\) was altered: reason was`, []string{`UPDATE corrections SET reason = 'overslept'` + own}, ""},
		{"drops the disclosures", `ana: the statement in entry 0 cannot be trusted: a hidden value`, []string{`UPDATE seals SET disclosures = '[]'` + own, `UPDATE corrections SET author = 'ana'` + own}, ""},
		{"feigns a short retention", `no retention is that short`, []string{feignedRetention, `DELETE FROM punches` + own}, ""},
		{"changes a rule", `ben: a rule was altered, the schedule early from <-70>: cycle was .*02:00.* and is .*03:00`, []string{`UPDATE schedules SET document = replace(document, '02:00', '03:00')` + own}, ""},
		{"drops a person's rows", `ben: punch \S+ \(in at \S+\) was removed`, []string{`DELETE FROM punches` + bens, `DELETE FROM days` + bens, `DELETE FROM employees` + bens}, ""},
		{"empties a statement", `ben: the statement in entry 1 cannot be trusted: its content is missing`, []string{`UPDATE seals SET body = NULL` + bens}, "missing without an erasure"},
		{"feigns an erasure", `ben: has no statement, although punches had arrived`, []string{`UPDATE seals SET body = NULL, employee_id = NULL, removed = 'erased'` + bens}, ""},
		{"feigns a retention", `statements are marked as expired, but no retention`, []string{`UPDATE seals SET body = NULL, employee_id = NULL, removed = 'expired'` + own + ` AND employee_id = 'mia'`}, ""},
		{"forges a tombstone", `ben: is marked as erased, but still has a statement`, []string{`DELETE FROM punches` + bens,
			`INSERT INTO erasures (crdb_region, company_id, employee_id, since, until, kept_from) VALUES ('eu-west', $1, 'ben', '2000-01-01', now(), current_date)`}, ""},
		{"files a punch under another id", `ben: punch \S+ \(in at \S+\) was removed`, []string{`UPDATE punches SET employee_id = 'nobody'` + bens}, ""},
		{"deletes a statement", `1 sealed entries were deleted from the tree, beginning with entry 1(.|\n)*ben: has no statement`, []string{`DELETE FROM seals` + bens}, "409"},
		{"swaps a statement", `ben: the statement in entry 1 cannot be trusted: it was altered`, []string{`UPDATE seals SET body = (SELECT body FROM seals` + own + ` AND leaf = 2)` + bens}, "not what was signed"},
		{"files a statement under no period", `entry 2 is filed under a period that does not exist`, []string{`UPDATE seals SET period = 'other'` + own + ` AND leaf = 2`}, ""},
		{"files a closing under a person", `the closing in entry 3 cannot be trusted`, []string{`UPDATE seals SET employee_id = 'ben'` + own + ` AND leaf = 3`}, ""},
		{"alters a punch that went with a badge", `ben: punch \S+ \(in at`, []string{`UPDATE punches SET sender_subject = 'eve'` + bens,
			`INSERT INTO badges (crdb_region, company_id, badge, valid_from, employee_id, changed_at) VALUES ('eu-west', $1, 'ben', '2000-01-01', 'mia', now())`}, ""},
		{"deletes all seals", `marked as sealed, but the tree lacks its closing`, []string{`DELETE FROM seals` + own}, "404"},
		{"moves the period", `was sealed with the dates <-9> to <-3>, and has <-9> to <-4>`, []string{`UPDATE periods SET to_date = to_date - 1` + own}, ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			s := workedWeek(t)
			s.sealWeek()
			s.sql(c.sql...)
			s.wantCommand(1, s.check(), "FAULT .*"+c.want)
			switch c.file {
			case "":
			case "404", "409":
				Call[object](s, s.Token, "GET /v1/periods/week/statements", nil, map[string]int{"404": 404, "409": 409}[c.file])
			default:
				file, _ := s.download(s.Token, "/v1/periods/week/statements")
				s.wantCommand(1, s.verify(file), "Record 1.*: FAILED: .*"+c.file)
			}
		})
	}
}

// A place is part of a day's inputs. A check that did not read it would excuse the day as one whose fold is still to come.
func TestAPlaceThatFollowedItsPunchDoesNotHideAnAlteredDay(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben")
	ana := s.TokenOf("employee", "ana")
	in := s.Punch(ana, "ana", "in", s.At(9, 0).AddDate(0, 0, -5))
	s.Punch(ana, "ana", "out", s.At(12, 0).AddDate(0, 0, -5))
	Call[object](s, ana, "PUT /v1/me/punches/"+in+"/place", object{"verdict": "near"}, 201)
	s.WorkedHours("ben", 5, 8)
	// A queued fold would excuse the day too, so the test does that work itself.
	s.Run("attendance", "rebuild", s.Company, "--from="+s.DateIn(-30), s.database())
	s.sealWeek()
	s.sql(`WITH queued AS (DELETE FROM pending WHERE company_id = $1) SELECT 1`) // The queue may be empty already.
	s.wantCommand(0, s.check(), ", 0 faults")

	s.sql(`UPDATE days AS d SET document = b.document FROM days AS b
		WHERE d.company_id = $1 AND d.employee_id = 'ana' AND b.company_id = $1 AND b.employee_id = 'ben' AND b.work_date = d.work_date`)
	s.wantCommand(1, s.check(), `FAULT .* ana: the closed day <-5> differs from its statement`)
}

func TestAnAmendmentDoesNotHideARemovedPunch(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.sealWeek()
	s.sql(`DELETE FROM punches WHERE company_id = $1 AND employee_id = 'ben'`)
	s.Run("attendance", "rebuild", s.Company, "--from="+s.DateIn(-9), s.database())
	s.awaitSeal(func(got sealStatus) bool { return got.Amendments > 0 })
	s.wantCommand(1, s.check(), `FAULT .* ben: punch \S+ \(in at \S+\) was removed`, "0 differ")

	s.sql(`UPDATE punches SET punched_at = punched_at - interval '1 hour' WHERE company_id = $1 AND kind = 'out'`)
	s.Run("attendance", "rebuild", s.Company, "--from="+s.DateIn(-9), s.database())
	s.awaitSeal(func(got sealStatus) bool { return got.Amendments > 1 })
	s.sql(`UPDATE seals SET body = NULL, employee_id = NULL, removed = 'erased' WHERE company_id = $1 AND leaf = 0`)
	s.wantCommand(1, s.check(), `FAULT .* ana: has no statement, although`)
}

func TestOnlyAWitnessSeesASealReplacedWithTheRealKey(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.sealWeek()
	witness, _ := s.download(s.TokenOf("employee", "ana"), "/v1/me/statements/week")
	s.sql(`DELETE FROM seals WHERE company_id = $1`, `DELETE FROM periods WHERE company_id = $1`, `DELETE FROM punches WHERE company_id = $1 AND employee_id = 'ben'`)
	s.wantCommand(1, s.check("--witness", witness), "FAULT .* the witness's checkpoint has 4 entries, and the tree only 0: seals were removed")
	s.sealWeek()
	s.wantCommand(0, s.check(), "3 sealed statements compared with their rows, 0 faults")
	s.wantCommand(1, s.check("--witness", witness), "FAULT .* the first 4 entries are not those of the witness's checkpoint: seals were replaced")
}

func TestADamagedTreeIsNotExtended(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.sealWeek()
	s.sql(`UPDATE seals SET hashes = hashes || hashes, leaf = 4 WHERE company_id = $1 AND leaf = 3`)
	s.setWeek(false)
	s.setWeek(true)
	if got := s.awaitSeal(func(got sealStatus) bool { return got.Failing }); got.State != "sealing" {
		t.Errorf("the seal is %+v", got)
	}
}

func TestABadgeThatChangesHandsIsNoTamperingAndHidesNone(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "cem")
	s.given("badges badge,employee,from 88,ana,<-30> 99,cem,<-30>")
	s.WorkedHours("77", 8, 8)
	s.WorkedHours("88", 7, 8)
	in := s.Punch(s.Token, "99", "in", s.At(9, 0).AddDate(0, 0, -5))
	s.Post("/v1/corrections", object{"id": IDAt(time.Now()), "employee": "cem", "op": "retime", "target": in, "at": s.At(8, 0).AddDate(0, 0, -5), "reason": "queue"})
	s.sql(`UPDATE punches SET received_at = received_at - interval '1 hour' WHERE company_id = $1`)
	s.sealWeek()
	s.given("badges badge,employee,from 77,ben,<-30> 88,ben,<-29> --answer=badge_overlap=keep")
	s.sql(`DELETE FROM badges WHERE company_id = $1 AND badge = '99'`) // as an import that removes the line
	s.Run("attendance", "rebuild", s.Company, "--from="+s.DateIn(-9), s.database())
	const moved = `: punch .* counts for another id now`
	s.wantCommand(0, s.check(), "note .* 77"+moved, "note .* ana"+moved, "note .* cem"+moved, "note .* ben: punch .* came with a badge")

	s.given("employees employee,name,active_to ben,BEN,<-2>")
	s.Run("employee", "erase", s.Company, "ben", "--reason=request", "--confirm-owed", "--database-url="+s.Env.DatabaseURL(home))
	s.wantCommand(0, s.check(), "note .* ana: punch .* was erased with the holder of its badge")

	s.sql(`DELETE FROM corrections WHERE company_id = $1`)
	s.wantCommand(1, s.check(), `FAULT .* cem: correction .* was removed`)
}

func TestLookingAtASealResumesWhatAnOlderReleaseLeft(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.sealWeek()
	s.sql(`UPDATE periods SET changed_at = now() WHERE company_id = $1`) // 0.3 has reopened and closed it, and marks no work
	s.awaitSeal(func(got sealStatus) bool { return got.State == "sealed" })
	file, _ := s.download(s.Token, "/v1/periods/week/statements")
	s.wantCommand(0, s.verify(file), `Reopened .*\s+Closed`)
	s.setWeek(false)
	s.awaitSeal(func(sealStatus) bool {
		var text []byte
		file, text = s.download(s.Token, "/v1/periods/week/statements")
		return bytes.Contains(text, []byte(`"index":9`))
	})
	s.wantCommand(0, s.verify(file), "The period was reopened")
}

const feignedRetention = `INSERT INTO erasures (crdb_region, company_id, employee_id, since, until, kept_from, months)
	VALUES ('eu-west', $1, '', '0001-01-01', '0001-01-01', current_date, 13)`

func TestOnlyAnOldStatementIsSaidToHaveExpired(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.sealWeek()
	wantRemoved := func(employee, want string) {
		t.Helper()
		got := Call[struct{ Periods []struct{ Removed string } }](s, s.TokenOf("employee", employee), "GET /v1/me/statements", nil, 200)
		if got.Periods[0].Removed != want {
			t.Errorf("%s is told %+v, want %q", employee, got, want)
		}
	}
	s.sql(feignedRetention, `UPDATE seals SET body = NULL, employee_id = NULL, removed = 'expired' WHERE company_id = $1 AND kind = 'statement'`,
		`INSERT INTO erasures (crdb_region, company_id, employee_id, since, until, kept_from) VALUES ('eu-west', $1, 'ben', '2000-01-01', now(), current_date)`)
	wantRemoved("ana", "")
	wantRemoved("ben", "erased")
	s.sql(`UPDATE periods SET from_date = from_date - 400, to_date = to_date - 400 WHERE company_id = $1`)
	wantRemoved("ana", "expired")
}

func TestRemovingABadgeLineIsANote(t *testing.T) {
	t.Parallel()
	s := newShop(t, "ana", "ben", "cem")
	s.given("badges badge,employee,from 88,ana,<-30> 88,ben,<-20> 99,cem,<-30> --answer=badge_overlap=keep")
	s.WorkedHours("88", 7, 8)
	s.WorkedHours("99", 7, 8)
	s.sql(`UPDATE punches SET received_at = received_at - interval '1 hour' WHERE company_id = $1`)
	s.sealWeek()
	s.given("badges badge,employee,from,remove 88,ben,<-20>,yes 99,cem,<-30>,yes")
	s.Run("attendance", "rebuild", s.Company, "--from="+s.DateIn(-9), s.database())
	s.wantCommand(0, s.check(), "note .* ana: punch .* came with a badge")

	s.given("employees employee,name,active_to ben,BEN,<-2>")
	s.Run("employee", "erase", s.Company, "ben", "--reason=request", "--confirm-owed", "--database-url="+s.Env.DatabaseURL(home))
	s.wantCommand(0, s.check(), "note .* ana: punch .* came with a badge")
}

func TestALargeStatementIsStreamed(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	ana := s.TokenOf("employee", "ana")
	var punches []object
	for i := range 1000 {
		punches = append(punches, object{"id": IDAt(s.At(9, 0).AddDate(0, 0, -6).Add(time.Duration(i) * time.Second)), "employee": "ana", "kind": "in"})
	}
	batch := Call[struct{ Results []struct{ Status int } }](s, ana, "POST /v1/punches/batch", object{"punches": punches}, 200)
	for i, result := range batch.Results {
		if result.Status != 201 {
			t.Fatalf("punch %d of the batch got the status %d, want 201", i, result.Status)
		}
	}
	s.sealWeek()
	file, text := s.download(ana, "/v1/me/statements/week")
	if len(text) < 150_000 {
		t.Errorf("the file has only %d bytes", len(text))
	}
	s.wantCommand(0, s.verify(file))
}
