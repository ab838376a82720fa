package audit

import (
	"bytes"
	"context"
	"encoding/json/v2"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
)

// DaysWithin is how long days may lag behind their punches. After the death of a node another one folds its days within
// a minute.
const DaysWithin = time.Minute

// daysEvery is the pause between two comparisons. A node folds a punch a second after its receipt.
const daysEvery = time.Second

// wrongDay is a stored day that is not the day of a rebuild.
type wrongDay struct {
	Company  string `json:"company"`
	Employee string `json:"employee"`
	Date     string `json:"date"`
	What     string `json:"what"`
}

// CompareDays compares the stored days of the ledger's companies with a rebuild, which the product's own command makes
// without writing. The audit has shown before that the punches are right. Nodes fold punches after their receipts, so
// CompareDays asks for the companies with a difference again until none is left or within has passed.
func (r *Report) CompareDays(ctx context.Context, binary, databaseURL string, within time.Duration) error {
	if r.first.IsZero() {
		return nil // without a punch there are no days
	}
	end := time.Now().Add(within)
	for companies := r.companies; ; {
		days, wrong, err := r.compareOnce(ctx, binary, databaseURL, companies)
		if err != nil {
			return err
		}
		r.Days = max(r.Days, days) // the first comparison has all companies
		if len(wrong) == 0 {
			return nil
		}
		if time.Now().After(end) {
			for _, d := range wrong {
				r.add(WrongDay, identity{d.Company, d.Employee, d.Date}, d.What)
			}
			r.finish()
			return nil
		}
		companies = nil
		for _, d := range wrong {
			companies = append(companies, d.Company)
		}
		slices.Sort(companies)
		companies = slices.Compact(companies)
		if !routine.Sleep(ctx, daysEvery) {
			return context.Cause(ctx)
		}
	}
}

// compareOnce runs `punchclock attendance check`.
func (r *Report) compareOnce(ctx context.Context, binary, databaseURL string, companies []string) (days int, wrong []wrongDay, err error) {
	const day = 24 * time.Hour // a punch counts for a date that is at most one off in UTC
	args := []string{"attendance", "check", "--json", "--from=" + r.first.Add(-day).Format(time.DateOnly), "--to=" + r.last.Add(day).Format(time.DateOnly)}
	cmd := exec.CommandContext(ctx, binary, append(args, companies...)...)
	cmd.Env = append(os.Environ(), "PUNCHCLOCK_DATABASE_URL="+databaseURL) // other accounts can read arguments
	text, err := cmd.Output()
	if ctx.Err() != nil {
		return 0, nil, fmt.Errorf("audit: days: %w", context.Cause(ctx))
	}
	var answer struct {
		Days        int        `json:"days"`
		Differences []wrongDay `json:"differences"`
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && len(text) == 0 {
		return 0, nil, fmt.Errorf("audit: days: %w\n%s", err, bytes.TrimSpace(exit.Stderr))
	} else if err != nil && !ok {
		return 0, nil, fmt.Errorf("audit: days: %w", err)
	}
	if err := json.Unmarshal(text, &answer); err != nil {
		return 0, nil, fmt.Errorf("audit: days: %w", err)
	}
	return answer.Days, answer.Differences, nil
}
