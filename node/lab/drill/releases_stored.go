package drill

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/lab/cluster"
)

// exportedDays reaches beyond the periods that the visitors and the workload close.
const exportedDays = 30

// quietCompanies returns all companies except those of the load, whose days keep changing until the ledger's audit compares them.
func (r *upgradeRun) quietCompanies(ctx context.Context) ([]string, error) {
	all, err := selectColumn[string](ctx, r.target, `SELECT company_id FROM companies ORDER BY 1`)
	return slices.DeleteFunc(all, func(id string) bool {
		return slices.ContainsFunc(r.state.Companies, func(c cluster.Company) bool { return c.ID == id })
	}), err
}

// checkStored has the running release compare the stored days with its own calculation, and verify their seals.
func (r *upgradeRun) checkStored(ctx context.Context) error {
	companies, err := r.quietCompanies(ctx)
	if err != nil {
		return err
	}
	args := append([]string{"attendance", "check", "--seal-key-file=" + r.environment.SealKeyFile()}, companies...)
	return eventually(ctx, func() error { return r.run(ctx, args...) })
}

// checkServed asks for each company's totals, which a node refuses if it cannot read one of the company's rules.
func (r *upgradeRun) checkServed(ctx context.Context) error {
	companies, err := r.quietCompanies(ctx)
	if err != nil {
		return err
	}
	from, to := exportedDates()
	for _, company := range companies {
		token, err := r.environment.ManagerToken(ctx, company)
		if err != nil {
			return err
		}
		if _, err := awaitResponse(ctx, token, r.pioneer.PublicURL+"/v1/totals?from="+from+"&to="+to, http.StatusOK, ""); err != nil {
			return fmt.Errorf("%s: %w", company, err)
		}
	}
	return nil
}

// checkExports compares each company's exports with those after a rebuild of their dates.
func (r *upgradeRun) checkExports(ctx context.Context) error {
	companies, err := r.quietCompanies(ctx)
	if err != nil {
		return err
	}
	from, to := exportedDates()
	for _, company := range companies {
		token, err := r.environment.ManagerToken(ctx, company)
		if err != nil {
			return err
		}
		stored, err := r.export(ctx, token, from, to)
		if err != nil {
			return fmt.Errorf("%s: %w", company, err)
		}
		if err := r.run(ctx, "attendance", "rebuild", company, "--from="+from, "--to="+to); err != nil {
			return err
		}
		rebuilt, err := r.export(ctx, token, from, to)
		if err != nil {
			return fmt.Errorf("%s: %w", company, err)
		}
		if !slices.Equal(stored, rebuilt) {
			return fmt.Errorf("%s had the rows %q, and after a rebuild has %q", company, missingFrom(rebuilt, stored), missingFrom(stored, rebuilt))
		}
	}
	return nil
}

func exportedDates() (from, to string) {
	today := time.Now().UTC()
	return today.AddDate(0, 0, -exportedDays).Format(time.DateOnly), today.AddDate(0, 0, 1).Format(time.DateOnly)
}

// missingFrom returns the first few rows that a list lacks.
func missingFrom(list, rows []string) string {
	missing := slices.DeleteFunc(slices.Clone(rows), func(row string) bool { return slices.Contains(list, row) })
	return strings.Join(missing[:min(len(missing), 3)], "\n")
}

// export returns the rows of a company's days and totals, without the last line of each, which says when it was made.
func (r *upgradeRun) export(ctx context.Context, token, from, to string) (rows []string, _ error) {
	for _, kind := range []string{"days", "totals"} {
		url := r.pioneer.PublicURL + "/v1/export/" + kind + "?from=" + from + "&to=" + to
		file, err := awaitResponse(ctx, token, url, http.StatusOK, endOfExport)
		if err != nil {
			return nil, err
		}
		file, _, _ = strings.Cut(file, endOfExport)
		rows = append(rows, strings.Split(file, "\n")...)
	}
	return rows, nil
}

// endOfExport begins the last line of an export that is whole.
const endOfExport = "\n#end"
