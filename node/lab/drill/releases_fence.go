package drill

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
)

// An older node checks the deployment's version only when it starts. One that was frozen during the raise therefore goes on
// running, with a calculation that this release may have corrected. The drill gives it every reason to fold the days of a company,
// the witness. Comparing those days with a rebuild afterwards would not be enough, because a newer node may have replaced a wrong
// day by then, after a payroll program has taken it. So the drill reads each version of the days from the company's feed.

const (
	witnessID = "witness"
	// These employees each work one session. The first does so before the raise, and the second through the thawed node.
	earlyWorker   = "early"
	lateWorker    = "late"
	sessionLength = 2 * time.Hour

	noWrongDay  = "the thawed older node stores no wrong day"
	sessionNote = "after the raise, a session of %s counts as %v s"
)

// raiseBehindFrozenNode raises the version while the last older node is frozen, thaws that node, and upgrades it in the end.
func (r *upgradeRun) raiseBehindFrozenNode(ctx context.Context) error {
	// The node that commits a punch folds it, and a node commits the punches of its own region's companies.
	witness, err := r.createAtNoon(ctx, witnessID, r.straggler.Region)
	if err != nil {
		return err
	}
	if err := r.workSession(ctx, witness, earlyWorker); err != nil {
		return err
	}
	if err := r.settle(ctx, witness); err != nil {
		return err
	}

	if err := r.straggler.Freeze(); err != nil {
		return err
	}
	thawedAt, err := r.raise(ctx, witness)
	if err := errors.Join(err, r.straggler.Thaw()); err != nil {
		return err
	}
	r.checkThat("the thawed older node gives receipts", r.workSession(ctx, witness, lateWorker))
	r.checkThat("the thawed older node serves or refuses reads", r.provokeFolds(ctx, witness))

	// The drain of the restart ends the folds that the node has queued.
	r.checkThat("after the raise, the older release refuses to start", wantRefusal(r.replace(ctx, r.releases.older, r.straggler), olderRefusal))
	if err := r.replace(ctx, r.releases.own, r.straggler); err != nil {
		return err
	}
	r.checkThat(noWrongDay, r.checkVersions(ctx, witness, thawedAt))
	return nil
}

// olderRefusal is what the release before says about a database whose version it does not know.
const olderRefusal = "a newer release has finalized the database"

// raise raises the version, waits until all companies have had their corrections, and returns the position of the witness's feed.
func (r *upgradeRun) raise(ctx context.Context, witness noonCompany) (position int64, _ error) {
	// A frozen node keeps its connections to the database, which would make the command refuse.
	if err := r.run(ctx, "upgrade", "finalize", "--force"); err != nil {
		return 0, err
	}
	r.raised = true
	r.checkThat("after the raise, upgrade check refuses the rollback",
		wantRefusal(r.run(ctx, "upgrade", "check", "--to="+upgrade.PreviousRelease), "rollback is unsafe"))
	if err := r.awaitCorrections(ctx); err != nil {
		return 0, err
	}
	return r.endOfFeed(ctx, witness)
}

func (r *upgradeRun) awaitCorrections(ctx context.Context) error {
	return eventually(ctx, func() error {
		status, err := r.operate(ctx, "upgrade", "status")
		if err != nil || !strings.Contains(string(status), "every company has had them all") {
			return errors.Join(fmt.Errorf("upgrade status says:\n%s", status), err)
		}
		return nil
	})
}

// workSession punches through the older node alone. The punches are in the ledger, whose audit wants each of them stored once.
func (r *upgradeRun) workSession(ctx context.Context, c noonCompany, employee string) error {
	device, err := client.New(client.Config{Endpoints: []string{r.straggler.PublicURL}, Token: client.StaticToken(c.token), TotalTimeout: patience})
	if err != nil {
		return err
	}
	defer device.Close()
	sender := r.ledger.Recorded(c.id, r.straggler.Region, device)
	end := c.at.Truncate(time.Minute)
	for _, p := range []client.Request{{Employee: employee, Kind: punch.In, At: end.Add(-sessionLength)}, {Employee: employee, Kind: punch.Out, At: end}} {
		if _, err := sender.Punch(ctx, p.WithID()); err != nil {
			return err
		}
	}
	return nil
}

// settle has a newer node bring the company's days up to date.
func (r *upgradeRun) settle(ctx context.Context, c noonCompany) error {
	_, err := awaitResponse(ctx, c.token, r.pioneer.PublicURL+"/v1/export/totals?from="+c.date()+"&to="+c.date(), http.StatusOK, endOfExport)
	return err
}

// provokeFolds sends the older node reads that fold outdated days before they respond.
func (r *upgradeRun) provokeFolds(ctx context.Context, c noonCompany) error {
	dates := "?from=" + c.date() + "&to=" + c.date()
	for _, path := range []string{"/v1/export/days" + dates, "/v1/totals" + dates, "/v1/timesheets" + dates, "/v1/days?fresh=1"} {
		status, body, err := get(ctx, c.token, r.straggler.PublicURL+path)
		if err != nil {
			return err
		}
		if status != http.StatusOK && status != http.StatusServiceUnavailable {
			return fmt.Errorf("GET %s: %d %.300s; want status 200 or 503", path, status, body)
		}
	}
	return nil
}

func (r *upgradeRun) endOfFeed(ctx context.Context, c noonCompany) (int64, error) {
	last, err := selectColumn[int64](ctx, r.target, `SELECT coalesce(max(seq), 0) FROM changes WHERE company_id = $1`, c.id)
	if err != nil {
		return 0, err
	}
	return last[0], nil
}

// dayVersion is an entry of the feed, with the members of a day that the drill compares.
type dayVersion struct {
	Seq      int64  `json:"seq"`
	Kind     string `json:"kind"`
	Employee string `json:"employee"`
	Document struct {
		Totals map[string]any `json:"totals"`
		Inputs struct {
			Punches int `json:"punches"`
		} `json:"inputs"`
	} `json:"document"`
}

// checkVersions looks at the days that were stored after a position of the feed. The last version of each day must be that of a
// rebuild, and all earlier versions that had both punches must have its totals.
func (r *upgradeRun) checkVersions(ctx context.Context, c noonCompany, after int64) error {
	if err := r.settle(ctx, c); err != nil {
		return err
	}
	if err := r.run(ctx, "attendance", "check", c.id, "--from="+c.date(), "--to="+c.date()); err != nil {
		return err
	}
	feed, err := r.readFeed(ctx, c, after)
	if err != nil {
		return err
	}
	final := make(map[string]map[string]any)
	for _, v := range slices.Backward(feed) {
		if v.Kind != "day" || v.Document.Inputs.Punches != 2 {
			continue
		}
		if final[v.Employee] == nil {
			final[v.Employee] = v.Document.Totals
		}
		if !reflect.DeepEqual(v.Document.Totals, final[v.Employee]) {
			return fmt.Errorf("change %d gives %s the totals %v, but this release calculates %v", v.Seq, v.Employee, v.Document.Totals, final[v.Employee])
		}
	}
	if final[lateWorker] == nil {
		return fmt.Errorf("the punches that the thawed node took have no day: the feed has %+v", feed)
	}
	r.notes = append(r.notes, fmt.Sprintf(sessionNote, sessionLength, final[lateWorker]["worked_seconds"]))
	return nil
}

// readFeed returns all changes that are stored after a position.
func (r *upgradeRun) readFeed(ctx context.Context, c noonCompany, after int64) ([]dayVersion, error) {
	end, err := r.endOfFeed(ctx, c)
	if err != nil {
		return nil, err
	}
	token, err := r.environment.Token(ctx, c.id, "payroll", "payroll")
	if err != nil {
		return nil, err
	}
	var page struct {
		Changes []dayVersion `json:"changes"`
	}
	err = eventually(ctx, func() error {
		if err := r.state.Call(ctx, token, http.MethodGet, fmt.Sprint("/v1/changes?limit=1000&after=", after), "", &page); err != nil {
			return err
		}
		if int64(len(page.Changes)) < end-after {
			return fmt.Errorf("the feed has %d of the %d changes after change %d", len(page.Changes), end-after, after)
		}
		return nil
	})
	return page.Changes, err
}
