package main

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/holidays"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/imports/rosterfile"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/region"
)

// holidayCountries is `punchclock holiday countries`.
type holidayCountries struct{}

// Run implements the command.
func (*holidayCountries) Run(out io.Writer) error {
	for _, place := range holidays.Places() {
		if !place.Confirmed {
			place.Name += " (unconfirmed)"
		}
		if len(place.Years) > 0 {
			place.Name += fmt.Sprintf(" (%d to %d)", slices.Min(place.Years), slices.Max(place.Years))
		}
		if _, err := fmt.Fprintf(out, "%-7s %s\n", place.Code, place.Name); err != nil {
			return err
		}
	}
	return nil
}

// holidayCountry is `punchclock holiday add-country`.
type holidayCountry struct {
	rostering
	Code     string `arg:"" help:"Country or subdivision, such as US or DE-BE; 'holiday countries' lists them."`
	Year     int    `arg:"" help:"Year, such as 2027."`
	Company  string `help:"Company's id." required:""`
	Calendar string `help:"Calendar to add to. By default the company's calendar, or a new one named after the code."`
	Use      bool   `help:"Also make it the company's calendar in the settings that apply to that year. Needs --rebuild if they apply to past days."`
	Dates    string `help:"Which date is the day off when a holiday has a substitute day: observed (the substitute), actual or both." enum:"observed,actual,both" default:"observed"`
	RestDays *bool  `help:"For China: store swapped rest days, which pay nothing, and substitute days as such, or with --no-rest-days as holidays. By default new dates become rest days, and stored dates stay as they are." negatable:""`
	From     string `help:"The first date to which --rest-days or --no-rest-days applies. By default --rest-days begins after the last closed pay period, and --no-rest-days with the year." placeholder:"DATE"`
	DryRun   bool   `help:"List the holidays and whether they would be in effect, and store nothing."`
}

// Run implements the command.
func (c *holidayCountry) Run(ctx context.Context, out io.Writer) error {
	place, err := holidays.Find(c.Code)
	if err != nil {
		return fmt.Errorf("%w; `punchclock holiday countries` lists the codes, and `punchclock holiday import` takes an iCalendar file", err)
	}
	days, err := place.Days(c.Year, holidays.Dates(c.Dates))
	if err != nil {
		return err
	}

	ctx, db, done, err := c.begin(ctx)
	if err != nil {
		return err
	}
	defer done()
	versions, err := db.Settings(ctx, c.Company)
	if err != nil {
		return err
	}
	used, err := db.RosterNames(ctx, c.Company, roster.Settings)
	if err != nil {
		return err
	}
	versions = settingsOfYear(versions, c.Year)
	calendar := c.calendar(place.Code, versions[len(versions)-1].Calendar, used)
	if !attendance.ValidName(calendar) {
		return fmt.Errorf("--calendar: %s", attendance.NameRule)
	}

	if days, err = c.withRestDays(ctx, db, calendar, days); err != nil {
		return err
	}

	how := roster.Change{Company: c.Company, Rebuild: c.Rebuild, DryRun: c.DryRun}
	in, err := rosterfile.Begin(ctx, db, change.Request{Change: how, By: c.actor()}, time.Now())
	if err != nil {
		return err
	}
	if c.DryRun {
		fmt.Fprintln(out, "dry run: nothing is stored; the result would be")
	}
	fmt.Fprintf(out, "%s, %d, in the calendar %q\n", place.Name, c.Year, calendar)
	preview := previewOf(ctx, db, in)
	if err := c.add(ctx, out, in, calendar, days); err != nil {
		return err
	}

	c.warnAbout(place)
	in.Store = settingsEdit{db, func(s *attendance.Settings) { s.Calendar = calendar }}
	if err := c.putInEffect(ctx, out, in, calendar, versions); err != nil {
		return err
	}
	return preview(out)
}

// withRestDays returns the days as they are to be stored. A stored date changes its kind only if a flag asks for that, and only
// from that flag's first date on, because the change can take back pay.
func (c *holidayCountry) withRestDays(ctx context.Context, db *store.DB, calendar string, days []holidays.Day) ([]holidays.Day, error) {
	from, err := c.restDaysFrom(ctx, db)
	if err != nil {
		return nil, err
	}
	set, err := db.RuleSet(ctx, c.Company)
	if err != nil {
		return nil, err
	}
	asHolidays := c.RestDays != nil && !*c.RestDays
	days = slices.Clone(days)
	var stillPaid []string
	for i := range days {
		day := &days[i]
		if day.DayOff == "" {
			continue
		}
		stored := slices.IndexFunc(set.Holidays, func(h attendance.Holiday) bool { return h.Calendar == calendar && h.Date.String() == day.Date })
		isKept := stored >= 0 && day.Date < from.String()
		if isKept {
			day.DayOff = set.Holidays[stored].Part
		} else if asHolidays {
			day.DayOff = attendance.Full
		}
		if day.DayOff == attendance.Full {
			stillPaid = append(stillPaid, day.Date)
		}
	}
	if len(stillPaid) > 0 {
		fmt.Fprintf(os.Stderr, "warning: %d swapped rest days and substitute days are paid as holidays, although the make-up days are paid too; "+
			"to change that, repeat this command with --rest-days --from=%s, "+
			"or with a later date if closed runs are to keep their holiday hours\n", len(stillPaid), stillPaid[0])
	}
	return days, nil
}

// restDaysFrom returns the first stored date that may change its kind. By default --rest-days spares closed periods.
func (c *holidayCountry) restDaysFrom(ctx context.Context, db *store.DB) (attendance.Date, error) {
	switch {
	case c.From != "" && c.RestDays == nil:
		return 0, errors.New("--from needs --rest-days or --no-rest-days")
	case c.RestDays == nil:
		return attendance.MaxDate, nil
	case c.From != "":
		from, err := attendance.ParseDate(c.From)
		if err != nil {
			return 0, fmt.Errorf("--from: %w", err)
		}
		return from, nil
	case !*c.RestDays:
		return attendance.MinDate, nil
	}
	company, err := db.Company(ctx, c.Company)
	if err != nil {
		return 0, err
	}
	periods, err := db.Periods(ctx, region.Name(company.HomeRegion), c.Company)
	from := attendance.MinDate
	for _, p := range periods {
		if p.Closed {
			from = max(from, p.To+1)
		}
	}
	return from, err
}

func (c *holidayCountry) warnAbout(place holidays.Place) {
	if !place.Confirmed {
		fmt.Fprintf(os.Stderr, "warning: the holidays of %s are unconfirmed; check them against the official list\n", place.Code)
	}
	if codes := holidays.Subdivisions(place.Code); len(codes) > 0 {
		fmt.Fprintf(os.Stderr, "warning: %s leaves out regional holidays; use one of %s\n", place.Code, strings.Join(codes, ", "))
	}
}

// calendar chooses the calendar to which the holidays are added. Unlike the API, the command can also fill the calendar
// of a second site.
func (c *holidayCountry) calendar(code, ofCompany string, used []string) string {
	if c.Calendar != "" {
		return c.Calendar
	}
	if i := slices.IndexFunc(used, func(name string) bool { return strings.EqualFold(name, code) }); i >= 0 {
		return used[i]
	}
	return settings.CalendarFor(code, ofCompany)
}

// settingsOfYear returns the versions of the settings that apply during a year. If the first of them names a calendar, it
// is dated 1 January, so that saving it creates a new version and earlier years keep their calendar. Otherwise it keeps
// its date and is edited in place, because a copy would override later edits of the original.
func settingsOfYear(versions []attendance.Settings, year int) []attendance.Settings {
	newYear := attendance.DateOf(time.Date(year, time.January, 1, 0, 0, 0, 0, time.UTC))
	list := []attendance.Settings{versions[0]}
	for _, v := range versions {
		if v.EffectiveFrom <= newYear {
			list[0] = v
		} else if v.EffectiveFrom.Time().Year() == year {
			list = append(list, v)
		}
	}
	if list[0].Calendar != "" {
		list[0].EffectiveFrom = newYear
	}
	return list
}

var notesOfParts = map[attendance.Part]string{
	attendance.AsFriday:       ": a working day, as on Friday",
	attendance.SubstituteDay:  ": a substitute day, which is paid",
	attendance.SwappedRestDay: ": a rest day, which is not paid",
}

func (c *holidayCountry) add(ctx context.Context, out io.Writer, in rosterfile.Import, calendar string, days []holidays.Day) error {
	rows := [][]string{{"calendar", "date", "name", "part"}}
	for _, day := range days {
		if day.Skipped != "" {
			fmt.Fprintf(out, "%s  %s: skipped, %s\n", day.Date, day.Name, day.Skipped)
			continue
		}
		fmt.Fprintf(out, "%s  %s%s\n", day.Date, day.Name, notesOfParts[day.Part()])
		rows = append(rows, []string{calendar, day.Date, day.Name, string(day.Part())})
	}
	var file bytes.Buffer
	if err := csv.NewWriter(&file).WriteAll(rows); err != nil {
		return err
	}
	result, err := in.File(ctx, roster.Holidays, &file, rosterfile.FileOptions{Answers: []string{"unknown_calendar=keep"}})
	fmt.Fprintln(out, &result)
	return firstRefusal(&result, err)
}

func firstRefusal(result *rosterfile.Result, err error) error {
	if err == nil && len(result.Refused) > 0 {
		return result.Refused[0]
	}
	return err
}

// putInEffect names the calendar in each version of the settings if --use is given, and otherwise says what is missing.
func (c *holidayCountry) putInEffect(ctx context.Context, out io.Writer, in rosterfile.Import, calendar string, versions []attendance.Settings) error {
	for _, v := range versions {
		if v.Calendar == calendar {
			continue
		}
		if !c.Use {
			flags := "--use"
			if v.EffectiveFrom <= attendance.DateOf(time.Now()) {
				flags += " --rebuild"
			}
			fmt.Fprintf(out, "not in effect for the whole company: its settings from %s do not name this calendar, "+
				"so these holidays apply only to schedules and sites with \"calendar\": %q.\n"+
				"To make it the company's calendar, repeat this command with %s\n", v.EffectiveFrom, calendar, flags)
			return nil
		}
		in.Change.Rebuild = in.Change.Rebuild || c.DryRun // a dry run shows what --rebuild would do
		v.Calendar = calendar
		document, err := json.Marshal(&v)
		if err != nil {
			return err
		}
		result, err := in.JSON(ctx, roster.Settings, document)
		if err := firstRefusal(&result, err); err != nil {
			return fmt.Errorf("the holidays are not in effect from %s, because the settings were not changed: %w", v.EffectiveFrom, err)
		}
		if c.DryRun {
			fmt.Fprintf(out, "the settings from %s would get \"calendar\": %q\n", v.EffectiveFrom, calendar)
			continue
		}
		fmt.Fprintf(out, "the settings from %s now have \"calendar\": %q; keep it in later versions\n", v.EffectiveFrom, calendar)
	}
	fmt.Fprintln(out, "in effect for all employees, unless their schedule names another calendar")
	return nil
}
