package attendance

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/internal/text/sitesource"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// These are the limits of a Workplace. The JSON of the whole Settings, including the Workplace, must also fit into
// MaxRulesText bytes.
const (
	maxSites  = 100
	maxJobs   = 200
	maxKiosks = 100 // of one site
	jobColors = 8
)

// Workplace lists the sites and jobs of a company. Its methods accept nil, which has neither.
type Workplace struct {
	Sites []Site `json:"sites,omitempty"`
	Jobs  []Job  `json:"jobs,omitempty"`
}

// ClockIn says where the people of a site may punch from their own devices. A punch from elsewhere still counts, but
// marks its day.
type ClockIn string

// The choices. An empty one is Anywhere.
const (
	Anywhere  ClockIn = "anywhere"
	NearSite  ClockIn = "near"
	KioskOnly ClockIn = "kiosk"
)

// Site is a place of work. Each of Zone, Calendar, Pay and Limits that it sets replaces the company's as a whole. If it sets
// DeductLunch, that and UsualLunch replace both of the company's.
type Site struct {
	ID       string    `json:"site"`
	Name     string    `json:"name"`
	PayCode  string    `json:"pay_code,omitempty"`
	Zone     string    `json:"zone,omitempty"`
	Calendar string    `json:"calendar,omitempty"`
	Pay      *PayRules `json:"pay,omitzero"`
	Limits   *Limits   `json:"limits,omitzero"`
	Kiosks   []string  `json:"kiosks,omitempty"` // the sources that are installed at the site
	ClockIn  ClockIn   `json:"clock_in,omitzero"`
	Area     *Area     `json:"area,omitzero"`
	Retired  bool      `json:"retired,omitzero"` // no longer offered, but kept so that past hours show its name

	DeductLunch *bool  `json:"deduct_lunch,omitzero"`
	UsualLunch  *Lunch `json:"usual_lunch,omitzero"`
}

// Area is the circle within which a phone is near a site.
type Area struct {
	Latitude     float64 `json:"latitude"`
	Longitude    float64 `json:"longitude"`
	RadiusMeters int     `json:"radius_meters"`
}

// Job is a kind of work that payroll may pay at its own rate.
type Job struct {
	ID      string `json:"job"`
	Name    string `json:"name"`
	PayCode string `json:"pay_code,omitempty"`
	Color   int    `json:"color,omitzero"` // position in the web pages' palette, from 1; 0 lets the pages choose
	Retired bool   `json:"retired,omitzero"`
}

// Posting gives an employee a site and jobs from a date on, until the next posting. The first job is the usual one.
type Posting struct {
	From Date     `json:"from"`
	Site string   `json:"site,omitempty"`
	Jobs []string `json:"jobs,omitempty"`
}

// PostingOn returns the posting in effect on a date, or the zero Posting.
func PostingOn(postings []Posting, d Date) (current Posting) {
	for _, p := range postings {
		if p.From <= d && p.From >= current.From {
			current = p
		}
	}
	return current
}

// Site returns the site with an id, or nil.
func (w *Workplace) Site(id string) *Site {
	return w.findSite(func(s *Site) bool { return s.ID == id })
}

// SiteOf returns the site that lists a source among its kiosks, or else the site in a source of the form NAME.at.SITE, or
// nil.
func (w *Workplace) SiteOf(source string) *Site {
	if site := w.findSite(func(s *Site) bool { return slices.Contains(s.Kiosks, source) }); site != nil {
		return site
	}
	return w.Site(sitesource.Site(source))
}

func (w *Workplace) findSite(match func(*Site) bool) *Site {
	for i := 0; w != nil && i < len(w.Sites); i++ {
		if match(&w.Sites[i]) {
			return &w.Sites[i]
		}
	}
	return nil
}

// Job returns the job with an id, or nil.
func (w *Workplace) Job(id string) *Job {
	for i := 0; w != nil && i < len(w.Jobs); i++ {
		if w.Jobs[i].ID == id {
			return &w.Jobs[i]
		}
	}
	return nil
}

// At returns the settings that apply at a site. For an unknown site these are the company's settings.
func (s *Settings) At(site string) Settings {
	local := *s
	if own := s.Workplace.Site(site); own != nil {
		local.Zone = cmp.Or(own.Zone, s.Zone)
		local.Calendar = cmp.Or(own.Calendar, s.Calendar)
		local.Pay = cmp.Or(own.Pay, s.Pay)
		local.Limits = *cmp.Or(own.Limits, &s.Limits)
		if own.DeductLunch != nil {
			local.DeductLunch = *own.DeductLunch
			local.UsualLunch = own.UsualLunch
		}
	}
	return local
}

func (w *Workplace) validate() error {
	if w == nil {
		return nil
	}
	if err := firstError(
		within("workplace.sites", len(w.Sites), 0, maxSites, "sites"), within("workplace.jobs", len(w.Jobs), 0, maxJobs, "jobs"),
	); err != nil {
		return err
	}
	for i := range w.Sites {
		s := &w.Sites[i]
		field := fmt.Sprintf("workplace.sites[%d].", i)
		if err := validEntry(field, "site", s.ID, s.Name, s.PayCode, w.Site(s.ID) != s); err != nil {
			return err
		}
		if err := s.validate(field); err != nil {
			return err
		}
		for _, kiosk := range s.Kiosks {
			if !punch.ValidSource(kiosk) {
				return punch.InvalidField(field+"kiosks", punch.NameRule)
			}
			if other := w.SiteOf(kiosk); other != s {
				return punch.InvalidField(field+"kiosks", "%s is already assigned to the site %s", kiosk, other.ID)
			}
		}
	}
	for i := range w.Jobs {
		j := &w.Jobs[i]
		field := fmt.Sprintf("workplace.jobs[%d].", i)
		if err := validEntry(field, "job", j.ID, j.Name, j.PayCode, w.Job(j.ID) != j); err != nil {
			return err
		}
		if err := within(field+"color", j.Color, 0, jobColors, "in the palette"); err != nil {
			return err
		}
	}
	return nil
}

// validEntry checks what sites and jobs have in common.
func validEntry(prefix, kind, id, name, payCode string, repeated bool) error {
	switch {
	case !punch.ValidSource(id):
		return punch.InvalidField(prefix+kind, punch.NameRule)
	case repeated:
		return punch.InvalidField(prefix+kind, "must appear only once; %s appears twice", id)
	}
	return firstError(validLabel(prefix+"name", name), validLabel(prefix+"pay_code", cmp.Or(payCode, name)))
}

func (s *Site) validate(prefix string) error {
	if _, err := zone.Load(cmp.Or(s.Zone, "UTC")); err != nil {
		return punch.InvalidField(prefix+"zone", "%s", err)
	}
	switch a := s.Area; {
	case s.Calendar != "" && !ValidName(s.Calendar):
		return punch.InvalidField(prefix+"calendar", NameRule)
	case s.UsualLunch != nil && s.DeductLunch == nil:
		return punch.InvalidField(prefix+"deduct_lunch", "is required with usual_lunch, because the two replace the company's together")
	case a == nil && s.ClockIn == NearSite:
		return punch.InvalidField(prefix+"area", "is required if clock_in is %q", NearSite)
	case a == nil:
	case !(a.Latitude >= -90 && a.Latitude <= 90 && a.Longitude >= -180 && a.Longitude <= 180):
		return punch.InvalidField(prefix+"area", "needs a latitude from -90 to 90 and a longitude from -180 to 180, has %v and %v", a.Latitude, a.Longitude)
	case a.RadiusMeters < 25 || a.RadiusMeters > 50_000: // phones are rarely more precise indoors
		return punch.InvalidField(prefix+"area.radius_meters", "must be from 25 to 50000 metres, is %d", a.RadiusMeters)
	}
	if err := s.Pay.validate(prefix + "pay."); err != nil {
		return err
	}
	limits := cmp.Or(s.Limits, &Limits{})
	if err := limits.validate(prefix + "limits."); err != nil {
		return err
	}
	return firstError(
		s.UsualLunch.validUsual(prefix),
		within(prefix+"kiosks", len(s.Kiosks), 0, maxKiosks, "devices"),
		oneOf(prefix+"clock_in", cmp.Or(s.ClockIn, Anywhere), Anywhere, NearSite, KioskOnly),
	)
}

// validReference checks the form of a site or job id, which may be empty. It does not check that the id exists, because
// that depends on the date.
func validReference(field, id string) *punch.Error {
	if id != "" && !punch.ValidSource(id) {
		return punch.InvalidField(field, punch.NameRule)
	}
	return nil
}
