package paytest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/api/apitest"
	"github.com/punchclock/punchclock/node/internal/testkit"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

var (
	seeds = flag.String("seeds", "1-20", "the range of seeds, each of which is a company")
	// A company's date changes at its day boundary, which is 04:00.
	today = flag.String("today", time.Now().UTC().Add(-4*time.Hour).Format(time.DateOnly), "repeat the companies of a recent date")
)

const (
	// shortSeeds is how many of the seeds `make test` plays.
	shortSeeds = 3
	// landingSeeds is how many of them .ci/run plays where they use a node.
	landingSeeds = 8
	// seedsOfCI are the default seeds, all of which use a node.
	seedsOfCI = 20
)

type object = map[string]any

// textFile is a body that is sent as it is.
type textFile string

// run is one seed's company.
type run struct {
	company
	t       *testing.T
	seed    uint64
	dice    *rand.Rand
	side    *run // see bankDice
	shop    *apitest.Shop
	manager string // a token
	api     string // if set, this URL serves all but punches
	presets map[string]payRules
	stored  attendance.RuleSet // only without a shop
	people  []*person
	staff   int // if set, only so many people are hired

	today               date
	first, closed, last date // the dates with punches, and the end of the first pay run
	turn                date // the clock change or the turn of the year among them
	current             date // the first of the planned dates around today
}

func TestPayFollowsTheManual(t *testing.T) {
	longtest.Keep(t, "it tests rules against a second calculator")
	usesNode := func(seed uint64) bool { return seed <= seedsOfCI || seed%*nodeEvery == 0 }
	eachSeed(t, testkit.Start(t, testkit.Config{Regions: []string{"eu-west"}}), usesNode, (*run).play)
}

func eachSeed(t *testing.T, env *testkit.Deployment, usesNode func(seed uint64) bool, play func(*run)) {
	var from, to uint64
	if _, err := fmt.Sscanf(*seeds, "%d-%d", &from, &to); err != nil || from > to || *nodeEvery == 0 {
		t.Fatalf("-seeds is %q and -node-every is %d, want a range such as 7-7 or 1-2000 and at least 1", *seeds, *nodeEvery)
	}
	now, err := time.Parse(time.DateOnly, *today)
	must(t, err)
	for seed := from; seed <= to; seed++ {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			if seed-from >= shortSeeds {
				longtest.Skip(t, "each company takes seconds")
			}
			if seed-from >= landingSeeds && usesNode(seed) {
				longtest.SkipLanding(t, "it is one more company on a node")
			}
			t.Parallel()
			r := run{t: t, seed: seed, dice: rand.New(rand.NewPCG(seed, 0)), today: dateOf(now)}
			if usesNode(seed) {
				r.found(env, "seed")
			}
			play(&r)
		})
	}
}

// begin gives the company its rules, its plans and four weeks of work.
func (r *run) begin() {
	r.readPresets()
	r.setUp()
	r.addMakeUpDays()
	r.addHolidays(r.first, 4)
	r.changeRota(r.first, 9)
	r.addTimeOff(r.first, 3)
	r.changeRota(r.first, 30)
	r.send(r.manager, r.work())
	r.correct()
	if r.hasSites() {
		r.correctJobs()
	}
}

func (r *run) play() {
	r.begin()
	r.call(r.manager, "PUT /v1/periods/first", object{"from": r.first, "to": r.closed, "closed": true, "accept_incomplete": true}, nil)
	var paid map[*person]days
	if r.shop != nil {
		paid = r.calculate()
		r.compareRuns(paid, paid)
	}
	if r.t.Failed() {
		return // the same differences would follow
	}

	r.addHolidays(r.first, 1)
	r.changeRota(r.first, 45)
	r.addTimeOff(r.first, 1)
	r.correct()
	if r.hasSites() {
		r.correctJobs()
		r.changeUsualJob()
	}
	due := r.calculate()
	if r.shop == nil {
		r.compareFolds(due)
		return
	}
	r.compareRuns(paid, due)
	r.compareSeals(due)

	r.addHolidays(r.current, 4)
	r.addTimeOff(r.current, 1)
	r.changeRota(r.current, 9)
	r.compareRota(r.manager, r.first, r.people...)
	for _, p := range r.people {
		r.compareLeave(p)
		if p.employed(r.today) {
			token := r.shop.TokenOf("employee", p.id)
			r.compareRota(token, r.current, p)
			r.compareCalendar(token, p)
		}
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// asksToWait reports whether a refusal is a normal part of a request's course. The seeds share a node, which takes only a few
// imports at once, and a period is closed and sealed in the background. Any other refusal is a fault that a retry would hide,
// such as a failed statement or a change that could not be confirmed.
func asksToWait(refusal []byte) bool {
	var problem struct{ Code, Detail string }
	if json.Unmarshal(refusal, &problem) != nil {
		return false
	}
	inBackground := strings.Contains(problem.Detail, "is being sealed") || strings.Contains(problem.Detail, "not been computed yet")
	return problem.Code == "overloaded" || (problem.Code == "unavailable" && inBackground)
}

// call sends a request such as "GET /v1/me", and repeats it while the node asks it to wait. It returns the response's body,
// and decodes it into result unless that is nil. A company without a node sends nothing.
func (r *run) call(token, line string, body, result any) []byte {
	r.t.Helper()
	if r.shop == nil {
		return nil
	}
	method, path, _ := strings.Cut(line, " ")
	base := r.api
	if base == "" || strings.HasPrefix(path, "/v1/punches") {
		base = r.shop.URL()
	}
	var sent []byte
	media := "application/json"
	if file, isFile := body.(textFile); isFile {
		sent = []byte(file)
		media = "text/csv"
	} else if body != nil {
		sent = r.encode(body)
	}
	for deadline := time.Now().Add(2 * time.Minute); ; time.Sleep(50 * time.Millisecond) {
		request, err := http.NewRequestWithContext(r.t.Context(), method, base+path, bytes.NewReader(sent))
		must(r.t, err)
		request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {media}}
		response, err := http.DefaultClient.Do(request)
		must(r.t, err)
		got, err := io.ReadAll(response.Body)
		must(r.t, cmp.Or(err, response.Body.Close()))
		if response.StatusCode == http.StatusServiceUnavailable && asksToWait(got) && time.Now().Before(deadline) {
			continue
		}
		if response.StatusCode >= 300 {
			r.t.Fatalf("%s %s: got %d %s", line, sent, response.StatusCode, got)
		}
		if result != nil {
			must(r.t, json.Unmarshal(got, result))
		}
		return got
	}
}

func (r *run) encode(value any) []byte {
	text, err := json.Marshal(value)
	must(r.t, err)
	return text
}

// asGenerated answers the doubts about what an entry replaces, because the model replaces it too.
const asGenerated = "?rebuild=1&answer=left_out=remove&answer=empty_cell=remove&answer=rehire=keep&answer=badge_overlap=keep" +
	"&answer=schedule_begins=keep&answer=replaces_leave=keep&answer=opening=keep"

// store imports entries into a table of the roster.
func (r *run) store(table string, entries ...any) {
	r.t.Helper()
	if entries == nil || r.shop == nil {
		r.remember(table, entries)
		return
	}
	var got struct{ Refused []object }
	if r.call(r.manager, "POST /v1/roster/"+table+asGenerated, entries, &got); len(got.Refused) > 0 {
		r.t.Fatalf("%s %s: refused %v", table, r.encode(entries), got.Refused)
	}
}

func (r *run) readPresets() {
	if r.shop == nil {
		r.rememberPresets()
		return
	}
	var got struct {
		Presets []struct {
			Preset string
			Pay    payRules
		}
	}
	r.call(r.manager, "GET /v1/presets", nil, &got)
	r.presets = map[string]payRules{}
	for _, p := range got.Presets {
		r.presets[p.Preset] = p.Pay
	}
}
