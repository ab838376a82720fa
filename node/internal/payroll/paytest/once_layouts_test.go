package paytest

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/punchclock/punchclock/node/internal/payroll"
)

// compareLayouts exports one run through every shipped template. Half of the companies have saved their layouts before one of
// the amounts arose, so the export must ask about that amount instead of dropping it.
func (b *books) compareLayouts() {
	r := pick(b.run, b.runs...)
	known := amounts{}
	for _, w := range b.workers {
		maps.Copy(known, onlyPayable(b.figuresOf(w, r.exported)))
	}
	names := slices.Sorted(maps.Keys(known))
	if b.oneIn(2) && len(names) > 0 {
		i := b.dice.IntN(len(names))
		names = slices.Delete(names, i, i+1)
	}
	names = append(names, "regular_hours", "overtime_hours:1.5", "holiday_hours") // every company's layouts have these
	slices.Sort(names)
	names = slices.Compact(names)
	for _, template := range payroll.Templates {
		layout := filledIn(template.Layout(names, true, false))
		b.call(b.manager, "PUT /v1/payroll/layouts/"+template.ID, layout, nil)
		file, answered := b.exportThrough(r, template.ID)
		excluded := slices.Concat(template.Excludes, answered)

		want := byEmployee{}
		for _, w := range b.workers {
			want[w.id] = onlyPayable(b.figuresOf(w, r.exported))
			maps.DeleteFunc(want[w.id], func(name string, _ float64) bool {
				group, _, _ := strings.Cut(name, ":")
				return slices.Contains(excluded, name) || slices.Contains(excluded, group)
			})
		}
		got := b.readLayout(layout, file)
		b.expectEach(fmt.Sprintf("the layout %s of %s without %v", template.ID, r.name, excluded), got, want, fewSeconds)
	}
}

// filledIn adds what the clerk must enter. Each amount is its own pay code.
func filledIn(layout *payroll.Layout) *payroll.Layout {
	for i := range layout.Columns {
		c := &layout.Columns[i]
		c.Label = cmp.Or(c.Label, c.Field)
		if c.Field == "text:" {
			c.Field = "text:ABC"
		}
	}
	for i := range layout.PayCodes {
		layout.PayCodes[i].Label = layout.PayCodes[i].Field
	}
	return layout
}

// exportThrough downloads a layout. If the export is refused, it sends the exclusions that the refusal names, and returns them.
func (b *books) exportThrough(r *payRun, layout string) (file []byte, excluded []string) {
	line := fmt.Sprintf("GET /v1/payroll/export?layout=%s&fresh=1&accept_incomplete=1&from=%s&to=%s", layout, r.from, r.to)
	status, body := b.try(line, nil)
	if status == http.StatusOK {
		return body, nil
	}
	var problem struct{ Detail string }
	must(b.t, json.Unmarshal(body, &problem))
	_, answer, found := strings.Cut(problem.Detail, "exclude=")
	if status != http.StatusConflict || !found {
		b.t.Fatalf("%s: got %d %s, want a file or the exclusions to send", line, status, body)
	}
	names, err := url.QueryUnescape(answer)
	must(b.t, err)
	return b.call(b.manager, line+"&exclude="+answer, nil, nil), strings.Split(names, ",")
}

// readLayout adds up a file's amounts. People's last names are their ids, and an erased person has no name.
func (b *books) readLayout(layout *payroll.Layout, file []byte) byEmployee {
	rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	must(b.t, err)
	if !layout.OmitHeader {
		rows = rows[1:]
	}
	all := byEmployee{}
	for _, row := range rows {
		cells := map[string]string{}
		for i, c := range layout.Columns {
			cells[c.Field] = row[i]
		}
		cells[cells["pay_code"]] = cells["quantity"]
		id := cmp.Or(cells["employee"], cells["last_name"], pseudonymPrefix)
		if all[id] == nil {
			all[id] = amounts{}
		}
		for name, cell := range cells {
			if cell != "" && payableAmount.MatchString(name) {
				value, err := strconv.ParseFloat(cell, 64)
				must(b.t, err)
				all[id][name] += value
			}
		}
	}
	return all
}
