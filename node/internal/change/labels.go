package change

import (
	"fmt"
	"iter"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/payroll"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
)

// label is a text in a document of rules, with the path of its field.
type label struct{ field, value string }

// checkNewLabels refuses control characters in a document's labels, unless a stored document has the same label. Release
// 0.4 accepted some control characters, and documents are saved as a whole, so one such label would otherwise block every
// edit of the rest.
func checkNewLabels[D any](labelsOf func(D) []label, document D, stored iter.Seq[D]) error {
	var known map[string]bool // built on first use, because it is rarely needed
	for _, l := range labelsOf(document) {
		err := usertext.CheckCharacters(l.field, l.value)
		if err == nil {
			continue
		}
		if known == nil {
			known = make(map[string]bool)
			for old := range stored {
				for _, kept := range labelsOf(old) {
					known[kept.value] = true
				}
			}
		}
		if !known[l.value] {
			return err
		}
	}
	return nil
}

func settingsLabels(s attendance.Settings) []label {
	labels := payLabels("pay.", s.Pay)
	for _, list := range kindLists {
		for i, kind := range list.of(&s) {
			labels = append(labels, label{fmt.Sprintf("%s[%d]", list.field, i), kind})
		}
	}
	if s.Workplace == nil {
		return labels
	}
	for i := range s.Workplace.Sites {
		site := &s.Workplace.Sites[i]
		prefix := fmt.Sprintf("workplace.sites[%d].", i)
		labels = append(labels, label{prefix + "name", site.Name}, label{prefix + "pay_code", site.PayCode})
		labels = append(labels, payLabels(prefix+"pay.", site.Pay)...)
	}
	for i, job := range s.Workplace.Jobs {
		prefix := fmt.Sprintf("workplace.jobs[%d].", i)
		labels = append(labels, label{prefix + "name", job.Name}, label{prefix + "pay_code", job.PayCode})
	}
	return labels
}

func scheduleLabels(s attendance.Schedule) []label {
	return payLabels("", &attendance.PayRules{Premiums: s.Premiums})
}

func payLabels(prefix string, pay *attendance.PayRules) (labels []label) {
	if pay == nil {
		return nil
	}
	for i, premium := range pay.Premiums {
		labels = append(labels, label{fmt.Sprintf("%spremiums[%d].premium", prefix, i), premium.Name})
	}
	return labels
}

// layoutLabels returns a layout's fields, because a field may end in the name of a premium or of a kind of absence.
func layoutLabels(l *payroll.Layout) (labels []label) {
	if l == nil {
		return nil
	}
	for i, column := range l.Columns {
		labels = append(labels, label{fmt.Sprintf("columns[%d].field", i), column.Field})
	}
	for i, code := range l.PayCodes {
		labels = append(labels, label{fmt.Sprintf("pay_codes[%d].field", i), code.Field})
	}
	return labels
}

func policyLabels(p leave.Policy) (labels []label) {
	for _, allowance := range p.Allowances {
		labels = append(labels, label{"kind", allowance.Kind})
	}
	for _, rule := range p.Rules {
		labels = append(labels, label{"kind", rule.Kind})
	}
	for kind := range p.InLieu {
		labels = append(labels, label{"in_lieu", kind})
	}
	return labels
}
