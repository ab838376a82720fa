package holidays

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/rickar/cal/v2"

	"github.com/punchclock/punchclock/node/attendance"
)

// Place is a country or subdivision whose holidays are known.
type Place struct {
	Code      string `json:"code"` // ISO 3166, such as DE or DE-BE
	Name      string `json:"name"`
	Confirmed bool   `json:"confirmed"`       // against an official source
	Years     []int  `json:"years,omitempty"` // if set, no other years are known
	holidays  []*cal.Holiday
}

// Dates chooses the day off for a holiday that has a substitute day, usually because it falls on a weekend.
type Dates string

// The choices.
const (
	Observed Dates = "observed"
	Actual   Dates = "actual"
	Both     Dates = "both"
)

// Validate refuses anything but the three choices.
func (d Dates) Validate() error {
	if d != Observed && d != Actual && d != Both {
		return fmt.Errorf("the dates must be observed, actual or both, are %.40q", d)
	}
	return nil
}

// The library knows today's laws and few of their predecessors, so its holidays are unreliable outside these years.
const (
	firstCountryYear = 2020
	lastCountryYear  = 2099
)

// Places returns the supported places in the order of their codes.
func Places() []Place { return slices.Clone(places) }

// Subdivisions returns the supported codes within a country.
func Subdivisions(country string) (codes []string) {
	for _, p := range places {
		if strings.HasPrefix(p.Code, country+"-") {
			codes = append(codes, p.Code)
		}
	}
	return codes
}

// Lookup returns the place that has exactly this code.
func Lookup(code string) (place Place, found bool) {
	if i := slices.IndexFunc(places, func(p Place) bool { return p.Code == code }); i >= 0 {
		return places[i], true
	}
	return Place{}, false
}

// Find returns the place of a code in any case. It never falls back from a subdivision to its country, which would lose
// holidays silently.
func Find(code string) (Place, error) {
	code = strings.ToUpper(strings.ReplaceAll(strings.TrimSpace(code), "_", "-"))
	country, _, _ := strings.Cut(code, "-")
	var related []string
	for _, p := range places {
		if p.Code == code {
			return p, nil
		}
		if p.Code[:2] == country {
			related = append(related, p.Code)
		}
	}
	if len(related) > 0 {
		return Place{}, fmt.Errorf("no holidays are known for %.40q, only for %s", code, strings.Join(related, ", "))
	}
	return Place{}, fmt.Errorf("no holidays are known for %.40q", code)
}

// Days returns the days off and make-up working days of a year, in order. They can include
// the substitute day for next year's 1 January.
func (p Place) Days(year int, dates Dates) (days []Day, err error) {
	if year < firstCountryYear || year > lastCountryYear {
		return nil, fmt.Errorf("the year must be %d to %d, is %d", firstCountryYear, lastCountryYear, year)
	}
	if err := dates.Validate(); err != nil {
		return nil, err
	}
	if p.Lacks(year) {
		return nil, fmt.Errorf("the holidays of %s for %d are missing: they are announced year by year, and this release has %d to %d; "+
			"import that year from a file once it is published", p.Name, year, slices.Min(p.Years), slices.Max(p.Years))
	}
	if festivals := decreed[p.Code][year]; festivals != nil {
		return decreedDays(year, festivals), nil
	}
	add := func(h *cal.Holiday, date time.Time, suffix string) {
		day := Day{Date: date.Format(time.DateOnly), Name: h.Name + suffix}
		if h.Type == cal.ObservanceOther {
			day.Skipped = "not a full public holiday"
		}
		if date.Year() == year && !slices.Contains(days, day) {
			days = append(days, day)
		}
	}
	for _, h := range p.holidays {
		for y := year - 1; y <= year+1; y++ {
			actual, observed := h.Clone(nil).Calc(y) // cloned, because some calculations modify their Holiday
			moved := !observed.Equal(actual)
			// The library also moves a holiday that falls on a weekday, to make room for the substitute day of a
			// neighbouring holiday. The actual date of such a holiday remains a day off.
			if !moved || dates != Observed || !cal.IsWeekend(actual) {
				add(h, actual, "")
			}
			if moved && dates != Actual {
				add(h, observed, " (observed)")
			}
		}
	}
	slices.SortStableFunc(days, func(a, b Day) int { return strings.Compare(a.Date, b.Date) })
	return fit(days), nil
}

// fit joins the holidays of one date and shortens long names, so that a calendar can hold them.
func fit(days []Day) (list []Day) {
	for _, day := range days {
		if last := len(list) - 1; last >= 0 && list[last].Date == day.Date && list[last].Skipped == day.Skipped {
			day.Name = list[last].Name + " / " + day.Name
			list = list[:last]
		}
		if utf8.RuneCountInString(day.Name) > attendance.MaxLabel {
			day.Name = fmt.Sprintf("%.*s…", attendance.MaxLabel-1, day.Name)
		}
		list = append(list, day)
	}
	return list
}

// mexico follows article 74 of the Ley Federal del Trabajo. The library's list misses two of its Mondays, and has
// substitute days that the law does not grant.
var mexico = []*cal.Holiday{
	{Name: "Año Nuevo", Month: time.January, Day: 1, Func: cal.CalcDayOfMonth},
	{Name: "Día de la Constitución", Month: time.February, Weekday: time.Monday, Offset: 1, Func: cal.CalcWeekdayOffset},
	{Name: "Natalicio de Benito Juárez", Month: time.March, Weekday: time.Monday, Offset: 3, Func: cal.CalcWeekdayOffset},
	{Name: "Día del Trabajo", Month: time.May, Day: 1, Func: cal.CalcDayOfMonth},
	{Name: "Día de la Independencia", Month: time.September, Day: 16, Func: cal.CalcDayOfMonth},
	{Name: "Transmisión del Poder Ejecutivo Federal", Month: time.October, Day: 1, StartYear: 2024, Func: everySixYears},
	{Name: "Día de la Revolución", Month: time.November, Weekday: time.Monday, Offset: 3, Func: cal.CalcWeekdayOffset},
	{Name: "Navidad", Month: time.December, Day: 25, Func: cal.CalcDayOfMonth},
}

func everySixYears(h *cal.Holiday, year int) time.Time {
	if (year-h.StartYear)%6 != 0 {
		return time.Time{}
	}
	return cal.CalcDayOfMonth(h, year)
}
