package paytest

import (
	"bytes"
	"encoding/json/v2"
	"fmt"
	"strings"
)

// hasSettledHours reports whether a change has met banked hours that a person had used. Which hours those are depends on the moments
// at which the node has folded her changes, and the calculator knows only her final inputs. TestEveryHourIsPaidOnce follows such
// changes one by one.
func (r *run) hasSettledHours(p *person) bool {
	if r.shop == nil {
		return false
	}
	statement := r.call(r.manager, fmt.Sprintf("GET /v1/overtime-bank?employee=%s&from=%s&to=%s", p.id, r.first-14, r.last), nil, nil)
	return bytes.Contains(statement, []byte(`"settled":true`))
}

// withoutSettled takes the lines for settled hours out of an export, because they belong to no day.
func (r *run) withoutSettled(export map[string]amounts, from, to date) map[string]amounts {
	for row := range bytes.Lines(r.call(r.manager, fmt.Sprintf("GET /v1/export/totals?format=jsonl&fresh=1&from=%s&to=%s", from, to), nil, nil)) {
		var total struct {
			Employee string `json:"employee"`
			Payable  []struct {
				Amount  string  `json:"amount"`
				Source  string  `json:"source"`
				Seconds float64 `json:"seconds"`
			} `json:"payable"`
		}
		must(r.t, json.Unmarshal(row, &total))
		for _, line := range total.Payable {
			if own := export[total.Employee]; line.Source == "settled" {
				own[line.Amount] -= line.Seconds / 3600
				own["banked_hours"] += line.Seconds / 3600
				if strings.HasPrefix(line.Amount, "overtime_hours:") {
					own["overtime_hours"] -= line.Seconds / 3600
				}
			}
		}
	}
	return export
}
