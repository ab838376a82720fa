package wages

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/summary"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

const (
	maxSupplements = 100
	maxPremiumName = 256 // in bytes
	maxPercent     = 1000 * One
)

// Options are what a company has chosen for all of its costs.
type Options struct {
	// Currency is a code of ISO 4217. Without one, amounts are plain numbers with two decimals.
	Currency         string `json:"currency,omitempty"`
	ManagersSeeCosts bool   `json:"managers_see_costs,omitzero"`
	// Supplements price the hours that the pay rules count without a multiplier, by the name of their column in the export.
	Supplements map[string]Supplement `json:"supplements,omitempty"`
}

// Supplement is paid for each hour in addition. It is either a percentage of the hourly rate or a fixed amount.
type Supplement struct {
	Percent *Amount `json:"percent,omitzero"`
	Hourly  *Amount `json:"hourly,omitzero"`
}

// Setup is a company's options, and whether anybody has a rate. Without a rate, no response mentions costs.
type Setup struct {
	Options
	InUse bool
}

// CurrencyIn returns the currency of a company in a country. Until it has chosen one or has a rate, that is the country's.
func (s *Setup) CurrencyIn(country string) string {
	if s.Currency != "" || s.InUse {
		return s.Currency
	}
	return CurrencyOf(country)
}

var currencyForm = regexp.MustCompile(`^([A-Z]{3})?$`)

// Validate returns an Invalid error that names the wrong field.
func (o *Options) Validate() error {
	if !currencyForm.MatchString(o.Currency) {
		return punch.InvalidField("currency", "must be a code of three capital letters, such as EUR")
	}
	if len(o.Supplements) > maxSupplements {
		return punch.InvalidField("supplements", "must have at most %d entries", maxSupplements)
	}
	for _, name := range slices.Sorted(maps.Keys(o.Supplements)) {
		s := o.Supplements[name]
		premium, isPremium := strings.CutPrefix(name, summary.PremiumHours+":")
		isPremium = isPremium && premium != "" && len(premium) <= maxPremiumName && usertext.IsLine(premium)
		switch {
		case !isPremium && name != summary.StandbyHours && name != summary.OtherOvertime:
			return punch.InvalidField("supplements", "has %.64q, but takes only premium_hours:NAME, standby_hours and overtime_hours:other", name)
		case (s.Percent == nil) == (s.Hourly == nil):
			return punch.InvalidField("supplements."+name, "must have either percent or hourly")
		case s.Percent != nil && (*s.Percent < 0 || *s.Percent > maxPercent):
			return punch.InvalidField("supplements."+name, "must be from 0 to %d percent", maxPercent/One)
		case s.Hourly != nil && (*s.Hourly < 0 || *s.Hourly > maxHourly):
			return punch.InvalidField("supplements."+name, "must be from 0 to %d an hour", maxHourly/One)
		}
	}
	return nil
}
