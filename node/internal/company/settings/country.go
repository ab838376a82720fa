package settings

import (
	"cmp"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/holidays"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/punch"
)

const countryYears = 3

// List chooses the holidays of a place.
type List struct {
	holidays.Place
	Dates holidays.Dates
	// LastYear is for a company that starts early in a year, and brings along the hours of the year before.
	LastYear bool
	// Year, unless it is zero, is the only year.
	Year int
}

// years returns the years that a list covers.
func (l List) years(today attendance.Date) (first, last int) {
	if l.Year != 0 {
		return l.Year, l.Year
	}
	first = today.Time().Year()
	last = first + countryYears - 1
	if l.LastYear {
		first--
	}
	return first, last
}

// CalendarFor returns the name of the calendar that should receive the holidays of the place with the given code. That is
// normally the company's current calendar. If the current one is named after another place, the result is the code instead,
// so that the holidays of two countries never mix by accident.
func CalendarFor(code, current string) string {
	if named, err := holidays.Find(current); err == nil && code != "" && named.Code != code {
		return code
	}
	return cmp.Or(current, code, "Holidays")
}

// AddCountry returns a draft that adds a place's holidays for this year and the next two. It leaves alone the dates that
// the calendar already has. current is the name of the company's calendar today. A company without a calendar gets one,
// even if the list has the zero Place. A calendar that is named after another place is replaced from the start of this year.
func AddCountry(set *attendance.RuleSet, current string, list List, today attendance.Date) (d Draft, calendar string, err error) {
	calendar = CalendarFor(list.Code, current)
	d.Settings = EditFrom(set.Settings, list.replacedFrom(current, today), func(s *attendance.Settings) {
		if s.Calendar == current {
			s.Calendar = calendar
		}
	})
	err = d.addDays(set, calendar, list, today)
	return d, calendar, err
}

// AddYear returns a draft that adds one year to the calendar that is named after the place. It reports whether there is such a calendar.
func AddYear(set *attendance.RuleSet, list List) (d Draft, found bool, err error) {
	if list.Year == 0 || !slices.ContainsFunc(set.Holidays, func(h attendance.Holiday) bool { return h.Calendar == list.Code }) {
		return d, false, nil
	}
	err = d.addDays(set, list.Code, list, 0)
	return d, true, err
}

// AddSiteCountry is like AddCountry, but for the site with the given id in today's settings. The site gets a calendar of
// its own.
func AddSiteCountry(
	set *attendance.RuleSet, current *attendance.Settings, id string, list List, today attendance.Date,
) (d Draft, calendar string, err error) {
	site := current.Workplace.Site(id)
	if site == nil {
		return d, "", punch.InvalidField("site", "there is no site %.64q", id)
	}
	calendar = CalendarFor(list.Code, cmp.Or(site.Calendar, list.Code, "Site "+id[:min(len(id), attendance.MaxLabel-len("Site "))]))
	d.Settings = EditFrom(set.Settings, list.replacedFrom(current.At(id).Calendar, today), func(s *attendance.Settings) {
		if own := s.Workplace.Site(id); own != nil && own.Calendar == site.Calendar {
			s.Workplace = &attendance.Workplace{Sites: slices.Clone(s.Workplace.Sites), Jobs: s.Workplace.Jobs}
			s.Workplace.Site(id).Calendar = calendar
		}
	})
	err = d.addDays(set, calendar, list, today)
	return d, calendar, err
}

// MissingYears returns the years that AddCountry leaves out, because the place's list does not have them.
func MissingYears(list List, today attendance.Date) (years []int) {
	first, last := list.years(today)
	for year := first; year <= last; year++ {
		if list.Lacks(year) {
			years = append(years, year)
		}
	}
	return years
}

// replacedFrom returns the date from which a new calendar applies. That is 1 January of the list's first year, so that earlier
// years keep their calendar, or the earliest date if there was no calendar.
func (l List) replacedFrom(current string, today attendance.Date) attendance.Date {
	if current == "" {
		return attendance.MinDate
	}
	first, _ := l.years(today)
	return attendance.DateOf(time.Date(first, time.January, 1, 0, 0, 0, 0, time.UTC))
}

func (d *Draft) addDays(set *attendance.RuleSet, calendar string, list List, today attendance.Date) error {
	taken := make(map[key]bool)
	for _, h := range set.Holidays {
		taken[key{h.Calendar, h.Date}] = true
	}
	first, last := list.years(today)
	for year := first; year <= last; year++ {
		if list.Lacks(year) {
			continue
		}
		days, err := list.Days(year, list.Dates)
		if err != nil {
			return err
		}
		for _, day := range days {
			h := attendance.Holiday{Calendar: calendar, Name: day.Name, Part: day.Part()}
			if h.Date, err = attendance.ParseDate(day.Date); err != nil {
				return err
			}
			if day.Skipped == "" && !taken[key{calendar, h.Date}] {
				d.Holidays = append(d.Holidays, roster.Holiday{Holiday: h})
			}
		}
	}
	return nil
}

// keepOwnDays carries a company's edits of its national calendar over to the state's, whose days the draft adds. The days that the
// company has added or changed are copied, and the national holidays that it has removed are left out.
func (d *Draft) keepOwnDays(set *attendance.RuleSet, national, state string) {
	var own []roster.Holiday
	years := make(map[int]bool)
	for _, h := range set.Holidays {
		if h.Calendar == national {
			h.Calendar = state
			own = append(own, roster.Holiday{Holiday: h})
			years[h.Date.Time().Year()] = true
		}
	}
	country, _ := holidays.Lookup(national) // a country without a national list has no days to leave out
	var removed []string
	for year := range years {
		days, _ := country.Days(year, holidays.Observed) // nor has a year outside its list
		for _, day := range days {
			if day.Skipped == "" {
				removed = append(removed, day.Date)
			}
		}
	}
	d.Holidays = slices.DeleteFunc(d.Holidays, func(h roster.Holiday) bool { return slices.Contains(removed, h.Date.String()) })
	d.Holidays = overlay(d.Holidays, own, nil, func(h roster.Holiday) key { return key{h.Calendar, h.Date} })
}

// Lapse is a year in which a calendar that is in use has no date.
type Lapse struct {
	Calendar string `json:"calendar"`
	Year     int    `json:"year"`
	Site     string `json:"site,omitempty"`
	// Country is the place whose list can fill the year, if the calendar is named after one.
	Country string `json:"country,omitempty"`
}

// Lapses returns the calendars of a company and its sites that have holidays, but none in the year of a date.
func Lapses(s *attendance.Settings, days []attendance.Holiday, date attendance.Date) (lapses []Lapse) {
	year := date.Time().Year()
	covers := make(map[string]bool)
	for _, h := range days {
		covers[h.Calendar] = covers[h.Calendar] || h.Date.Time().Year() == year
	}
	check := func(calendar, site string) {
		if covered, hasDays := covers[calendar]; covered || !hasDays {
			return
		}
		covers[calendar] = true // so that it is listed once
		lapse := Lapse{Calendar: calendar, Year: year, Site: site}
		if place, err := holidays.Find(calendar); err == nil && !place.Lacks(year) {
			lapse.Country = place.Code
		}
		lapses = append(lapses, lapse)
	}
	check(s.Calendar, "")
	for _, site := range cmp.Or(s.Workplace, &attendance.Workplace{}).Sites {
		if !site.Retired {
			check(site.Calendar, site.ID)
		}
	}
	return lapses
}
