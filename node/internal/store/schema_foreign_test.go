package store

import (
	"slices"
	"strings"
	"testing"
)

func TestMigrateLeavesAnotherApplicationAlone(t *testing.T) {
	m := startManaged(t)
	m.exec(provider, "clock", `CREATE ROLE billing LOGIN PASSWORD 'secret'`, `GRANT CREATE ON SCHEMA public TO PUBLIC`,
		`GRANT CREATE ON DATABASE clock TO PUBLIC`, `CREATE TABLE of_extension (n int)`, `ALTER EXTENSION plpgsql ADD TABLE of_extension`)
	m.exec("billing", "clock", `CREATE TABLE invoices (id serial, total int)`, `GRANT SELECT, UPDATE (total) ON invoices TO PUBLIC`,
		`CREATE TABLE sessions (n int)`)
	theirs := func() []string {
		list, err := queryStrings(t.Context(), m.connect(provider, "clock"), `
			SELECT concat_ws(' ', relname, relowner::regrole, relacl) FROM pg_class WHERE relname ~ '^(invoices|of_extension)' UNION
			SELECT concat_ws(' ', datdba::regrole, has_database_privilege('billing', oid, 'CREATE'), has_schema_privilege('billing', 'public', 'CREATE'),
				has_column_privilege('shop-admin', 'invoices', 'total', 'UPDATE')) FROM pg_database WHERE datname = 'clock' ORDER BY 1`)
		if err != nil {
			t.Fatal(err)
		}
		return list
	}
	before := theirs()
	beside := func(user string) error {
		_, err := Migration{URL: m.url(user, "clock"), Regions: regions, Log: testDeps().Log, Beside: true}.Run(t.Context())
		return err
	}

	if err := beside(customer); err == nil || !strings.Contains(err.Error(), `names that Punchclock needs (["public.sessions"])`) {
		t.Errorf("beside a table with one of our names: %v", err)
	}
	m.exec("billing", "clock", `DROP TABLE sessions`)
	m.mustFail(customer, "clock", `tables (["public.invoices"]), so nothing was changed`)
	if err := beside(customer); err != nil {
		t.Fatal(err)
	}
	for _, user := range []string{customer, provider} { // an installation goes on without the flag
		if done := m.migrate(user, "clock"); len(done.TakenOver) > 0 || done.Restored != "" {
			t.Errorf("as %s: %+v", user, done)
		}
	}
	if after := theirs(); !slices.Equal(before, after) {
		t.Errorf("the other application had\n%s\nand has\n%s", strings.Join(before, "\n"), strings.Join(after, "\n"))
	}

	// This also fails for a new table of ours that grants does not name.
	m.exec(provider, "clock", `ALTER TABLE invoices OWNER TO `+MigratorRole)
	if got := m.migrate(customer, "clock").TakenOver; !slices.Equal(got, []string{"public.invoices"}) {
		t.Errorf("the tables that release 0.6 took over are %q", got)
	}
}
