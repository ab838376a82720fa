package apitest

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/takeout"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// column returns the results of a query as the database's administrator. $1 is the company.
func (s *Shop) column(sql string) []string {
	s.T.Helper()
	db, err := pgx.Connect(s.T.Context(), s.Env.DatabaseURL(home))
	s.must(err)
	defer func() { s.must(db.Close(s.T.Context())) }()
	rows, _ := db.Query(s.T.Context(), sql, s.Company)
	values, err := pgx.CollectRows(rows, pgx.RowTo[string])
	s.must(err)
	return values
}

func (s *Shop) rowsOf(table string) int {
	s.T.Helper()
	return len(s.column(`SELECT '' FROM ` + table + ` WHERE company_id = $1`))
}

func (s *Shop) unzip(archive []byte) map[string]string {
	s.T.Helper()
	r, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	s.must(err)
	files := make(map[string]string)
	for _, f := range r.File {
		content, err := f.Open()
		s.must(err)
		text, err := io.ReadAll(content)
		s.must(err)
		files[f.Name] = string(text)
	}
	return files
}

func TestACompanyTakesItsDataAndLeaves(t *testing.T) {
	longtest.Keep(t, "it is the main path of a company that leaves")
	t.Parallel()
	s := hookShop{Shop: workedWeek(t)}
	s.owner = s.SessionOf(s.OwnerCode("mia"))
	url, _ := s.receiver()
	secrets := []string{s.owner, url, s.addHook("hr", url, 201), s.Invitation(s.owner, "ben")}
	Call[object](s.Shop, s.owner, "POST /v1/roster/employees", []object{{"employee": "ana", "pin": "739145"}}, 200)
	// More punches than a page of the export and a batch of the erasure hold.
	s.sql(`INSERT INTO punches SELECT (jsonb_populate_record(p, jsonb_build_object('employee_id', 'temp' || n || p.employee_id, 'day', '2020-01-01',
		'punched_at', '2020-01-01T08:00:00Z'))).* FROM punches AS p, generate_series(1, 500) AS n WHERE p.company_id = $1`)
	key := s.sealWeek().Keys[0]
	ana := s.TokenOf("employee", "ana")
	held := object{"id": IDAt(time.Now()), "employee": "ana", "kind": "in"}
	command := func(name string, more ...string) []string {
		return append([]string{"company", name, s.Company, s.admin()}, more...)
	}

	s.wantCommand(1, command("close"), "no owner")
	Call[object](s.Shop, s.Token, "PUT /v1/company/closing-request", object{"asked": true}, 403)
	Call[object](s.Shop, s.Token, "GET /v1/company/export", nil, 403)
	Call[object](s.Shop, s.owner, "PUT /v1/company/closing-request", object{"asked": true}, 204)
	s.wantCommand(0, []string{"company", "leaving", s.admin()}, s.Company+` +20\S+ +- +-`)
	s.wantCommand(0, command("close"), "is closed")
	if got := Call[object](s.Shop, ana, "POST /v1/punches", held, 503); got["code"] != "suspended" || !strings.Contains(fmt.Sprint(got), "closed") {
		t.Errorf("a punch gets %v", got)
	}
	Call[object](s.Shop, s.owner, "POST /v1/roster/employees", []object{{"employee": "new", "name": "New"}}, 503)
	s.wantCommand(1, command("erase"), "cannot be erased before")

	s.wantCommand(0, command("reopen"), "open again")
	s.until("201", func() any { return s.send(ana, "POST /v1/punches", held, nil).status })
	s.wantCommand(1, command("close"), "no owner")
	s.until("1", func() any { return len(s.column(`SELECT '' FROM days WHERE company_id = $1 AND status = 'working'`)) })
	s.wantCommand(1, command("close", "--without-request"), "ana is clocked in.*--accept-incomplete")
	s.Run(command("close", "--without-request", "--accept-incomplete")...)
	s.until("0", func() any { return s.rowsOf("pending") })

	got := s.send(s.owner, "GET /v1/company/export", nil, nil)
	if got.status != 200 {
		t.Fatalf("the export gives %d %s", got.status, got.body)
	}
	files := s.unzip(got.body)
	secrets = append(secrets, s.column(`SELECT pin_hash FROM employees WHERE company_id = $1 AND pin_hash <> ''
		UNION ALL SELECT secret FROM webhooks WHERE company_id = $1 UNION ALL SELECT digest FROM credentials WHERE company_id = $1 AND digest <> ''`)...)
	s.wantWholeExport(files, secrets)
	byCommand := s.Env.Path(s.Company + ".zip")
	s.Run(command("export", byCommand)...)
	s.wantCommand(1, command("export", byCommand), "exists")
	archive, err := os.ReadFile(byCommand)
	s.must(err)
	if s.unzip(archive)["tables/punches.jsonl"] != files["tables/punches.jsonl"] {
		t.Error("the command exports other punches than the API")
	}

	s.sql(`UPDATE companies SET switched_at = switched_at - interval '31 days' WHERE company_id = $1`,
		`UPDATE punches SET recorded_at = recorded_at - interval '32 days' WHERE company_id = $1`)
	s.wantCommand(0, command("erase"), "is erased")
	for _, table := range s.column(`SELECT table_name::text FROM information_schema.columns
		WHERE column_name = 'company_id' AND table_name <> 'companies' AND $1 <> ''`) {
		if n := s.rowsOf(table); n > 0 {
			t.Errorf("the table %s still has %d rows", table, n)
		}
	}
	held["id"] = IDAt(time.Now())
	Call[object](s.Shop, ana, "POST /v1/punches", held, 503)
	for _, export := range []map[string]string{files, s.unzip(archive)} {
		seals := s.Env.Path(s.Company + ".json")
		s.must(os.WriteFile(seals, []byte(export["seals/week.json"]), 0o600))
		s.wantCommand(0, []string{"verify", seals, "--key", key})
	}
}

// wantWholeExport compares an export with the database's own list of tables, so that a new table cannot be forgotten.
func (s *Shop) wantWholeExport(files map[string]string, secrets []string) {
	s.T.Helper()
	var manifest takeout.Manifest
	s.must(json.Unmarshal([]byte(files["manifest.json"]), &manifest))
	tables := s.column(`SELECT c.relname::text FROM pg_class AS c JOIN pg_attribute AS a ON a.attrelid = c.oid WHERE a.attname = 'company_id'
		AND c.relkind IN ('r', 'p') AND NOT c.relispartition AND c.relname NOT IN ('companies', 'homes') AND $1 <> ''`)
	if len(tables) != len(manifest.Rows) {
		s.T.Errorf("the database has the tables %v, and the export %v", tables, manifest.Rows)
	}
	for _, table := range tables {
		lines := strings.Count(files["tables/"+table+".jsonl"], "\n")
		if stored := s.rowsOf(table); lines != stored || manifest.Rows[table] != stored {
			s.T.Errorf("%s has %d rows, its file %d, and the manifest says %d", table, stored, lines, manifest.Rows[table])
		}
		if !regexp.MustCompile(`(?m)^    ` + table + ` +\w`).MatchString(files["README.txt"]) {
			s.T.Errorf("the export's README.txt does not explain the table %s", table)
		}
	}
	for name, text := range files {
		for _, secret := range secrets {
			if strings.Contains(text, secret) {
				s.T.Errorf("%s has the secret %s", name, secret)
			}
		}
		if column := regexp.MustCompile(`"\w*(secret|token|pin_hash)":`).FindString(text); column != "" && strings.HasPrefix(name, "tables/") {
			s.T.Errorf("%s has %s, which looks like a secret", name, column)
		}
	}
}

func TestASuspendedCompanyStillEditsClosesAndExports(t *testing.T) {
	t.Parallel()
	s := workedWeek(t)
	s.Run("company", "suspend", s.Company, s.admin())
	Call[object](s, s.Token, "POST /v1/punches", object{"id": IDAt(time.Now()), "employee": "ana", "kind": "in"}, 503)
	s.Post("/v1/roster/employees", []object{{"employee": "new", "name": "New"}})
	s.sealWeek()
	if got := Call[object](s, s.Token, "GET /v1/payroll/totals?fresh=1&from="+s.DateIn(-9)+"&to="+s.DateIn(-1), nil, 200); got["complete"] != true {
		t.Errorf("the totals are %v", got)
	}
}
