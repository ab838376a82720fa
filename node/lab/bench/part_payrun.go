package bench

import (
	"context"
	"errors"
	"fmt"
	"time"
)

const sheetReaders = 2

// measurePayRun measures a month's timesheet, workbook and attendance report. The workbook is first made for a tenth of the
// people, to show whether the node's memory grows with the rows. Servers have both cores.
func measurePayRun(ctx context.Context, s *session, run *partRun) error {
	t := s.newSite(population{employees: 11_000, companies: 2, largest: 10_000, history: monthDays})
	if err := s.openSites(ctx, t); err != nil {
		return err
	}
	run.Ran = t.String()
	dates := "from=" + t.date(-monthDays) + "&to=" + t.date(-1)
	if err := errors.Join(t.bothCores(ctx), t.measureWorkbook(ctx, run, "payrun.workbook_small", companyID(1), dates),
		t.measureWorkbook(ctx, run, "payrun.workbook", companyID(0), dates)); err != nil {
		return err
	}
	for _, page := range []struct{ key, query string }{
		{"payrun.sheet", ""}, {"payrun.sheet_filter", "&filter=missing_punch"}, {"payrun.sheet_search", "&search=" + employeeID(t.largest-1)},
	} {
		path := "/v1/timesheets?fresh=1&" + dates + page.query
		r, err := s.generate(ctx, &job{Read: &readJob{
			URLs: []string{t.node().PublicURL + path}, Token: sessionToken(0), Readers: sheetReaders, Every: boardEvery, Duration: s.cmd.Round,
		}})
		if err != nil {
			return err
		}
		run.add(page.key, r.Read.P95.Seconds(), "`GET %s` by %d managers every %s; median %s of %d responses",
			path, sheetReaders, boardEvery, brief(r.Read.P50), r.Read.Answers)
	}
	return t.measureReport(ctx, run, companyID(1), dates)
}

func (t *site) measureReport(ctx context.Context, run *partRun, company, dates string) error {
	token, err := t.env.Token(ctx, company, "payroll", "clerk")
	if err != nil {
		return err
	}
	path := "/v1/attendance-report?fresh=1&" + dates
	took, err := t.timeDownload(ctx, "payrun.report", &readJob{URLs: []string{t.node().PublicURL + path}, Token: token, Readers: 1})
	if err != nil {
		return err
	}
	run.add("payrun.report", took.Seconds(), "`GET %s`, from the request to the last byte", path)
	return nil
}

// timeDownload times one request. With --profile, it also keeps the request's profile under the key of its figure.
func (t *site) timeDownload(ctx context.Context, key string, read *readJob) (took time.Duration, err error) {
	_, err = t.observe(ctx, slug(key), 5*time.Second, func() error {
		r, err := t.generate(ctx, &job{Read: read})
		took = r.Read.Took
		return err
	})
	return took, err
}

func (t *site) measureWorkbook(ctx context.Context, run *partRun, key, company, dates string) error {
	token, tokenErr := t.env.Token(ctx, company, "payroll", "clerk")
	before, err := residentOf(t.node().PID())
	if err := errors.Join(tokenErr, err); err != nil {
		return err
	}
	read := readJob{URLs: []string{fmt.Sprint(t.node().PublicURL, "/v1/payroll/export?format=xlsx&", dates)}, Token: token, Readers: 1}
	var took time.Duration
	done := make(chan error, 1)
	go func() {
		var err error
		took, err = t.timeDownload(ctx, key, &read)
		done <- err
	}()
	highest, err := watchMemory(ctx, []int{t.node().PID()}, done)
	if err != nil {
		return err
	}
	run.add(key, took.Seconds(), "from the request to the last byte")
	run.add(key+"_memory", mebi(highest), "the node's peak resident memory; it had %.0f MiB before", mebi(before))
	return nil
}
