package upgrade

import (
	"testing"

	"github.com/punchclock/punchclock/node/punch"
)

func TestOnlyDocumentsWithAListedMemberWait(t *testing.T) {
	defer func(table []Row) { Table = table }(Table)
	Table = []Row{{Feature: "tips", Members: []string{"settings.workplace.sites.tips", "employee_documents/tip:", "company_documents/rates.*.tips"}}}
	for _, c := range []struct {
		document, text string
		isNew          bool
	}{
		{"settings", `{"zone":"UTC","workplace":{"sites":[{"site":"a"},{"site":"b","tips":true}]}}`, true},
		{"settings", `{"zone":"UTC","workplace":{"sites":[{"site":"tips","name":"\"tips\":"}],"jobs":[{"tips":1}]}}`, false},
		{"schedules", `{"workplace":{"sites":[{"tips":true}]}}`, false},
		{"employee_documents/tip:2027-01-08", `{}`, true},
		{"employee_documents/tip", `{}`, false},
		{"company_documents/rates", `{"bar":{"tips":2}}`, true},
		{"company_documents/rates", `{"tips":{"hourly":2}}`, false},
	} {
		want := int64(PreviousRules)
		if c.isNew {
			want = NewestRules
		}
		if got, err := Newest.RulesVersionOf(c.document, c.text); got != want || err != nil {
			t.Errorf("after the raise, %s %s gets the version %d and %v, want %d", c.document, c.text, got, err, want)
		}
		_, err := Previous.RulesVersionOf(c.document, c.text)
		if refused := err != nil && punch.CodeOf(err) == punch.Upgrading; refused != c.isNew || (err != nil && punch.CodeOf(err).Final()) {
			t.Errorf("before the raise, %s %s gets %v, want a retryable refusal: %t", c.document, c.text, err, c.isNew)
		}
	}
}
