package bench

import (
	"context"
	_ "embed"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"golang.org/x/sync/errgroup"
)

// population is a seeded set of companies. Employees are numbered across all of them, and the first of each is its manager.
type population struct {
	employees, companies int
	largest              int  // employees of the first company; 0 leaves its size to chance
	history              int  // days of work before today
	equal                bool // all companies have the same size
	approvals            bool // time outside the shift needs approval, and every past working day has one
}

var (
	// aMonth has enough employees that nobody comes twice while CPU times are compared.
	aMonth = population{employees: 20_000, companies: 400, history: monthDays}
	// These differ only in their age. They are small, because each employee adds 1,826 days to the time of the build.
	fiveYears  = population{employees: 400, companies: 20, history: 5*365 + 1, approvals: true}
	firstMonth = population{employees: 400, companies: 20, history: monthDays, approvals: true}
	// The generator of presses gives each company the same load.
	tenCompanies  = population{employees: 200_000, companies: 10, equal: true}
	manyCompanies = population{employees: 25_000, companies: 5000}
)

const (
	// One employee in noShowEvery never comes.
	noShowEvery = 200
	// A population lives in the three time zones in which the hour is 6, 7 and 8 when it is built, and its shifts begin
	// at noon.
	firstHour = 6
)

//go:embed population.sql
var populationSQL string

//go:embed approvals.sql
var approvalsSQL string

func (p population) String() string {
	text := fmt.Sprintf("%d employees in %d companies with %d past days", p.employees, p.companies, p.history)
	if p.approvals {
		text += " of approvals"
	}
	return text
}

func (p population) scaled(by float64) population {
	scale := func(n int) int { return max(min(n, 10), int(float64(n)*by)) }
	p.employees = max(20, scale(p.employees))
	p.companies = scale(p.companies)
	p.largest = scale(p.largest)
	return p
}

// bounds returns the number of each company's first employee, and then the number of employees. Sizes are log-normal.
func (p population) bounds() []int {
	bounds := []int{0}
	if p.largest > 0 {
		bounds = append(bounds, p.largest)
	}
	random := rand.New(rand.NewPCG(1, 0))
	total := 0.0
	weights := make([]float64, p.companies+1-len(bounds))
	for i := range weights {
		weight := math.Exp(random.NormFloat64())
		if p.equal {
			weight = 1
		}
		total += weight
		weights[i] = total
	}
	spare := float64(p.employees - p.largest - len(weights)) // beyond the one employee that each company has
	for i, upTo := range weights {
		bounds = append(bounds, p.largest+i+1+int(math.Round(spare*upTo/total)))
	}
	return bounds
}

// These three must agree with population.sql.
func companyID(n int) string    { return fmt.Sprintf("c%05d", n) }
func employeeID(n int) string   { return fmt.Sprintf("e%07d", n) }
func sessionToken(n int) string { return fmt.Sprintf("pcs_%042dA", n) }

// whoComes returns the employee who makes the nth visit, and how often they have come before.
func whoComes(n, employees int) (employee, earlier int) {
	const prime = 2_654_435_761 // larger than any population, so its multiples reach everybody once
	coming := employees - employees/noShowEvery
	i := int(int64(n) * prime % int64(coming))
	return i + i/(noShowEvery-1), n / coming
}

// morningOf returns the UTC offset in hours of the westernmost zone of a population, and the date in all its zones.
func morningOf(built time.Time) (offset int, today time.Time) {
	offset = (firstHour-built.UTC().Hour()+36)%24 - 12
	return offset, built.UTC().Add(time.Duration(offset) * time.Hour).Truncate(24 * time.Hour)
}

// seed inserts the population without its days, which only the product can write.
func (t *site) seed(ctx context.Context) error {
	offset, today := morningOf(t.built)
	args := pgx.NamedArgs{
		"home": regions[0], "bounds": t.bounds(), "offset": offset, "history": t.history,
		"first": today.AddDate(0, 0, -t.history).Format(time.DateOnly),
	}
	statements := strings.Split(populationSQL, ";\n\n")
	work, running := errgroup.WithContext(ctx)
	work.SetLimit(3)
	for _, statement := range statements[1:] {
		work.Go(func() error { return t.exec(running, statements[0]+"\n"+statement, args) })
	}
	if err := work.Wait(); err != nil {
		return err
	}
	if t.approvals {
		if err := t.exec(ctx, approvalsSQL); err != nil {
			return err
		}
	}
	return t.vacuum(ctx)
}

// vacuum does now what the database would otherwise do during a measurement. It skips empty tables, because plans made for
// them would scan whole tables once they fill.
func (t *site) vacuum(ctx context.Context) error {
	var tables string
	err := t.query(ctx, `SELECT string_agg(relname, ', ') FROM pg_stat_user_tables WHERE pg_relation_size(relid) > 0`, &tables)
	if err != nil {
		return err
	}
	return t.exec(ctx, "VACUUM ANALYZE "+tables)
}

// foldHistory rebuilds two halves of each company's dates at once, because a rebuild pauses for half of its time.
func (t *site) foldHistory(ctx context.Context) error {
	if t.history == 0 {
		return nil
	}
	work, ctx := errgroup.WithContext(ctx)
	work.SetLimit(4)
	for i := range t.population.companies {
		work.Go(func() error { return t.rebuild(ctx, i, -t.history, -t.history/2-1) })
		work.Go(func() error { return t.rebuild(ctx, i, -t.history/2, 0) })
	}
	return work.Wait()
}

// rebuild runs `attendance rebuild` for dates relative to today.
func (t *site) rebuild(ctx context.Context, company, from, to int) error {
	_, err := t.env.Run(ctx, "attendance", "rebuild", companyID(company), "--from="+t.date(from), "--to="+t.date(to),
		"--database-url="+t.env.OperatorURL(regions[0]))
	return err
}

func (t *site) date(fromToday int) string {
	_, today := morningOf(t.built)
	return today.AddDate(0, 0, fromToday).Format(time.DateOnly)
}
