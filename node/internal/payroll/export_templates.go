package payroll

import (
	"cmp"
	_ "embed"
	"encoding/json/v2"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/day/summary"
)

// The pages import the same file, and node/web/app/exports/programs.ts fills it in as Template.Layout does.
//
//go:embed templates.json
var templatesFile []byte

// Templates are the shipped layouts for payroll programs. docs/reference/exports.md cites their sources.
var Templates = func() (list []Template) {
	if err := json.Unmarshal(templatesFile, &list, json.RejectUnknownMembers(true)); err != nil {
		panic("templates.json: " + err.Error())
	}
	return list
}()

// A template's column can stand for the overtime that an American program means by that word, or for all other overtime, of which
// each amount gets a column.
const (
	usualOvertime   = "{usual_overtime}"
	furtherOvertime = "{further_overtime}"
)

// Template is the starting point of a layout for one payroll program.
type Template struct {
	ID         string `json:"id"`
	Name       string `json:"name"`
	Country    string `json:"country"`
	OmitHeader bool   `json:"omit_header"`
	// OmitEmpty is for a program in which a zero replaces the hours that are already there.
	OmitEmpty bool             `json:"omit_empty"`
	Columns   []templateColumn `json:"columns"`
	// IDColumn tells namesakes apart. The editor adds it on request, because few companies use the IDs that the program has assigned.
	IDColumn Field `json:"id_column"`
	// Excludes are the amounts that the manual says the template does not export.
	Excludes []string `json:"excludes"`
}

type templateColumn struct {
	Label string `json:"label"`
	Field string `json:"field"`
	// Labels are the headers of particular amounts.
	Labels map[string]string `json:"labels"`
	// Needs is "sites" or "jobs". A company without those gets the field Otherwise, or no column.
	Needs     string `json:"needs"`
	Otherwise string `json:"otherwise"`
	// Optional says that the manual lets the clerk rename or remove the column.
	Optional bool `json:"optional"`
}

// Layout fills the template in for a company. amounts must count each of its hours once. If the template has a column for pay codes,
// every amount without a column gets a pay code. What only the clerk knows is left empty: the pay codes, the fixed texts and some
// headers.
func (t *Template) Layout(amounts []string, hasSites, hasJobs bool) *Layout {
	l := &Layout{Name: t.Name, Separator: ",", DecimalMark: ".", OmitHeader: t.OmitHeader, OmitEmpty: t.OmitEmpty}
	usual, further := divideOvertime(amounts)
	for _, c := range t.Columns {
		fields := []string{c.Field}
		switch {
		case c.Field == usualOvertime:
			fields = []string{usual}
		case c.Field == furtherOvertime:
			fields = further
		case (c.Needs == "sites" && !hasSites) || (c.Needs == "jobs" && !hasJobs):
			fields = strings.Fields(c.Otherwise)
		}
		for _, field := range fields {
			l.Columns = append(l.Columns, Field{field, cmp.Or(c.Labels[field], c.Label)})
		}
	}
	for _, amount := range amounts {
		if has(l.Columns, payCode) && !has(l.Columns, amount) {
			l.PayCodes = append(l.PayCodes, Field{Field: amount})
		}
	}
	l.AmountsRow = len(l.PayCodes) > 0 && len(l.amountColumns()) > 0
	return l
}

func divideOvertime(amounts []string) (usual string, further []string) {
	all := slices.DeleteFunc(slices.Clone(amounts), func(amount string) bool { return groupOf(amount) != summary.OvertimeHours })
	if len(all) == 0 {
		return summary.OvertimeHours, nil
	}
	i := max(slices.Index(all, summary.OvertimeAt(1.5)), 0)
	usual = all[i]
	return usual, slices.Delete(all, i, i+1)
}

// isCopy reports whether a layout is what the editor saves for the template, with no other edits than the manual describes. A saved
// layout does not say where it came from, so its shape has to. Anyone might choose the same plain headers, so the layout must also
// have kept the template's name or its option OmitEmpty.
func (t *Template) isCopy(l *Layout) bool {
	want := t.Layout(l.amountColumns(), l.hasAny(siteFields), l.hasAny(jobFields))
	sameFormat := l.Separator == want.Separator && l.DecimalMark == want.DecimalMark && l.OmitHeader == want.OmitHeader
	marked := (t.OmitEmpty && l.OmitEmpty) || strings.EqualFold(strings.TrimSpace(l.Name), t.Name)
	return sameFormat && marked && slices.EqualFunc(t.essential(want.Columns), t.essential(l.Columns), func(want, got Field) bool {
		return got.Field == want.Field && (want.Label == "" || got.Label == want.Label)
	})
}

// essential returns the columns without those that a copy may have or lack.
func (t *Template) essential(columns []Field) []Field {
	return slices.DeleteFunc(slices.Clone(columns), func(f Field) bool {
		return f == t.IDColumn || slices.ContainsFunc(t.Columns, func(c templateColumn) bool { return c.Optional && c.Field == f.Field })
	})
}

// templateExcludes returns the exclusions that a layout has because it is a copy of a template. They are derived and never stored,
// so they also hold for the copies that an earlier release has saved, and while that release still runs.
func (l *Layout) templateExcludes() []string {
	for i := range Templates {
		if t := &Templates[i]; len(t.Excludes) > 0 && t.isCopy(l) {
			return t.Excludes
		}
	}
	return nil
}

// TemplateExcludes returns those exclusions by the ids of the layouts that have any.
func (all Layouts) TemplateExcludes() map[string][]string {
	byID := map[string][]string{}
	for id, l := range all {
		if names := l.templateExcludes(); names != nil {
			byID[id] = names
		}
	}
	return byID
}
