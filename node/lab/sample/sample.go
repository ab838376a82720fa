// Package sample invents a cafe with two sites, staff, shifts and weeks of punches, and loads it through the public API. It
// does not create the company, which is an operator's job.
package sample

import (
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/client"
	"github.com/punchclock/punchclock/node/punch"
)

// What every sample has, whatever its size.
const (
	Manager  = "mia"
	Employee = "anna" // has not clocked in today, so that a visitor can
	Kiosk    = "front-door"
	PIN      = "1234" // everybody's
)

const (
	maxPeople = 200 // one page of totals
	maxWeeks  = 52  // older punches are held for review
)

// Config describes a sample. Equal configurations give equal cafes, down to the ids of punches.
type Config struct {
	People, Weeks int
	Seed          uint64
	Now           time.Time // where the history ends, in the company's time zone
}

// Validate names the wrong field.
func (c Config) Validate() error {
	switch {
	case c.People < 2 || c.People > maxPeople:
		return fmt.Errorf("sample: people must be 2 to %d, is %d", maxPeople, c.People)
	case c.Weeks < 1 || c.Weeks > maxWeeks:
		return fmt.Errorf("sample: weeks must be 1 to %d, is %d", maxWeeks, c.Weeks)
	}
	return nil
}

// Kind is a way in which a shift did not go as planned.
type Kind string

// The kinds of exceptions.
const (
	Late       Kind = "late"
	LeftEarly  Kind = "left_early"
	StayedLate Kind = "stayed_late"
	NoShow     Kind = "absent"
	Sick       Kind = "sick"
	Vacation   Kind = "vacation"
	MissingOut Kind = "missing_out" // and nobody has noticed
	Requested  Kind = "requested"   // a missing clock-out that the employee has asked to add
	Corrected  Kind = "corrected"   // a missing clock-out that the manager has added
)

// Exception is a shift that did not go as planned.
type Exception struct {
	Kind           Kind
	Employee, Date string
	out            client.Request // the clock-out, which some kinds leave unsent
}

// Person is a member of the staff.
type Person struct {
	ID, Name, Team string
	pattern        pattern
}

// Cafe is a generated company. Tests can compare it with what the product makes of it.
type Cafe struct {
	People     []Person
	Punches    []client.Request
	Exceptions []Exception
	First, Now time.Time // First is the midnight at which the history begins

	random *rand.Rand
}

// New generates a cafe.
func New(cfg Config) (*Cafe, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	c := &Cafe{Now: cfg.Now, First: at(cfg.Now.AddDate(0, 0, -7*cfg.Weeks), 0), random: rand.New(rand.NewPCG(cfg.Seed, 0))}
	for i := range cfg.People {
		c.People = append(c.People, hire(i))
	}
	// The latest shifts get one exception of each kind, so that a small sample has them too and a visitor sees them.
	due := []Kind{Requested, MissingOut, Late, NoShow, Corrected, Sick, LeftEarly, StayedLate, Vacation}
	for ago := range 7*cfg.Weeks + 1 {
		day := cfg.Now.AddDate(0, 0, -ago)
		for i, p := range c.People {
			if !p.pattern.worksOn(day.Weekday()) || (ago == 0 && p.ID == Employee) {
				continue
			}
			var kind Kind
			switch {
			case p.ID == Manager: // nobody could approve her corrections
			case ago == 0:
				kind = map[int]Kind{2: Late, 3: Late, 6: Sick, 9: Sick, 7: NoShow, 8: NoShow}[i]
			case len(due) > 0 && ago > 1 && (i+ago)%2 == 0: // yesterday's sessions may still count as open
				kind = due[0]
				due = due[1:]
			case (ago/7+5*i)%23 == 0:
				kind = Vacation
			default:
				kind = c.chance()
			}
			c.work(p, day, kind)
		}
	}
	return c, nil
}

// chance returns an exception for one shift in ten.
func (c *Cafe) chance() Kind {
	percent := []Kind{Late, Late, Late, Late, StayedLate, StayedLate, StayedLate, LeftEarly, Sick, Corrected}
	if n := c.random.IntN(100); n < len(percent) {
		return percent[n]
	}
	return ""
}

// work adds the punches of one shift, as far as they lie in the past.
func (c *Cafe) work(p Person, day time.Time, kind Kind) {
	start := at(day, p.pattern.start)
	end := at(day, p.pattern.end)
	in := c.after(start, -10, 3)
	out := c.after(end, 0, 9)
	switch kind {
	case Late:
		in = c.after(start, 8, 28)
	case LeftEarly:
		out = c.after(end, -75, -30)
	case StayedLate:
		out = c.after(end, 45, 120)
	}
	pause := c.after(start, 150, 240)
	punches := []client.Request{
		c.punch(p, punch.In, in), c.punch(p, punch.BreakStart, pause), c.punch(p, punch.BreakEnd, c.after(pause, 30, 35)), c.punch(p, punch.Out, out),
	}
	if kind != "" {
		c.Exceptions = append(c.Exceptions, Exception{kind, p.ID, day.Format(time.DateOnly), punches[3]})
	}
	switch kind {
	case NoShow, Sick, Vacation:
		return
	case MissingOut, Requested, Corrected:
		punches = punches[:3]
	}
	for _, r := range punches {
		if r.At.Before(c.Now) {
			c.Punches = append(c.Punches, r)
		}
	}
}

func (c *Cafe) punch(p Person, kind punch.Kind, when time.Time) client.Request {
	var id punch.ID // a UUID of version 7 whose random bits come from the seed
	binary.BigEndian.PutUint64(id[:8], uint64(when.UnixMilli())<<16|0x7000)
	binary.BigEndian.PutUint64(id[8:], 1<<63|c.random.Uint64()>>2)
	return client.Request{ID: id, Employee: p.ID, Kind: kind, At: when, Source: Kiosk}
}

// after returns a random time between least and most minutes after t.
func (c *Cafe) after(t time.Time, least, most int) time.Time {
	return t.Add(time.Duration(60*least+c.random.IntN(60*(most-least))) * time.Second)
}

func at(day time.Time, minute int) time.Time {
	return time.Date(day.Year(), day.Month(), day.Day(), 0, minute, 0, 0, day.Location())
}

var (
	firstNames = strings.Fields("Mia Anna Ben Carla Chen Dina Emil Felix Grace Hugo Imani Jonas Keiko Liam Marta Noah Olivia Priya Rafael Sofia Tariq Uma Victor Yara Zoe")
	lastNames  = strings.Fields("Keller Berg Okafor Ruiz Wei Haddad Novak Brandt Kim Laurent Mwangi Müller Sato O'Brien Nowak Cohen Hart Nair Souza Rossi Aziz Patel Ilic Mansour Clarke")
	teams      = []string{"Floor", "Counter", "Kitchen", "Kitchen", "Counter"}
)

func hire(i int) Person {
	first := firstNames[i%len(firstNames)]
	round := i / len(firstNames)
	id := strings.ToLower(first)
	if round > 0 {
		id += fmt.Sprint(round + 1)
	}
	return Person{id, first + " " + lastNames[(i+round)%len(lastNames)], teams[i%len(teams)], patterns[i%len(patterns)]}
}

// pattern is a weekly work pattern. Start and end are minutes after midnight.
type pattern struct {
	name       string
	start, end int
	days       string // from Monday, with a dash for a day off
}

var patterns = []pattern{
	{"Day Mon-Fri", 8 * 60, 16*60 + 30, "MTWTF--"},
	{"Day Wed-Sun", 8*60 + 30, 17 * 60, "--WTFSS"},
	{"Opening Mon-Fri", 6 * 60, 14 * 60, "MTWTF--"},
	{"Opening Fri-Mon", 6 * 60, 14 * 60, "M---FSS"},
	{"Closing Tue-Sat", 12 * 60, 19 * 60, "-TWTFS-"},
	{"Closing Sat-Mon", 12 * 60, 19 * 60, "M----SS"},
}

func (p pattern) worksOn(day time.Weekday) bool { return p.days[(day+6)%7] != '-' }
