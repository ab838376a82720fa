package paytest

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
)

var postNames = map[string]string{
	"west": "Venice Beach", "middle": "Main Street", "east": "Soho", "bar": "Bartender", "serving": "Server", "kitchen": "Line Cook",
}

// cardRun is a company with a week of work around a clock change or New Year.
type cardRun struct {
	*run
	general   object // the settings
	week      pattern
	rules     attendance.RuleSet
	siteZones map[string]string // nil without sites and jobs
	namesSite bool              // people clock in at kiosks, and the timecards say where
	holders   []*cardHolder
	stints    []stint
}

type cardHolder struct {
	person
	name, number, ownZone string // the number is the person's id in the other program
	planned               bool   // the person has the pattern
}

func (c *cardRun) invent() {
	region := pick(c.run, []string{"America/Los_Angeles", "America/Phoenix", "America/Chicago", "America/New_York"},
		[]string{"Europe/London", "Europe/Berlin", "Europe/Athens"}, []string{"Australia/Lord_Howe", "Australia/Sydney", "Pacific/Auckland"},
		[]string{"America/Santiago", "America/Halifax"})
	c.settings = settings{
		Zone: pick(c.run, region...), WeekStart: pick(c.run, "monday", "sunday"), Pay: c.randomRules(), DeductLunch: c.oneIn(2),
		WorkDate: pick(c.run, "start", "start", "end", "longer-part", "split"),
	}
	c.general = as[object](c.run, c.settings)
	if !c.oneIn(3) {
		c.inventSites(region)
	}
	c.chooseWeek()
	start := pick[clock](c.run, 8, 14, 22) * hour
	usual := &shift{Start: start, End: start + 8*hour, Lunch: &shift{Start: start + 210, End: start + 240}}
	c.week = pattern{Name: "week", From: c.first - 14, CycleStart: c.first - 14, Cycle: []*shift{usual, usual, nil}}
	c.rules = c.ruleSet(c.general, c.week)
	for i, name := range []string{"Ana Peña", "Ben de la Cruz", "Kim O'Neil"} {
		h := &cardHolder{name: name, number: fmt.Sprint(700 + i), ownZone: pick(c.run, "", "", pick(c.run, region...)), planned: c.oneIn(3)}
		h.id = fmt.Sprint("e", i)
		if c.siteZones != nil {
			h.postings = []posting{{c.week.From, post{pick(c.run, siteIDs...), "bar"}}, {between(c.run, c.first, c.last+9), post{pick(c.run, siteIDs...), "serving"}}}
		}
		c.holders = append(c.holders, h)
		c.inventWork(h)
	}
}

func (c *cardRun) inventSites(region []string) {
	var sites, jobs []object
	c.siteZones, c.namesSite = map[string]string{}, !c.oneIn(3)
	for i, id := range siteIDs {
		c.siteZones[id] = pick(c.run, c.Zone, pick(c.run, region...))
		sites = append(sites, object{"site": id, "name": postNames[id], "zone": c.siteZones[id], "pay": c.randomRules(), "kiosks": []string{"door" + id}})
		jobs = append(jobs, object{"job": jobIDs[i], "name": postNames[jobIDs[i]]})
	}
	c.general["workplace"] = object{"sites": sites, "jobs": jobs}
}

// chooseWeek keeps to the last months on a node, which would hold older punches for review.
func (c *cardRun) chooseWeek() {
	zone, from, anchors := c.zone(c.Zone), c.today-330, []date{c.today - 40}
	if c.shop == nil {
		from = c.today - 385
	}
	for d := from; d < c.today-20; d++ {
		noon := instant(d*24+12) * hour
		if wallIn(zone, noon)-wallIn(zone, noon-24*hour) != 24*hour {
			anchors = append(anchors, d, d, d)
		} else if d.time().YearDay() == 1 {
			anchors = append(anchors, d)
		}
	}
	c.first = pick(c.run, anchors...) - between[date](c.run, 1, 5)
	c.last = c.first + 6
}

// clockOf returns the zone of a person on a date at a site, or at their own if the site is empty.
func (c *cardRun) clockOf(h *cardHolder, site string, d date) *time.Location {
	if own := h.postingOn(d).site; site == "" || site == own {
		return c.zone(cmp.Or(h.ownZone, c.siteZones[own], c.Zone))
	}
	return c.zone(c.siteZones[site])
}

// inventWork adds days and nights of up to two stints, the second of which often begins when the first ends.
func (c *cardRun) inventWork(h *cardHolder) {
	var busy time.Time
	for d := c.first; d <= c.last; d++ {
		start := pick(c.run, 0, 1, 2, 8, 14, 16, 18, 21, 22, 23)*hour + pick(c.run, 0, 0, 30, between(c.run, 0, 59))
		in := time.Date(1970, 1, 1+int(d), 0, start, 0, 0, c.clockOf(h, "", d))
		for range pick(c.run, 0, 1, 1, 1, 2, 2) {
			s := c.someStint(h, d, in)
			// A file does not say which clock it follows in the night in which a person moves to another zone.
			moves := func(t time.Time) bool { return c.clockOf(h, s.site, dateOf(t)).String() != t.Location().String() }
			if in.Before(busy) || slices.ContainsFunc([]time.Time{s.in, cmp.Or(s.resume, s.in)}, moves) {
				break
			}
			c.stints, busy = append(c.stints, s), s.out
			in = s.out.Add(pick(c.run, 0, 0, time.Minute, 30*time.Minute, 3*time.Hour))
		}
	}
}

func (c *cardRun) someStint(h *cardHolder, d date, in time.Time) stint {
	s, minutes := stint{who: h}, pick(c.run, 45, 180, 240, 480, 480, 510, 720, between(c.run, 5, 800), pick(c.run, 360, 600, 1440))
	if c.siteZones != nil {
		s.job = pick(c.run, jobIDs...)
	}
	if c.namesSite {
		s.site = pick(c.run, h.postingOn(d).site, pick(c.run, siteIDs...))
	}
	s.in = in.In(c.clockOf(h, s.site, d))
	after := func(minutes int) time.Time { return s.in.Add(time.Duration(minutes) * time.Minute) }
	s.out = after(minutes)
	if length := pick(c.run, 0, 0, 10, 30, 30, 60, between(c.run, 3, 150)); length > 0 && length+10 < minutes {
		start := between(c.run, 5, min(minutes-length-5, 12*hour))
		s.pause, s.resume = after(start), after(start+length)
	}
	return s
}
