package costs

import (
	"fmt"
	"os"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store"
)

// populationFile is the benchmarks' population, so that the counts describe the same companies as their times. People are
// numbered across all companies, and the first of each company is its manager.
const populationFile = "../../../lab/bench/population.sql"

const (
	people    = 2000
	companies = 200
	// largest is the size of the first company. It fills the largest page of a board, and takes several pages of a report.
	largest = 500
	// westernmost is the UTC offset in hours of the first of three time zones. The morning is then between 9 and 11 o'clock,
	// and everybody's shift is still to begin.
	westernmost = -1
)

// The history begins with the previous month, which is the latest pay run that has ended, and goes on until today.
var (
	today      = attendance.DateOf(morning)
	monthStart = attendance.DateOf(morning.AddDate(0, -1, 1-morning.Day()))
	monthEnd   = attendance.DateOf(morning.AddDate(0, 0, -morning.Day()))
	history    = int(today - monthStart)
)

// managerOf returns the number of a company's first person. The small companies have seven or eight people.
func managerOf(company int) int {
	if company == 0 {
		return 0
	}
	return largest + (company-1)*(people-largest)/(companies-1)
}

// These three must agree with populationFile.
func companyID(n int) string    { return fmt.Sprintf("c%05d", n) }
func employeeID(n int) string   { return fmt.Sprintf("e%07d", n) }
func sessionToken(n int) string { return fmt.Sprintf("pcs_%042dA", n) }

// seed inserts the companies with their people and punches, and has the product fold their days. One statement runs at a
// time, so that every run puts the rows on the same pages.
func seed(t *testing.T, admin *pgx.Conn, operatorURL string) {
	text, err := os.ReadFile(populationFile)
	check(t, err)
	bounds := make([]int, companies+1)
	for company := range bounds {
		bounds[company] = managerOf(company)
	}
	args := pgx.NamedArgs{"home": home, "bounds": bounds, "offset": westernmost, "history": history, "first": monthStart.String()}
	executeEach(t, admin, string(text), args)
	vacuum(t, admin)

	db := openStore(t, operatorURL, newTelemetry(t))
	defer db.Close()
	for company := range companies {
		days := fold.Settlement{Home: home, Company: companyID(company), From: monthStart, To: today, Refold: true}
		check(t, days.Run(t.Context(), store.Present{DB: db}))
	}
	// This leaves the notes that a node renews each night for a large company.
	nightly := fold.Settlement{Home: home, Company: companyID(0), From: monthStart, To: today}
	check(t, nightly.Run(t.Context(), store.Present{DB: db}))
	if got, want := queryValue[int](t, admin, `SELECT count(*) FROM days`), people*(history+1); got != want {
		t.Fatalf("the seed has %d days, want %d", got, want)
	}
	vacuum(t, admin)
}

// vacuum does what autovacuum would have done during the month. It skips empty tables, because plans made for them would
// scan whole tables once they fill.
func vacuum(t *testing.T, admin *pgx.Conn) {
	// ANALYZE takes a random sample of 300 rows for each unit of the target. With a sample that holds every row, the
	// statistics, and so the plans, are the same in every run.
	rows := queryValue[int](t, admin, `SELECT greatest((SELECT count(*) FROM punches), (SELECT count(*) FROM days))`)
	execute(t, admin, fmt.Sprintf(`SET default_statistics_target = %d`, rows/300+1))
	tables := queryValue[string](t, admin, `SELECT string_agg(relname, ', ' ORDER BY relname) FROM pg_stat_user_tables
		WHERE pg_relation_size(relid) > 0`)
	execute(t, admin, `VACUUM (FREEZE, ANALYZE) `+tables)
}
