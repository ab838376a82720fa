package bank

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/people"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/internal/zone"
	"github.com/punchclock/punchclock/node/punch"
)

// Exists reports whether any version of a company's settings has a bank, for the company or for one of its sites. The accounts
// then never end, because hours stay in them after the company has stopped banking.
func Exists(versions []attendance.Settings) bool {
	return slices.ContainsFunc(versions, func(s attendance.Settings) bool { return s.HasBank() })
}

// SetHolder gives an account the dates that follow from its holder's employment and sites, and from the company's settings.
func (a *Account) SetHolder(p *people.Person, versions []attendance.Settings, upgrades []attendance.Upgrade, today attendance.Date) error {
	versions = slices.SortedFunc(slices.Values(versions), func(x, y attendance.Settings) int { return cmp.Compare(x.EffectiveFrom, y.EffectiveFrom) })
	current := (&board.Company{Settings: versions}).On(today)
	loc, err := zone.Load(current.Zone)
	if err != nil {
		return err
	}
	// The previous release pays the bank out at a renewal, and charges time off on all dates. Both releases must agree until the
	// company has the newest rules.
	correctedFrom := (&upgrade.Record{Rules: upgrades}).NewestRulesFrom()
	a.LastDays = p.LastDays(people.DatedZones(p, versions, loc, current.Workplace), correctedFrom)
	if correctedFrom <= attendance.MaxDate {
		a.First = firstDate(versions, p.Postings)
	}
	return nil
}

// firstDate returns the first date on which a person with these postings has a bank. If she never has one, it returns the company's
// first, so that her time off still shows as a debt. The versions must be in order, and one of them must have a bank.
func firstDate(versions []attendance.Settings, postings []attendance.Posting) attendance.Date {
	company := attendance.MaxDate
	for i := range versions {
		from := attendance.MinDate // the first version also applies before its date
		if i > 0 {
			from = versions[i].EffectiveFrom
		}
		if Exists(versions[i : i+1]) {
			company = min(company, from)
		}
		if RuleAt(&versions[i], attendance.PostingOn(postings, from).Site) != nil {
			return from
		}
		for _, p := range postings {
			within := p.From > from && (i == len(versions)-1 || p.From < versions[i+1].EffectiveFrom)
			if within && RuleAt(&versions[i], p.Site) != nil {
				return p.From
			}
		}
	}
	return company
}

// RuleAt returns the bank of a site, or nil if it has none.
func RuleAt(s *attendance.Settings, site string) *attendance.OvertimeBank {
	if pay := s.At(site).Pay; pay != nil {
		return pay.OvertimeBank
	}
	return nil
}

// Expiry returns the last date on which the work of a date can be taken off. That is the same day of a later month, or the last day
// of that month if it is shorter.
func Expiry(date attendance.Date, months int) attendance.Date {
	year, month, day := date.Time().Date()
	first := time.Date(year, month+time.Month(months), 1, 0, 0, 0, 0, time.UTC)
	last := attendance.DateOf(first.AddDate(0, 1, -1))
	return min(attendance.DateOf(first)+attendance.Date(day-1), last)
}

// CompleteEntry checks a valid entry for this kind of account. Hours that are added without a date of expiry get that of the rule,
// which may be nil.
func CompleteEntry(e *ledger.Entry, rule *attendance.OvertimeBank, today attendance.Date) error {
	adds := e.Type == ledger.Manual && e.Value() > 0
	if adds && e.Expires == 0 && rule != nil {
		e.Expires = Expiry(e.Date, rule.Months)
	}
	switch {
	case e.Type == ledger.Opening:
		return punch.InvalidField("type", "must be manual for hours that were banked elsewhere, with one entry for each rate and date of expiry")
	case e.Hours == nil:
		return punch.InvalidField("hours", "is required, because banked overtime is kept in hours")
	case e.Year != 0:
		return punch.InvalidField("year", "does not apply, because banked overtime has no leave years")
	case e.Date > today:
		return punch.InvalidField("date", "must not be after today for banked overtime")
	case !adds && (e.Multiplier != 0 || e.Expires != 0):
		return punch.InvalidField("multiplier", "and expires apply only to hours that are added")
	case adds && !isMultiplier(e.Multiplier):
		return punch.InvalidField("multiplier", "must be the rate at which these hours are paid if they expire, from 1 to 10, such as 1.5")
	case adds && e.Expires < e.Date:
		return punch.InvalidField("expires", "must be the last date on which these hours can be taken, from %s on", e.Date)
	}
	return nil
}

func isMultiplier(m float64) bool { return m >= 1 && m <= 10 && math.Round(m*1000)/1000 == m }

// IsUnsettled reports whether a company has a bank, but records no settled hours, because it has yet to get the newest rules.
func IsUnsettled(versions []attendance.Settings, upgrades []attendance.Upgrade) bool {
	return Exists(versions) && !slices.ContainsFunc(upgrades, func(u attendance.Upgrade) bool { return u.RulesVersion >= upgrade.NewestRules })
}
