package settings

import (
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/company/holidays"
)

// Question is a choice for which no default is right for every company. While it is open, recorded time is paid.
type Question string

// The questions, in the order in which they are asked.
const (
	StateQuestion        Question = "state"         // the state decides the overtime or the holidays
	RulesQuestion        Question = "rules"         // the company has no pay rules
	StateRulesQuestion   Question = "state_rules"   // its state has overtime that no preset follows
	LunchQuestion        Question = "lunch"         // whether a lunch is deducted when nobody punches it
	OutsideShiftQuestion Question = "outside_shift" // what the minutes around a shift pay
)

func countryOf(place string) string {
	country, _, _ := strings.Cut(place, "-")
	return country
}

// hasNoRules reports whether a company has neither entered pay rules nor chosen a preset. Every preset changes the pay or the limits,
// even the one without rules.
func hasNoRules(s *attendance.Settings) bool {
	return s.Pay == nil && s.Limits == attendance.DefaultSettings("").Limits
}

// OpenQuestions returns what a company has yet to answer, given its latest settings and those of the first date in question.
// Most answers show in the settings. Only the answer that changes nothing is kept in Profile.Confirmed, so a question
// opens again if a preset or a file undoes any other answer.
func (p *Profile) OpenQuestions(s, first *attendance.Settings) (open []Question) {
	isFederal := usFederal().isFollowedBy(s)
	code, isInUS := strings.CutPrefix(p.Country, "US-")
	hasState := isInUS && stateNames[code] != ""
	mayBeInUS := p.Country == "" || countryOf(p.Country) == "US"
	hasNationalDays := len(holidays.Subdivisions(p.Country)) > 0 && (s.Calendar == "" || s.Calendar == p.Country)
	for _, q := range []struct {
		Question
		applies bool
	}{
		{StateQuestion, hasNationalDays || (isFederal && mayBeInUS && !hasState)},
		{RulesQuestion, hasNoRules(s) || hasNoRules(first)},
		{StateRulesQuestion, isFederal && slices.Contains(ownOvertime, p.Country)},
		{LunchQuestion, !s.DeductLunch},
		{OutsideShiftQuestion, s.OutsideShift == nil},
	} {
		if q.applies && !slices.Contains(p.Confirmed, q.Question) {
			open = append(open, q.Question)
		}
	}
	return open
}
