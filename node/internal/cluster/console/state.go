package console

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/internal/cluster/adminapi"
	"github.com/punchclock/punchclock/node/internal/intake/peer/peerpb"
)

// State is the cluster at one moment, as a node sees it. Rates are per second, over the last three seconds.
type State struct {
	At time.Time `json:"at"`
	adminapi.Status
	// Findings are what an operator must know, the worst first.
	Findings []Finding `json:"findings"`
	// Entries is the traffic by the region in which punches entered. Written is the traffic by home region.
	Entries map[string]*Traffic `json:"entries"`
	Written map[string]*Traffic `json:"written"`
	// Flows has one entry for each pair of regions.
	Flows []Flow `json:"flows"`
	// Figures are the figures of single nodes, by name.
	Figures map[string]*NodeFigures `json:"figures"`
	Stored  Companies               `json:"stored"`
}

// Traffic is a flow of punches.
type Traffic struct {
	Punches float64 `json:"punches"`
	Refused float64 `json:"refused"`
	// Median and Slow are the 50th and 99th percentiles of latency in seconds, or 0 without punches. For an entry region
	// they measure the time until the response, and for a home the duration of a write to the database.
	Median float64 `json:"median"`
	Slow   float64 `json:"slow"`
	// Reasons are the refusals by code.
	Reasons map[string]float64 `json:"reasons,omitempty"`

	times *peerpb.Durations
}

// The ways of a flow, from good to bad.
const (
	Own    = "own"    // the home is here: written to the database at once
	Direct = "direct" // forwarded to nodes of the home
	Around = "around" // nodes of the home do not take punches, so the entry writes to the database itself
	Failed = "failed" // calls to nodes of the home fail; another node or the entry itself takes the punches
	Stuck  = "stuck"  // the entry cannot write to the home's database either, and refuses
	Closed = "closed" // no node of the entry answers, so no punch enters
)

// Flow is what nodes of one region do with punches of one home.
type Flow struct {
	From    string  `json:"from"`
	To      string  `json:"to"`
	Way     string  `json:"way"`
	Punches float64 `json:"punches"`
	Around  float64 `json:"around"` // the part of Punches that the entry region wrote for a remote home
	Failed  float64 `json:"failed"`
	Median  float64 `json:"median"` // duration of a batch in seconds, including the network
}

// NodeFigures are the figures of one node.
type NodeFigures struct {
	Punches float64 `json:"punches"`
	Refused float64 `json:"refused"`
	Limit   float64 `json:"limit,omitempty"`
	Wait    float64 `json:"wait"`
	// Silent says for how many seconds the node has not answered. Error says why.
	Silent float64 `json:"silent,omitempty"`
	Error  string  `json:"error,omitempty"`
}

// Companies is what the database knows of companies, and of the canaries and drills that test them.
type Companies struct {
	Unknown string `json:"unknown,omitempty"` // why the rest is empty
	// Homes counts them by home region.
	Homes map[string]Homes `json:"homes,omitempty"`
	// Canaries says when each home recorded the latest punch of a canary. A home without one is missing.
	Canaries map[string]time.Time `json:"canaries,omitempty"`
	// Switched are the companies that an operator has suspended or limited.
	Switched []adminapi.Company `json:"switched,omitempty"`
	// Drills has the latest result of each scenario, the latest first.
	Drills []adminapi.Drill `json:"drills,omitempty"`
}

// Homes counts the companies of a region.
type Homes struct {
	Companies int  `json:"companies"`
	Arriving  int  `json:"arriving"` // how many of Companies still have rows in another region
	Leaving   int  `json:"leaving"`
	Primary   bool `json:"primary"`
}

// Gone is the state of a node that gossip does not show any more.
const Gone = "gone"

// state combines the samples collected so far into a State. shown is the time at which this round read the gossip view; a
// node that was not listed then is Gone.
func (r *rounds) state(now, shown time.Time, status *adminapi.Status) *State {
	s := &State{
		At: now.UTC(), Status: *status, Findings: []Finding{}, Entries: make(map[string]*Traffic), Written: make(map[string]*Traffic),
		Figures: make(map[string]*NodeFigures), Stored: r.companies,
	}
	flows := make(flows)
	for _, region := range s.Regions {
		s.Entries[region.Name] = new(Traffic)
		s.Written[region.Name] = new(Traffic)
		for _, home := range s.Regions {
			flows[pair{region.Name, home.Name}] = new(flow)
		}
	}
	s.Nodes = nil
	for _, name := range slices.Sorted(maps.Keys(r.nodes)) {
		f := r.nodes[name]
		row := f.row
		// The row is empty if the node joined between the round's calls of Status and Members, so its name and region are
		// filled in here.
		row.Name = name
		row.Region = string(f.member.Region)
		if !f.shown.Equal(shown) {
			row.State = Gone
			row.InFlight = 0
		}
		s.Nodes = append(s.Nodes, row)
		s.Figures[name] = s.add(f, flows, now)
	}
	for _, t := range s.Entries {
		t.finish()
	}
	for _, t := range s.Written {
		t.finish()
	}
	for _, from := range s.Regions {
		for _, to := range s.Regions {
			s.Flows = append(s.Flows, flows[pair{from.Name, to.Name}].finish(&from, &to))
		}
	}
	s.findings(r.nodes, shown, now)
	return s
}

// add adds the rates of a node to those of its region and of the homes.
func (s *State) add(f *followed, flows flows, now time.Time) *NodeFigures {
	own := &NodeFigures{Error: f.err}
	if !f.answers(now) {
		since := f.first
		if n := len(f.samples); n > 0 {
			since = f.samples[n-1].at
		}
		own.Silent = now.Sub(since).Seconds()
		return own
	}
	from := f.samples[0]
	to := f.samples[len(f.samples)-1]
	own.Limit = to.figures.GetLimit()
	own.Wait = to.figures.GetWait()
	region := string(f.member.Region)
	flows.open(region)
	seconds := to.at.Sub(from.at).Seconds()
	if seconds <= 0 {
		return own
	}

	entry := cmp.Or(s.Entries[region], new(Traffic))
	for outcome, n := range to.figures.GetPunches() {
		rate := float64(n-from.figures.GetPunches()[outcome]) / seconds
		switch outcome {
		case "recorded", "replayed":
			own.Punches += rate
		case "gone": // the caller disconnected, which is neither a punch nor a refusal
		default:
			own.Refused += rate
			entry.refuse(outcome, rate)
		}
	}
	entry.Punches += own.Punches
	entry.times = sum(entry.times, difference(to.figures.GetAnswers(), from.figures.GetAnswers()))

	before := make(map[string]*peerpb.HomeFigures)
	for _, h := range from.figures.GetHomes() {
		before[h.GetHomeRegion()] = h
	}
	for _, h := range to.figures.GetHomes() {
		old := before[h.GetHomeRegion()]
		home := cmp.Or(s.Written[h.GetHomeRegion()], new(Traffic))
		home.Punches += float64(h.GetWritten()-old.GetWritten()) / seconds
		home.Refused += float64(h.GetRejected()-old.GetRejected()) / seconds
		writes := difference(h.GetWrites(), old.GetWrites())
		home.times = sum(home.times, writes)
		if flow := flows[pair{region, h.GetHomeRegion()}]; flow != nil {
			flow.add(h, old, seconds)
			if region == h.GetHomeRegion() {
				flow.times = sum(flow.times, writes)
			}
		}
	}
	return own
}

func (t *Traffic) refuse(reason string, rate float64) {
	t.Refused += rate
	if rate > 0 {
		if t.Reasons == nil {
			t.Reasons = make(map[string]float64)
		}
		t.Reasons[reason] += rate
	}
}

func (t *Traffic) finish() {
	t.Median = quantile(t.times, 0.5)
	t.Slow = quantile(t.times, 0.99)
}
