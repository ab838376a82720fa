package store

import (
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/lab/longtest"
)

// TestTheListHasEveryTableOfACompany compares the list with the database's catalogue. A table that is missing in the list
// would be forgotten by a move, an export and an erasure.
func TestTheListHasEveryTableOfACompany(t *testing.T) {
	longtest.Keep(t, "it tells the author of a migration what else to change")
	onEveryEngine(t, func(t *testing.T, s *testStore) {
		rows, err := s.admin.Query(s.ctx, `
			SELECT c.relname::text, (
				SELECT string_agg(k.column_name, ', ' ORDER BY k.ordinal_position)
				FROM information_schema.table_constraints AS p
				JOIN information_schema.key_column_usage AS k
					ON k.constraint_schema = p.constraint_schema AND k.constraint_name = p.constraint_name AND k.table_name = p.table_name
				WHERE p.table_schema = 'public' AND p.table_name = c.relname AND p.constraint_type = 'PRIMARY KEY'
			)
			FROM pg_class AS c JOIN pg_attribute AS a ON a.attrelid = c.oid JOIN pg_namespace AS n ON n.oid = c.relnamespace
			WHERE n.nspname = 'public' AND a.attname = 'company_id' AND c.relkind IN ('r', 'p') AND NOT coalesce(c.relispartition, false)`)
		if err != nil {
			t.Fatal(err)
		}
		var table, key string
		var have []string
		_, err = pgx.ForEachRow(rows, []any{&table, &key}, func() error {
			have = append(have, table+": "+key)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
		// What a move changes and does not carry, and what every region has.
		want := []string{"companies: company_id", "homes: crdb_region, company_id", "sessions: code", "credentials: digest, company_id, subject", "revocations: company_id, subject, role"}
		for _, c := range companyTables {
			want = append(want, strings.TrimSuffix(c.name+": crdb_region, company_id, "+c.key, ", "))
		}
		slices.Sort(have)
		slices.Sort(want)
		if !slices.Equal(have, want) {
			t.Errorf("tables with a company_id and their keys in the database:\n%s\nin the list:\n%s", strings.Join(have, "\n"), strings.Join(want, "\n"))
		}
		for _, c := range companyTables {
			named := s.count(`SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public' AND table_name = $1
				AND column_name IN ('employee_id', 'correction_id', 'actor')`, c.name) > 0
			if named != (c.erased != notPersonal) || named != (c.person != "") {
				t.Errorf("table %s names employees: %t; the list says how it is exported and erased: %t", c.name, named, !named)
			}
		}
		if n := s.count(`SELECT count(*) FROM pg_attribute AS a JOIN pg_class AS c ON c.oid = a.attrelid
			WHERE a.attname = 'company_id' AND c.relname = ANY ($1::text[])`, CompanyTables()); n != len(companyTables) {
			t.Errorf("%d tables of the list are there, want %d", n, len(companyTables))
		}
	})
}
