package sample

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/internal/plumbing/routine"
	"github.com/punchclock/punchclock/node/lab/cluster"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	loadTimeout = 10 * time.Minute
	attempts    = 10 // a second apart: a busy node asks callers to come back
	batch       = 500
	pinBatch    = 10 // hashing more PINs could outlast a request on a busy machine
)

type object = map[string]any

// Deployment is where a cafe is loaded, such as a *cluster.Environment.
type Deployment interface {
	State() cluster.State
	Token(ctx context.Context, company, role, subject string) (string, error)
}

type loader struct {
	*Cafe
	env              Deployment
	company, manager string
}

// Load sends the cafe to a company in the time zone of Now, and returns when its days are counted. Loading the same
// cafe again changes nothing.
func (c *Cafe) Load(ctx context.Context, env Deployment, company string) (err error) {
	ctx, cancel := context.WithTimeout(ctx, loadTimeout)
	defer cancel()
	l := &loader{Cafe: c, env: env, company: company}
	if l.manager, err = env.Token(ctx, company, "manager", Manager); err != nil {
		return err
	}
	for _, step := range []func(context.Context) error{l.sites, l.sharing, l.kiosk, l.roster, l.postings, l.punches, l.corrections, l.leave, l.settle} {
		if err := step(ctx); err != nil {
			return fmt.Errorf("sample company %s: %w", company, err)
		}
	}
	return nil
}

func (l *loader) call(ctx context.Context, token, method, path, body string, answer any) error {
	state := l.env.State()
	for i := 1; ; i++ {
		if err := state.Call(ctx, token, method, path, body, answer); err == nil || i == attempts || !routine.Sleep(ctx, time.Second) {
			return err
		}
	}
}

func (l *loader) post(ctx context.Context, token, path string, body any) error {
	return l.send(ctx, token, http.MethodPost, path, body)
}

func (l *loader) send(ctx context.Context, token, method, path string, body any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	var answer struct {
		Refused []any `json:"refused"`
	}
	if err = l.call(ctx, token, method, path, string(text), &answer); err == nil && len(answer.Refused) > 0 {
		err = fmt.Errorf("%s %s refused %v", method, path, answer.Refused)
	}
	return err
}

func (p pattern) schedule(from time.Time) object {
	clock := func(minute int) string { return fmt.Sprintf("%02d:%02d", minute/60, minute%60) }
	cycle := make([]object, len(p.days))
	for i, day := range p.days {
		if day != '-' {
			cycle[i] = object{"start": clock(p.start), "end": clock(p.end)}
			p.place(cycle[i], i)
		}
	}
	monday := from.AddDate(0, 0, -int(from.Weekday()+6)%7).Format(time.DateOnly)
	return object{
		"schedule": p.name, "effective_from": monday, "cycle_start": monday, "cycle": cycle,
		"grace": object{"late_minutes": 5}, "breaks": []object{{"after_minutes": 360, "minutes": 30, "deduct": true}},
		"overtime": object{"daily_after_minutes": 480},
	}
}

// sites and postings come before the punches, because they then apply from the beginning.
func (l *loader) sites(ctx context.Context) error {
	return l.send(ctx, l.manager, http.MethodPut, "/v1/company", object{"workplace": workplace})
}

func (l *loader) sharing(ctx context.Context) error {
	return l.send(ctx, l.manager, http.MethodPut, "/v1/shifts/options", object{"sharing": true})
}

func (l *loader) kiosk(ctx context.Context) error {
	return l.send(ctx, l.manager, http.MethodPut, "/v1/source-names/"+Kiosk, object{"name": "Front door"})
}

func (l *loader) postings(ctx context.Context) error {
	for _, p := range l.People {
		if err := l.send(ctx, l.manager, http.MethodPut, "/v1/employees/"+p.ID, p.posting()); err != nil {
			return err
		}
	}
	return nil
}

func (l *loader) roster(ctx context.Context) error {
	first := l.First.Format(time.DateOnly)
	lists := make(map[string][]object)
	add := func(kind string, entry object) { lists[kind] = append(lists[kind], entry) }
	for _, p := range patterns {
		add("schedules", p.schedule(l.First))
	}
	for i, p := range l.People {
		add("employees", object{"employee": p.ID, "name": p.Name, "team": p.Team, "email": p.ID + "@cafe.example", "active_from": first, "pin": PIN})
		add("badges", object{"employee": p.ID, "badge": fmt.Sprint(101 + i)})
		add("assignments", object{"employee": p.ID, "schedule": p.pattern.name, "from": first})
	}
	for _, e := range l.Exceptions {
		if e.Kind == Sick || e.Kind == Vacation {
			add("absences", object{"employee": e.Employee, "date": e.Date, "kind": e.Kind})
		}
	}
	for _, kind := range []string{"schedules", "employees", "badges", "assignments", "absences"} {
		size := batch
		if kind == "employees" {
			size = pinBatch
		}
		for part := range slices.Chunk(lists[kind], size) {
			if err := l.post(ctx, l.manager, "/v1/roster/"+kind+"?rebuild=1", part); err != nil {
				return err
			}
		}
	}
	return nil
}

// punches uploads as the kiosk, because old punches from a person's own token would be marked as back-dated.
func (l *loader) punches(ctx context.Context) error {
	token, err := l.env.Token(ctx, l.company, "kiosk", Kiosk)
	if err != nil {
		return err
	}
	cfg := client.Config{Token: client.StaticToken(token)}
	for _, n := range l.env.State().Nodes {
		cfg.Endpoints = append(cfg.Endpoints, n.PublicURL)
	}
	sender, err := client.New(cfg)
	if err != nil {
		return err
	}
	defer sender.Close()
	for part := range slices.Chunk(l.Punches, batch) {
		outcomes, err := sender.PunchBatch(client.WithWaiting(ctx, punch.Waiting{Source: Kiosk}), part)
		if err != nil {
			return err
		}
		for _, o := range outcomes {
			if o.Err != nil {
				return o.Err
			}
		}
	}
	return nil
}

func (l *loader) corrections(ctx context.Context) (err error) {
	for _, e := range l.Exceptions {
		token := l.manager
		reason := "Forgot to clock out, confirmed by the shift lead"
		if e.Kind == Requested {
			reason = "Sorry, I ran for the bus and forgot to clock out"
			if token, err = l.env.Token(ctx, l.company, "employee", e.Employee); err != nil {
				return err
			}
		} else if e.Kind != Corrected {
			continue
		}
		body := object{"id": e.out.ID.String(), "employee": e.Employee, "op": "add", "kind": "out", "at": e.out.At.Truncate(5 * time.Minute), "reason": reason}
		if err := l.post(ctx, token, "/v1/corrections", body); err != nil {
			return err
		}
	}
	return nil
}

// leave sets the allowances, and has Employee ask for a week off that nobody has decided yet.
func (l *loader) leave(ctx context.Context) error {
	const allowances = `{"allowances": [{"kind": "vacation", "days": 25}, {"kind": "sick"}]}`
	if err := l.call(ctx, l.manager, http.MethodPut, "/v1/leave-allowances", allowances, nil); err != nil {
		return err
	}
	token, err := l.env.Token(ctx, l.company, "employee", Employee)
	if err != nil {
		return err
	}
	monday := l.Now.AddDate(0, 0, 21-int(l.Now.Weekday()+6)%7)
	// The id depends on the week alone, so loading again later in the week is a replay and not an overlap.
	asked := at(monday.AddDate(0, 0, -21), 0).UnixMilli()
	return l.post(ctx, token, "/v1/leave-requests", object{
		"id": fmt.Sprintf("%08x-%04x-7000-8000-000000000000", asked>>16, asked&0xffff), "employee": Employee, "kind": Vacation,
		"from": monday.Format(time.DateOnly), "to": monday.AddDate(0, 0, 6).Format(time.DateOnly), "note": "My sister is getting married",
	})
}

// settle reads the totals four weeks at a time, which makes a node count any day that is out of date.
func (l *loader) settle(ctx context.Context) error {
	for to := l.Now; !to.Before(l.First); {
		from := max(to.AddDate(0, 0, -27).Format(time.DateOnly), l.First.Format(time.DateOnly))
		var totals struct {
			Unchecked string `json:"unchecked"`
		}
		path := fmt.Sprintf("/v1/totals?fresh=1&limit=%d&from=%s&to=%s", maxPeople, from, to.Format(time.DateOnly))
		if err := l.call(ctx, l.manager, http.MethodGet, path, "", &totals); err != nil {
			return err
		}
		if totals.Unchecked == "" {
			to = to.AddDate(0, 0, -28)
		} else if !routine.Sleep(ctx, time.Second) {
			return fmt.Errorf("days are still not counted (%s): %w", totals.Unchecked, context.Cause(ctx))
		}
	}
	return nil
}
