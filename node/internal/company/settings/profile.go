package settings

import (
	"regexp"
	"slices"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// Profile is a company's name, country and pay period.
type Profile struct {
	Name      string      `json:"name"`
	Country   string      `json:"country,omitempty"`
	SetupDone bool        `json:"setup_done"`
	PayPeriod PayPeriod   `json:"pay_period"`
	Rota      RotaOptions `json:"rota,omitzero"`
	// SignOff is nil until the company first turns it on. False therefore says that closed runs may still have sign-offs.
	SignOff *bool `json:"sign_off,omitzero"`
	// Confirmed lists the questions that the company has answered by leaving its rules as they are.
	Confirmed []Question `json:"confirmed,omitempty"`
}

// SignsOff reports whether managers sign off their people's hours for each pay run.
func (p Profile) SignsOff() bool { return p.SignOff != nil && *p.SignOff }

// Rhythm is how often a pay period begins.
type Rhythm string

// The rhythms. HalfMonthly periods begin on the 1st and the 16th.
const (
	Weekly      Rhythm = "weekly"
	Fortnightly Rhythm = "fortnightly"
	HalfMonthly Rhythm = "half_monthly"
	Monthly     Rhythm = "monthly"
)

// PayPeriod says when pay periods begin.
type PayPeriod struct {
	Rhythm Rhythm `json:"rhythm"`
	// Anchor is the first day of any one period. Without it, periods follow the company's week or the calendar month.
	Anchor *attendance.Date `json:"anchor,omitzero"`
}

// ProfilePatch has the members of a Profile that change.
type ProfilePatch struct {
	Name      *string    `json:"name,omitzero"`
	Country   *string    `json:"country,omitzero"`
	SetupDone *bool      `json:"setup_done,omitzero"`
	PayPeriod *PayPeriod `json:"pay_period,omitzero"`
	SignOff   *bool      `json:"sign_off,omitzero"`
	// Confirmed follows from Choices, and is not for callers to set.
	Confirmed *[]Question `json:"confirmed,omitzero"`
}

const maxName = 200

// CheckCompanyName validates the name of a company or a kiosk.
func CheckCompanyName(name string) error {
	return usertext.CheckName("name", name, maxName)
}

// Validate names the first member that cannot be stored.
func (p ProfilePatch) Validate() error {
	if p.Confirmed != nil {
		return punch.InvalidField("confirmed", "cannot be set; answer a question with preset, deduct_lunch or approve_overtime")
	}
	if p.Name != nil {
		if err := CheckCompanyName(*p.Name); err != nil {
			return err
		}
	}
	if c := p.Country; c != nil && !countryCode.MatchString(*c) {
		return punch.InvalidField("country", "must be an ISO 3166 code such as DE or DE-BE, or empty")
	}
	if p.PayPeriod == nil {
		return nil
	}
	return p.PayPeriod.validate()
}

var countryCode = regexp.MustCompile(`^([A-Z]{2}(-[A-Z0-9]{1,3})?)?$`)

func (p PayPeriod) validate() error {
	switch {
	case !slices.Contains([]Rhythm{Weekly, Fortnightly, HalfMonthly, Monthly}, p.Rhythm):
		return punch.InvalidField("pay_period.rhythm", "must be weekly, fortnightly, half_monthly or monthly")
	case p.Rhythm == Fortnightly && p.Anchor == nil:
		return punch.InvalidField("pay_period.anchor", "is required, because it says in which week a fortnight begins")
	case p.Rhythm == HalfMonthly && p.Anchor != nil:
		return punch.InvalidField("pay_period.anchor", "must be absent, because half months begin on the 1st and the 16th")
	case p.Rhythm == Monthly && p.Anchor != nil && p.Anchor.Time().Day() > 28:
		return punch.InvalidField("pay_period.anchor", "must be the 1st to the 28th, which every month has")
	}
	return nil
}
