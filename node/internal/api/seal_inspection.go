package api

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/auth"
	"github.com/punchclock/punchclock/node/internal/access/credential"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/seal/inspection"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	maxInspectedDates = 31
	// inspectDays reads people in steps of inspectedStep, until it finds someone at the link's sites or has read
	// maxInspected people.
	inspectedStep = 50
	maxInspected  = 1000
	// maxComparedBytes bounds the stored statements of one person that a page is compared with, so that a flood of punches
	// cannot make the page time out. It is enough for hundreds of ordinary amendments.
	maxComparedBytes = 4 << 20
)

func (a *API) readInspections(c *call, company string, log bool) (links inspection.Links, uses []inspection.Use, err error) {
	err = a.deps.Homes.AtHome(c.ctx, company, func(home string) (err error) {
		links, uses, err = a.store.Inspections(c.ctx, home, company, log)
		return err
	})
	return links, uses, err
}

func (a *API) inspections(c *call) (reply, error) {
	if p := c.parameters(); p.err != nil {
		return reply{}, p.err
	}
	links, uses, err := a.readInspections(c, c.caller.Company, true)
	if err != nil {
		return reply{}, err
	}
	type listed struct {
		inspection.Link
		Cause credential.Wait `json:"waits,omitempty"`
	}
	var active []listed
	for _, link := range links.Active(c.at) {
		link.Hash = ""
		active = append(active, listed{link, link.Waits})
	}
	return c.answerDerived(struct {
		Links []listed         `json:"links"`
		Log   []inspection.Use `json:"log"`
	}{active, uses}, 0)
}

func (a *API) addInspection(c *call) (reply, error) {
	var body struct {
		inspection.Grant
		Days int `json:"days"`
	}
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	co, err := a.freshCompany(c)
	if err != nil {
		return reply{}, err
	}
	link, key, err := inspection.NewLink(body.Grant, body.Days, co.On(co.today()).Workplace, c.at)
	if err == nil {
		err = a.store.EditInspections(c.ctx, c.by(), c.caller.Company, func(all *inspection.Links) (inspection.Use, error) { return all.Add(link, c.at) })
	}
	link.Hash = ""
	if err != nil {
		return reply{}, err
	}
	// The key goes in the URL's fragment, which browsers do not send to servers, so it cannot end up in a log.
	return c.answerChange(struct {
		inspection.Link
		Path string `json:"path"`
	}{link, "/inspect#" + url.Values{"company": {c.caller.Company}, "key": {key}}.Encode()}, false)
}

func (a *API) endInspection(c *call) (reply, error) {
	return reply{status: http.StatusNoContent}, a.store.EditInspections(c.ctx, c.by(), c.caller.Company, func(all *inspection.Links) (inspection.Use, error) {
		return all.End(c.r.PathValue("id"))
	})
}

// inspecting wraps a handler for inspectors. It finds the inspection link whose key is the bearer token, and makes that
// link the caller. This caller has no role.
func (a *API) inspecting(answer func(*call, *inspection.Link) (reply, error)) handler {
	return func(c *call) (reply, error) {
		company := c.r.URL.Query().Get("company")
		if !punch.ValidCompany(company) || bearer(c.r) == "" {
			return reply{}, inspection.ErrNoLink()
		}
		links, _, err := a.readInspections(c, company, false)
		if err != nil && punch.CodeOf(err) != punch.UnknownCompany {
			return reply{}, err
		}
		link, err := links.Find(bearer(c.r), c.at)
		link.Hash = ""
		if err != nil {
			return reply{}, err
		}
		c.caller = auth.Identity{Company: company, Subject: "inspection:" + link.ID}
		c.inspector = true
		return answer(c, &link)
	}
}

// logInspection records a use of an inspection link. It must be called before the response is sent, so that an inspector
// reads nothing without a log entry.
func (a *API) logInspection(c *call, use inspection.Use) error {
	return a.store.LogInspection(c.ctx, c.by(), c.caller.Company, use)
}

func (a *API) inspect(c *call, link *inspection.Link) (reply, error) {
	if p := c.parameters("company"); p.err != nil {
		return reply{}, p.err
	}
	body := struct {
		*inspection.Link
		Company   string            `json:"company"`
		SiteNames map[string]string `json:"site_names"`
		Keys      []string          `json:"keys"`
		Periods   []wireSeal        `json:"periods"`
	}{Link: link, Keys: a.deps.Sealer.Keys().Public(), SiteNames: make(map[string]string)}
	co, err := a.freshCompany(c)
	if err != nil {
		return reply{}, err
	}
	for i, w := 0, co.On(co.today()).Workplace; w != nil && i < len(w.Sites); i++ {
		body.SiteNames[w.Sites[i].ID] = w.Sites[i].Name
	}
	var periods []seal.Period
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		profile, _, err := a.store.Profile(c.ctx, home, c.caller.Company, board.Look{})
		body.Company = cmp.Or(profile.Name, c.caller.Company)
		if err == nil {
			periods, err = a.store.SealPeriods(c.ctx, home, c.caller.Company)
		}
		return err
	})
	for i := range periods {
		if p := &periods[i]; link.SealedFiles && p.Closed && link.Covers(p.From, p.To) {
			body.Periods = append(body.Periods, a.wireSeal(p))
		}
	}
	if err == nil {
		err = a.logInspection(c, link.Use("opened"))
	}
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

func (a *API) inspectDays(c *call, link *inspection.Link) (reply, error) {
	p := c.parameters("company", "from", "to", "cursor")
	use := link.Use("days")
	use.From, _ = p.date("from")
	use.To, _ = p.date("to")
	after := p.cursor()
	if use.To < use.From || use.To-use.From >= maxInspectedDates || !link.Covers(use.From, use.To) {
		p.fail(punch.InvalidField("from", "and to must name up to %d of the link's dates, %s to %s", maxInspectedDates, link.From, link.To))
	}
	if p.err != nil {
		return reply{}, p.err
	}
	co, err := a.freshCompany(c)
	if err == nil {
		err = a.logInspection(c, use)
	}
	if err != nil {
		return reply{}, err
	}
	body := struct {
		People []inspection.EmployeeView `json:"people"`
		Next   string                    `json:"next,omitempty"`
		wireComplete
	}{wireComplete: co.complete(use.To)}
	deadline := time.Now().Add(a.cfg.Tempo.Limit(appDeadline / 3))
	err = a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) error {
		for seen := 0; seen == 0 || (len(body.People) == 0 && seen < maxInspected && time.Now().Before(deadline)); seen += inspectedStep {
			ids, err := a.store.SealedPeople(c.ctx, home, c.caller.Company, after, inspectedStep)
			body.Next = ""
			if err != nil || len(ids) == 0 {
				return err
			}
			evidence, err := a.store.Evidence(c.ctx, home, c.caller.Company, ids, use.From, use.To)
			if err != nil {
				return err
			}
			body.People = link.People(evidence)
			if err := a.compareWithSeals(c, home, &use, body.People, evidence.Names); err != nil {
				return err
			}
			after = ids[len(ids)-1]
			if len(ids) < inspectedStep {
				return nil
			}
			body.Next = nextAfter(after)
		}
		return nil
	})
	if err != nil {
		return reply{}, err
	}
	return c.answerDerived(body, 0)
}

// compareWithSeals marks the corrections that differ from their sealed statements. The view comes from the live rows, and
// an inspector would otherwise take a rewritten author in a sealed period for the sealed one.
func (a *API) compareWithSeals(c *call, home string, use *inspection.Use, views []inspection.EmployeeView, names map[string]string) error {
	ids := inspection.Corrected(views)
	if len(ids) == 0 {
		return nil
	}
	periods, err := a.store.SealPeriods(c.ctx, home, c.caller.Company)
	read := make(map[string]int)
	for i := range periods {
		p := &periods[i]
		var from int64
		for more := p.From <= use.To && use.From <= p.To; more && err == nil; {
			var rows []seal.Row
			rows, more, err = a.store.Statements(c.ctx, home, c.caller.Company, p.Name, ids, from)
			for j := range rows {
				inspection.CompareWithSeal(views, p, &rows[j], names)
				from = rows[j].Index + 1
				read[rows[j].Employee] += len(rows[j].Body)
			}
			ids = slices.DeleteFunc(ids, func(id string) bool { return read[id] > maxComparedBytes })
		}
	}
	return err
}

func (a *API) inspectFile(c *call, link *inspection.Link) (reply, error) {
	p := c.parameters("company", "since")
	q := c.fileQuery(p)
	if p.err != nil {
		return reply{}, p.err
	}
	if err := link.CheckFiles(); err != nil {
		return reply{}, err
	}
	return a.streamFile(c, q, link.Redact, func(period *seal.Period) error {
		if !link.Covers(period.From, period.To) {
			return punch.Errorf(punch.NotFound, "the period %s is not within the link's dates, %s to %s", q.Period, link.From, link.To)
		}
		use := link.Use("file")
		use.Period = period.Name
		use.From = period.From
		use.To = period.To
		return a.logInspection(c, use)
	})
}
