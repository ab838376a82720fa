package api

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	// maxPeople is the most people in one response, which is then about 200 kB. A kiosk stores the whole company on its
	// disk.
	maxPeople = 2000
	// maxPINChecks limits concurrent PIN checks, so that hashing uses at most 80 MB. Four checks take 120 ms of processor
	// time.
	maxPINChecks = 4
	// maxWrongPINs is how many wrong PINs a node accepts for one employee within pinWindow. At this rate it takes a day
	// to guess a PIN of four digits, and no employee is locked out for longer than a minute.
	maxWrongPINs = 5
	pinWindow    = time.Minute
	// pinPatience is how long a PIN check waits for a free slot. It is short because a kiosk gives up after 3 s, and
	// because waiting checks count towards the limit on concurrent reads.
	pinPatience = time.Second
)

// wirePerson is what a kiosk knows of an employee.
type wirePerson struct {
	Employee string            `json:"employee"`
	Name     string            `json:"name"`
	Zone     string            `json:"zone,omitempty"`
	Badges   []string          `json:"badges,omitempty"`
	PIN      bool              `json:"pin,omitzero"`
	CodeKeys map[string]string `json:"code_keys"`
	Jobs     []string          `json:"jobs,omitempty"` // only if there is a choice
	// OtherSite is set if both the person and the kiosk have a site, and the two differ.
	OtherSite bool `json:"other_site,omitzero"`
}

// wirePeople is a page of a kiosk's list.
type wirePeople struct {
	Zone     string            `json:"zone"`
	SiteZone string            `json:"site_zone,omitempty"`
	Device   string            `json:"device_name,omitempty"`
	Jobs     map[string]string `json:"jobs,omitempty"`
	People   []wirePerson      `json:"people"`
	Next     string            `json:"next,omitempty"`
}

// post applies a person's posting to p. It sets the site's time zone unless the person has her own, and lists her jobs if
// choose is set and she has more than one.
func (w *wirePeople) post(p *wirePerson, posting attendance.Posting, workplace *attendance.Workplace) {
	if site := workplace.Site(posting.Site); site != nil {
		p.Zone = cmp.Or(p.Zone, site.Zone)
	}
	jobs := slices.DeleteFunc(posting.Jobs, func(id string) bool { return workplace.Job(id) == nil || workplace.Job(id).Retired })
	if len(jobs) < 2 {
		return
	}
	p.Jobs = jobs
	for _, id := range jobs {
		w.Jobs[id] = workplace.Job(id).Name
	}
}

// codeKeys derives an employee's keys for kiosk codes from her secret. It returns the keys of this week and the next,
// indexed by the number of the week since 1970, so that a stolen device holds no key that is valid for longer.
func codeKeys(secret string, now time.Time) map[string]string {
	keys := make(map[string]string, 2)
	for week := now.Unix() / int64(7*24*time.Hour/time.Second); len(keys) < 2; week++ {
		name := strconv.FormatInt(week, 10)
		mac := hmac.New(sha256.New, []byte(secret))
		_, _ = mac.Write([]byte(name)) // a hash never fails
		keys[name] = base64.RawURLEncoding.EncodeToString(mac.Sum(nil)[:18])
	}
	return keys
}

// people answers GET /v1/people with the list by which a kiosk recognizes employees, even while it is offline.
func (a *API) people(c *call) (reply, error) {
	p := c.parameters("cursor", "limit", "fresh")
	after := p.cursor()
	limit := p.limit(maxPeople)
	look := a.freshness(p)
	if p.err != nil {
		return reply{}, p.err
	}
	var (
		co    company
		list  []roster.Person
		facts store.KioskFacts
		age   time.Duration
	)
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		if co, err = a.company(c, home, look); err == nil {
			list, age, err = a.store.RosterPeople(c.ctx, home, roster.PeopleQuery{Company: c.caller.Company, After: after, Limit: limit + 1}, look)
		}
		if err == nil {
			last := after
			if len(list) > 0 {
				last = list[len(list)-1].Employee
			}
			facts, err = a.store.KioskFacts(c.ctx, home, c.caller.Company, after, last, look)
		}
		return err
	})
	if err != nil {
		return reply{}, err
	}
	today := co.today()
	settings := co.On(co.today())
	body := wirePeople{
		Zone: settings.Zone, Device: facts.Devices[c.caller.Subject], Jobs: map[string]string{}, People: make([]wirePerson, min(len(list), limit)),
	}
	site := settings.Workplace.SiteOf(c.caller.Subject)
	if site != nil {
		body.SiteZone = cmp.Or(site.Zone, settings.Zone)
		today = board.Today(c.at, settings, co.locationOf(body.SiteZone, today))
	}
	for i := range body.People {
		p := &list[i]
		posting := attendance.PostingOn(facts.Postings[p.Employee], today)
		body.People[i] = wirePerson{
			Employee: p.Employee, Name: p.Name, Zone: facts.Zones[p.Employee], Badges: p.Badges, PIN: p.PIN, CodeKeys: codeKeys(p.CodeSecret, c.at),
			OtherSite: site != nil && posting.Site != "" && posting.Site != site.ID,
		}
		body.post(&body.People[i], posting, settings.Workplace)
	}
	if len(list) > limit {
		body.Next = nextAfter(list[limit-1].Employee)
	}
	return c.answerDerived(body, max(age, co.age))
}

// codeKeysOfMe answers GET /v1/me/code-keys. With these keys an employee's phone generates codes for kiosks, even while
// it is offline.
func (a *API) codeKeysOfMe(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	var list []roster.Person
	err := a.deps.Homes.AtHome(c.ctx, c.caller.Company, func(home string) (err error) {
		q := roster.PeopleQuery{Company: c.caller.Company, Employee: c.caller.Employee, Limit: 1}
		list, _, err = a.store.RosterPeople(c.ctx, home, q, board.Look{})
		return err
	})
	if err == nil && len(list) == 0 {
		err = punch.Errorf(punch.NotFound, "the roster has no employee %s, and only people on the roster have a kiosk code", c.caller.Employee)
	}
	if err != nil {
		return reply{}, err
	}
	return c.answerChange(struct {
		Employee string            `json:"employee"`
		CodeKeys map[string]string `json:"code_keys"`
	}{list[0].Employee, codeKeys(list[0].CodeSecret, c.at)}, true)
}

// checkPIN answers POST /v1/people/{employee}/pin. An employee without a PIN needs none.
func (a *API) checkPIN(c *call) (reply, error) {
	employee := c.r.PathValue("employee")
	if !punch.ValidEmployee(employee) {
		return reply{}, punch.InvalidField("employee", punch.EmployeeRule)
	}
	if err := c.readBody(); err != nil {
		return reply{}, err
	}
	var body struct {
		PIN string `json:"pin"`
	}
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	hashes, err := a.store.PINHashes(c.ctx, c.caller.Company, []string{employee})
	if err != nil {
		return reply{}, readError(err)
	}
	hash, needed := hashes[employee]
	match := !needed
	if needed {
		if match, err = a.matchPIN(c, [2]string{c.caller.Company, employee}, hash, body.PIN); err != nil {
			return reply{}, err
		}
	}
	return c.answerChange(struct {
		Match bool `json:"match"`
	}{match}, true)
}

func (a *API) matchPIN(c *call, who [2]string, hash, pin string) (bool, error) {
	window, wait := a.wrongPINs.reserve(who, a.deps.Clock)
	if wait > 0 {
		return false, punch.Retryable(punch.RateLimited, wait, "too many wrong PINs of this employee within a minute", nil)
	}
	ctx, cancel := a.cfg.Tempo.WithTimeout(c.ctx, pinPatience)
	defer cancel()
	held, err := a.counterOf(c.limits.costly).take(ctx, c)
	if err != nil {
		a.wrongPINs.refund(who, window)
		return false, err
	}
	defer held.release()
	match := roster.CheckPIN(hash, pin)
	if match {
		a.wrongPINs.refund(who, window)
	}
	return match, nil
}

// guesses limits the guessing of PINs. It counts wrong PINs by company and employee in a fixed window of pinWindow, and
// forgets all counts when the window ends. The map therefore cannot outgrow the number of PINs that this node can check
// in one window. The counts are not shared, so each node allows maxWrongPINs.
type guesses struct {
	mu    sync.Mutex // guards the fields below
	wrong map[[2]string]int
	since time.Time
}

// reserve counts a guess as wrong before it is checked, so that simultaneous guesses cannot exceed the limit. It returns the
// start of the window, or how long the employee must wait. The clock is read under the lock, because a request that
// arrived earlier would look like a clock that was set back.
func (g *guesses) reserve(who [2]string, clock func() time.Time) (window time.Time, wait time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := clock()
	left := pinWindow - now.Sub(g.since)
	if left <= 0 || left > pinWindow { // the window is over, or the clock was set back
		g.wrong = make(map[[2]string]int)
		g.since = now
		left = pinWindow
	}
	if g.wrong[who] >= maxWrongPINs {
		return g.since, left
	}
	g.wrong[who]++
	return g.since, 0
}

// refund takes back a guess that was right or never checked.
func (g *guesses) refund(who [2]string, window time.Time) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.since.Equal(window) {
		return
	}
	g.wrong[who]--
	if g.wrong[who] == 0 {
		delete(g.wrong, who)
	}
}
