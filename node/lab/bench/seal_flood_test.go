package bench

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/punch"
)

// BenchmarkStatementFlood reports what one employee adds to the peak resident memory of a node. She sends 100,000 punches
// into a sealed period and then 40 more pairs, and requests her statements four times at once while payroll downloads the
// period's file. "unpaced" backdates each amendment, so that all 40 are sealed, as after weeks of flooding.
func BenchmarkStatementFlood(b *testing.B) {
	binary, err := cluster.Build(b.Context(), b.TempDir())
	if err != nil {
		b.Fatal(err)
	}
	for _, name := range []string{"paced", "unpaced"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				startSealFlood(b, binary).run(name == "paced")
			}
		})
	}
}

type sealFlood struct {
	*testing.B
	node          *cluster.Node
	db            *pgx.Conn
	anna, payroll string
	first         time.Time
}

func startSealFlood(b *testing.B, binary string) *sealFlood {
	b.Helper()
	f := &sealFlood{B: b, first: time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, -30)}
	setup := cluster.Setup{Engine: cluster.Postgres, NodesPerRegion: 1, CompaniesPerRegion: 1, Binary: binary}
	env, err := setup.Start(b.Context(), io.Discard, func(c *cluster.Config) {
		c.Regions, c.Seals, c.ExtraFlags = []string{"eu-west"}, true, []string{"--overload-wait=1h"}
		// The node must not inherit the setting with which scripts/go-env speeds up the compiler.
		c.ExtraEnv = func(*cluster.Node) []string { return []string{"GOGC=100"} }
	})
	f.must(err)
	b.Cleanup(func() { f.must(env.Close(context.Background())) })
	f.node = env.Nodes()[0]
	f.db, err = pgx.Connect(b.Context(), env.DatabaseURL("eu-west"))
	f.must(err)
	b.Cleanup(func() { f.must(f.db.Close(context.Background())) })
	f.anna, err = env.Token(b.Context(), "eu-west-co01", "employee", "anna")
	f.must(err)
	f.payroll, err = env.Token(b.Context(), "eu-west-co01", "payroll", "clerk")
	f.must(err)
	return f
}

func (f *sealFlood) must(err error) {
	f.Helper()
	if err != nil {
		f.Fatal(err)
	}
}

// call returns the size of a response. An employee retries when the node asks for it, but payroll's download must not need to.
func (f *sealFlood) call(token, method, path, body string) (int64, error) {
	for ; ; routine.Sleep(f.Context(), time.Second) {
		r, err := http.NewRequestWithContext(f.Context(), method, f.node.PublicURL+path, strings.NewReader(body))
		if err != nil {
			return 0, err
		}
		r.Header, r.Close = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}, true
		got, err := http.DefaultClient.Do(r)
		if err != nil {
			return 0, err
		}
		size, err := io.Copy(io.Discard, got.Body)
		if err := errors.Join(err, got.Body.Close()); err != nil || got.StatusCode == http.StatusOK {
			return size, err
		}
		if got.Header.Get("Retry-After") == "" || (token == f.payroll && method == http.MethodGet) {
			return 0, fmt.Errorf("%s %s: %s", method, path, got.Status)
		}
	}
}

func (f *sealFlood) number(sql string) (n int) {
	f.must(f.db.QueryRow(f.Context(), sql).Scan(&n))
	return n
}

func (f *sealFlood) await(sql string, above int) {
	for deadline := time.Now().Add(2 * time.Minute); f.number(sql) <= above; routine.Sleep(f.Context(), 100*time.Millisecond) {
		if time.Now().After(deadline) {
			f.Fatalf("%s is still not above %d", sql, above)
		}
	}
}

// punch sends alternating clock-ins and clock-outs until all are stored.
func (f *sealFlood) punch(from time.Time, n int, apart time.Duration) {
	var list []string
	for i := range n {
		list = append(list, fmt.Sprintf(`{"id":"%s","employee":"anna","kind":%q}`, punch.IDAt(from.Add(time.Duration(i)*apart)), []string{"in", "out"}[i%2]))
	}
	const stored = `SELECT count(*) FROM punches WHERE employee_id = 'anna'`
	for want := f.number(stored) + n; f.number(stored) < want; {
		_, err := f.call(f.anna, http.MethodPost, "/v1/punches/batch", `{"punches":[`+strings.Join(list, ",")+`]}`)
		f.must(err)
	}
}

func (f *sealFlood) closePeriod() {
	_, err := f.call(f.payroll, http.MethodPut, "/v1/periods/p", fmt.Sprintf(`{"from":%q,"to":%q,"closed":true,"accept_incomplete":true}`,
		f.first.Format(time.DateOnly), f.first.AddDate(0, 0, 27).Format(time.DateOnly)))
	f.must(err)
}

func (f *sealFlood) megabytes(name string) float64 {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", f.node.PID()))
	f.must(err)
	return float64(kilobytes(string(status), name)) / 1e6
}

func (f *sealFlood) run(paced bool) {
	const (
		amendments  = `SELECT count(*) FROM seals WHERE kind = 'amendment'`
		adjustments = `SELECT count(*) FROM adjustments`
	)
	f.closePeriod()
	f.await(`SELECT count(*) FROM seals`, 0)
	before := f.megabytes("VmRSS:")
	for i := range 100 {
		f.punch(f.first.Add(time.Duration(24+4*i)*time.Hour), 1000, 14*time.Second)
	}
	for i := range 40 {
		adjusted, amended := f.number(adjustments), f.number(amendments)
		f.punch(f.first.Add(time.Duration(20*24+3*i)*time.Hour), 2, time.Hour)
		f.await(adjustments, adjusted)
		if !paced || i == 39 { // the last pause ends in either case, so that the whole flood is sealed
			_, err := f.db.Exec(f.Context(), `UPDATE seals SET sealed_at = sealed_at - interval '2 days'`)
			f.must(err)
			f.await(amendments, amended)
		}
	}
	f.Logf("before the downloads the flood has added %.0f MB", f.megabytes("VmHWM:")-before)
	var readers sync.WaitGroup
	for range 4 {
		readers.Go(func() {
			if _, err := f.call(f.anna, http.MethodGet, "/v1/me/statements/p", ""); err != nil {
				f.Error(err)
			}
		})
	}
	size, err := f.call(f.payroll, http.MethodGet, "/v1/periods/p/statements", "")
	readers.Wait()
	f.must(err)
	added := f.megabytes("VmHWM:") - before
	f.ReportMetric(added, "MB-added")
	f.ReportMetric(float64(size)/1e6, "MB-file")
	f.ReportMetric(float64(f.number(amendments)), "amendments")
	if added > 300 {
		f.Errorf("the flood has added %.0f MB to the node, want at most 300", added)
	}
}
