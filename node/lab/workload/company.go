package workload

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/internal/zone"
)

// Each journey has its own employees, so that no journey can make another one's write invalid.
const (
	owner     = "olga"
	corrected = "cora"
	planned   = "paul"
	absent    = "leah"
	imported  = "ivan"
	signer    = "sam"
	earner    = "walt"
	// punchers is the number of employees who punch. Each punches rarely enough for her day to stay small.
	punchers = 12
)

var claimants = []string{"carl", "cleo"}

func puncher(number int) string { return fmt.Sprintf("p%02d", number%punchers) }

// company is one company with what its users remember.
type company struct {
	*Workload
	id     string
	today  time.Time         // when the company was created, in its zone
	tokens map[string]string // by employee
	newest bool              // see withNewestRules
	// deliveredBefore is how many deliveries its webhook had got when the database was restored.
	deliveredBefore int

	mu       sync.Mutex // guards the fields below
	counters map[Kind]int
	progress map[Activity]time.Time
	dayOwed  bool               // a punch was acknowledged after the feed's latest day
	sessions map[string]string  // the token of each sign-in, by its key
	paid     map[period]payFile // as they were read after the closing
	worked   time.Duration      // by the earner
	outbox   []intent           // the punches that devices must still send
	feed     []change
}

func newCompany(w *Workload, id string) *company {
	return &company{
		Workload: w, id: id, tokens: make(map[string]string), counters: make(map[Kind]int),
		progress: make(map[Activity]time.Time), sessions: make(map[string]string), paid: make(map[period]payFile),
	}
}

// setupTimeout is many times what a company's setup takes across distant regions.
const setupTimeout = 2 * time.Minute

var signInCode = regexp.MustCompile(`\b[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}\b`)

// create takes the steps that only an operator can take, and then lets the owner set the company up.
func (c *company) create(ctx context.Context, region, zoneName string) error {
	ctx, cancel := context.WithTimeout(ctx, c.cfg.slowed(setupTimeout))
	defer cancel()
	location, err := zone.Load(zoneName)
	if err != nil {
		return err
	}
	c.today = time.Now().In(location)

	var output []byte
	for _, args := range [][]string{
		{"company", "create", c.id, "--name=" + c.id, "--home-region=" + region, "--time-zone=" + zoneName},
		{"webhook", "add", c.id, "payroll", c.receiver.url, "--private"},
		{"enrol", "owner", c.id, owner, "--owner-name=" + owner},
	} {
		if output, err = c.cfg.Operate(ctx, args...); err != nil {
			return fmt.Errorf("%s %s %s: %w\n%s", args[0], args[1], c.id, err, output)
		}
	}
	if err := c.redeem(ctx, owner, string(signInCode.Find(output))); err != nil {
		return err
	}
	return c.hireStaff(ctx)
}

// rules returns the requests that give the company its sites, its jobs and a work pattern.
func (c *company) rules() []request {
	since := c.date(-2 * pastDays)
	shift := object{"start": "13:00", "end": "23:00"}
	settings := object{
		"effective_from": since, "zone": c.today.Location().String(), "open_on_holidays": true,
		"workplace": object{
			"jobs":  []object{{"job": "bar", "name": "Bar"}},
			"sites": []object{{"site": "main", "name": "Main"}, {"site": "far", "name": "Far", "zone": "Asia/Shanghai"}},
		},
	}
	if c.newest {
		shift["start_window_minutes"] = 30
		settings["usual_lunch"] = object{"start": "12:00", "end": "12:30"}
		settings["outside_shift"] = object{"short_lunch": true}
		settings["time_off"] = object{"worked": []string{"trip"}}
		settings["pay"] = object{"overtime_tiers": []object{{"basis": "rest_day", "multiplier": 2}, {"basis": "holiday", "multiplier": 3}}}
	}
	return []request{
		c.asOwner("PUT /v1/company", object{"sign_off": true}),
		c.asOwner("POST /v1/roster/settings?rebuild=1", settings),
		c.asOwner("POST /v1/roster/schedules?rebuild=1", object{"schedule": "late", "effective_from": since, "cycle_start": since, "cycle": []object{shift}}),
		// With these two, neither a closing nor a new holiday changes the run in which managers sign off.
		c.asOwner("PUT /v1/periods/open", object{"from": c.date(-2), "to": c.date(-1), "closed": false}),
		c.asOwner("POST /v1/company/holidays", object{"country": "DE"}),
		c.asOwner("PUT /v1/shifts/options", json.RawMessage(rotaOptions)),
		c.asOwner("PUT /v1/leave-allowances", json.RawMessage(allowances)),
	}
}

func (c *company) hireStaff(ctx context.Context) error {
	withPhones := append([]string{corrected, absent}, claimants...)
	names := append([]string{planned, imported, signer, earner}, withPhones...)
	for number := range punchers {
		names = append(names, puncher(number))
	}
	var staff []object
	for _, name := range names {
		staff = append(staff, object{"employee": name, "name": name, "active_from": c.date(-pastDays), "postings": c.date(-pastDays) + "/main/bar"})
	}
	pattern := []object{{"employee": earner, "schedule": "late", "from": c.date(-pastDays)}}
	for _, r := range append(c.rules(), c.asOwner("POST /v1/roster/employees?rebuild=1", staff), c.asOwner("POST /v1/roster/assignments?rebuild=1", pattern)) {
		if _, err := c.api.fetch(ctx, r); err != nil {
			return err
		}
	}
	for _, name := range withPhones {
		code, err := c.invite(ctx, name)
		if err != nil {
			return err
		}
		if err := c.redeem(ctx, name, code); err != nil {
			return err
		}
	}
	return nil
}

// invitation is a request for a sign-in code. Like every change, it needs the company's lock.
func (c *company) invitation(employee string) request {
	return c.asOwner("POST /v1/invitations", object{"employees": []string{employee}})
}

// invite returns a new sign-in code. The ledger does not record invitations, because each retry is meant to make one more.
func (c *company) invite(ctx context.Context, employee string) (string, error) {
	var made struct{ Invitations [1]struct{ Code string } }
	err := c.api.fetchJSON(ctx, c.invitation(employee), &made)
	if err == nil {
		c.advance(Saving)
	}
	return made.Invitations[0].Code, err
}

func (c *company) redeem(ctx context.Context, employee, code string) error {
	c.tokens[employee] = newToken()
	_, err := c.api.fetch(ctx, request{line: "POST /v1/session", body: object{"code": code, "token": c.tokens[employee]}})
	return err
}

func (c *company) as(employee, line string, body any) request {
	return request{token: c.tokens[employee], line: line, body: body}
}

func (c *company) asOwner(line string, body any) request { return c.as(owner, line, body) }

// date returns a date, counted from the day on which the company was created.
func (c *company) date(days int) string { return c.today.AddDate(0, 0, days).Format(time.DateOnly) }

// next numbers the writes of a kind from 0.
func (c *company) next(kind Kind) int {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.counters[kind]++
	return c.counters[kind] - 1
}

func (c *company) advance(activity Activity) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.progress[activity] = time.Now()
	switch {
	case activity == Folding:
		c.dayOwed = false
	case activity == Punching && !c.dayOwed:
		c.dayOwed = true
		c.progress[Folding] = time.Now()
	}
}

func (c *company) last(activity Activity) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	if activity == Folding && !c.dayOwed {
		return time.Now()
	}
	return c.progress[activity]
}

func randomBytes(n int) []byte {
	random := make([]byte, n)
	_, _ = rand.Read(random) // it never fails
	return random
}

func newToken() string { return "pcs_" + base64.RawURLEncoding.EncodeToString(randomBytes(32)) }

// newID returns a UUID of version 7 with the current time.
func newID() string { return idAt(time.Now()) }

func idAt(at time.Time) string {
	ms := at.UnixMilli()
	return fmt.Sprintf("%08x-%04x-7000-8000-%x", ms>>16, ms&0xffff, randomBytes(6))
}
