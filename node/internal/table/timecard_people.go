package table

import (
	"cmp"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// MaxTimecardPeople bounds the roster that is held in memory to read a file.
const MaxTimecardPeople = 250_000

// RosterName is an entry of the roster.
type RosterName struct {
	ID   string `json:"employee"`
	Name string `json:"name"`
	Zone string `json:"zone"` // the person's own, if any

	Postings []attendance.Posting `json:"-"`
}

// TimecardCompany is what a file of punches may need to know about its company.
type TimecardCompany struct {
	Settings []attendance.Settings // in the order of their dates
	Answers  []Answer
}

// On returns the settings in force on a date, which are empty if the company is unknown.
func (c *TimecardCompany) On(date attendance.Date) *attendance.Settings {
	for i := len(c.Settings) - 1; i >= 0; i-- {
		if i == 0 || c.Settings[i].EffectiveFrom <= date {
			return &c.Settings[i]
		}
	}
	return new(attendance.Settings)
}

// TimecardPeople resolves the names in a file of punches to employee ids, and gives the zone of each person's times. It reads the
// roster on first use, because importing a terminal's file with a given zone needs neither the roster nor the right to read it.
type TimecardPeople struct {
	Load        func() ([]RosterName, error)
	LoadCompany func() (TimecardCompany, error)
	LoadPlan    func(PlanQuery) (PlanPage, error) // may be nil
	LoadTaken   TakenIDs
	// Undoing says that the file is read to take its import back. Doubtful rows are then read as they are written, because an
	// earlier release may have recorded them.
	Undoing bool

	Err        error // the error of Load or LoadPlan; if it is set, nothing that was read from the file may be used
	CompanyErr error // the error of LoadCompany

	loadErr error
	company *TimecardCompany
	byID    map[string]RosterName
	index   names.Index
	windows map[attendance.Date]*planWindow // by first date
	plans   int                             // in all windows
}

// load reads the roster for a purpose that cannot do without it.
func (p *TimecardPeople) load() {
	p.tryLoad()
	p.Err = cmp.Or(p.Err, p.loadErr)
}

func (p *TimecardPeople) tryLoad() {
	if p.byID != nil {
		return
	}
	var list []RosterName
	if list, p.loadErr = p.Load(); len(list) > MaxTimecardPeople {
		list = nil
		p.loadErr = punch.Errorf(punch.TooLarge, "the roster has more than %d people; use ids, and name a zone", MaxTimecardPeople)
	}
	p.windows = make(map[attendance.Date]*planWindow)
	p.byID = make(map[string]RosterName)
	for _, person := range list {
		p.byID[person.ID] = person
		p.index.Add(person.ID, person.Name)
	}
}

// Find returns the person with an id, or else the only one with a name.
func (p *TimecardPeople) Find(idOrName string) (string, error) {
	p.load()
	if p.Err != nil {
		return "", Fault(UnknownPerson, "name", idOrName, "cannot be looked up, because the roster cannot be read")
	}
	id, err := p.index.Find(idOrName)
	if err != nil {
		return "", Fault(UnknownPerson, "name", idOrName, err.Error())
	}
	return id, nil
}

// Index returns the roster, which is empty if it cannot be read.
func (p *TimecardPeople) Index() *names.Index {
	p.tryLoad()
	return &p.index
}

// IDs returns the matcher for a file's column of employee ids. It matches nothing loosely if the roster cannot be read.
func (p *TimecardPeople) IDs(r *Reader, column string) *IDs {
	if p.Undoing || !r.Has(column) {
		return nil
	}
	ids, _ := r.IDs(column, p.Index(), p.LoadTaken) // After an error, the ids in question become doubts.
	return ids
}

// CheckName refuses another person's name beside an id. It passes if the roster cannot be read, because a file with ids and
// a given zone needs no right to read it.
func (p *TimecardPeople) CheckName(id, name string) error {
	if id == "" || name == "" || p.Undoing {
		return nil
	}
	if err := p.Index().CheckName(id, name); err != nil {
		return Contradicts("name", name, err)
	}
	return nil
}

// Company returns the company, which is empty if CompanyErr is set.
func (p *TimecardPeople) Company() *TimecardCompany {
	if p.company == nil {
		p.company = new(TimecardCompany)
		*p.company, p.CompanyErr = p.LoadCompany()
	}
	return p.company
}

// zoneOn returns the zone in which a person works on a date. An empty site is the one to which she is posted then. As in
// the fold, a zone of her own applies unless she visits another site.
func (p *TimecardPeople) zoneOn(id, site string, date attendance.Date) string {
	p.load()
	person := p.byID[id]
	usual := attendance.PostingOn(person.Postings, date).Site
	site = cmp.Or(site, usual)
	if person.Zone != "" && site == usual {
		return person.Zone
	}
	local := p.Company().On(date).At(site)
	return cmp.Or(local.Zone, "UTC") // the zone is unknown only if CompanyErr is set
}

// Name returns a person's name, or "" if the roster was not needed or lacks the id.
func (p *TimecardPeople) Name(id string) string { return p.byID[id].Name }
