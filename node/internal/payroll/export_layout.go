package payroll

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// All layouts of a company share one document, which these limits keep small.
const (
	maxLayouts = 20
	maxFields  = 50
	maxLabel   = 60
)

// In a layout with pay codes, these two columns take the place of the amount columns.
const (
	payCode  = "pay_code"
	quantity = "quantity"
)

// These fields are the same in every row. A fixedText field has its text after the colon, as in "text:ACME".
const (
	fixedText = "text:"
	blank     = "blank"
)

var (
	nameFields   = []string{"first_name", "last_name"}
	personFields = []string{"employee", "name", "team"}
	periodFields = []string{"from", "to", "complete", "complete_until", "outstanding"}
	layoutID     = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}$`)
	// fileName allows no path, and only the extensions of text files, so that a layout cannot make a clerk download a script.
	fileName = regexp.MustCompile(`^([\pL\pN_]|\{from\}|\{to\})([\pL\pM\pN_ .-]|\{from\}|\{to\})*\.(?i:csv|tsv|txt|dat)$`)
)

// Field gives a field its column header or its pay code.
type Field struct {
	Field string `json:"field"`
	Label string `json:"label"`
}

// Layout describes the shape of a CSV file. By default the file has one row per person. A column for the site or the job
// splits that row by site or by job, and PayCodes split it into one row per pay code.
type Layout struct {
	Name        string  `json:"name"`
	Separator   string  `json:"separator"`
	DecimalMark string  `json:"decimal_mark"`
	OmitHeader  bool    `json:"omit_header,omitzero"`
	Columns     []Field `json:"columns"`
	PayCodes    []Field `json:"pay_codes,omitempty"`
	// AmountsRow lets a layout with pay codes also have amount columns. The amounts get a row of their own, before the rows
	// of the pay codes.
	AmountsRow bool `json:"amounts_row,omitzero"`
	// OmitEmpty leaves out the rows whose amounts are all zero, for programs in which a zero replaces hours that are
	// already there.
	OmitEmpty bool `json:"omit_empty,omitzero"`
	// FileName is the name of the download, in which {from} and {to} stand for the dates.
	FileName string `json:"file_name,omitzero"`
	// Excludes are the payable amounts, or groups of them, that are paid in another way and so need no column or pay code.
	Excludes []string `json:"excludes,omitempty"`

	sent []string // the exclusions of one request
}

// FileName returns the name that a layout gives the export's file, or "" if it gives none.
func (r *Export) FileName(l *Layout) string {
	if l == nil {
		return ""
	}
	return strings.NewReplacer("{from}", r.From.String(), "{to}", r.To.String()).Replace(l.FileName)
}

func (l *Layout) hasAny(fields []string) bool {
	return slices.ContainsFunc(l.Columns, func(c Field) bool { return slices.Contains(fields, c.Field) })
}

func (l *Layout) amountColumns() (fields []string) {
	for _, c := range l.Columns {
		if isAmount(c.Field) {
			fields = append(fields, c.Field)
		}
	}
	return fields
}

// Layouts are a company's saved layouts, by id.
type Layouts map[string]*Layout

// Put adds or replaces a layout, or removes it if l is nil.
func (all Layouts) Put(id string, l *Layout) error {
	switch {
	case !layoutID.MatchString(id):
		return punch.InvalidField("layout", "must be 1 to 64 letters, digits, hyphens or underscores")
	case l == nil:
		delete(all, id)
	case all[id] == nil && len(all) >= maxLayouts:
		return punch.Errorf(punch.TooLarge, "a company can save %d layouts; remove one first", maxLayouts)
	default:
		all[id] = l
	}
	return nil
}

// Version is what If-Match is compared with when a layout is saved or removed.
func (all Layouts) Version() string { return etag.Version(all) }

// Validate names the member that is wrong.
func (l *Layout) Validate() error {
	coded := len(l.PayCodes) > 0
	switch {
	case !slices.Contains([]string{",", ";", "\t", "|"}, l.Separator):
		return punch.InvalidField("separator", "must be a comma, a semicolon, a tab or a vertical bar")
	case l.DecimalMark != "." && l.DecimalMark != ",":
		return punch.InvalidField("decimal_mark", "must be a point or a comma")
	case len(l.Columns) == 0:
		return punch.InvalidField("columns", "must not be empty")
	case coded && (!has(l.Columns, payCode) || !has(l.Columns, quantity)):
		return punch.InvalidField("columns", "must include pay_code and quantity, because the layout has pay codes")
	case l.OmitEmpty && !coded && len(l.amountColumns()) == 0:
		return punch.InvalidField("omit_empty", "would leave out everyone, because the layout has no amount; add one")
	case l.FileName != "" && (utf8.RuneCountInString(l.FileName) > maxLabel || !fileName.MatchString(l.FileName)):
		return punch.InvalidField("file_name", "must be a name such as hours-{from}-{to}.csv, of at most %d letters, digits, spaces, "+
			"points, hyphens and underscores, that ends in .csv, .tsv, .txt or .dat", maxLabel)
	}
	isColumn := func(field string) bool {
		if field == payCode || field == quantity {
			return coded
		}
		known := slices.Contains(slices.Concat(personFields, nameFields, periodFields, siteFields, jobFields), field)
		return known || field == blank || strings.HasPrefix(field, fixedText) || ((!coded || l.AmountsRow) && isAmount(field))
	}
	if err := usertext.CheckName("name", l.Name, maxLabel); err != nil {
		return err
	}
	if err := checkFields("columns", l.Columns, isColumn); err != nil {
		return err
	}
	if err := checkFields("pay_codes", l.PayCodes, isAmount); err != nil {
		return err
	}
	for i, code := range l.PayCodes {
		if has(l.PayCodes[:i], code.Field) || has(l.Columns, code.Field) {
			return punch.InvalidField("pay_codes", "lists %.80q twice, which would pay it twice", code.Field)
		}
	}
	return checkExclusions("excludes", l.Excludes)
}

func has(list []Field, field string) bool {
	return slices.ContainsFunc(list, func(f Field) bool { return f.Field == field })
}

func checkFields(member string, list []Field, allowed func(string) bool) error {
	if len(list) > maxFields {
		return punch.InvalidField(member, "has %d entries; the limit is %d", len(list), maxFields)
	}
	for i, f := range list {
		at := fmt.Sprintf("%s[%d]", member, i)
		if !allowed(f.Field) {
			return punch.InvalidField(at+".field", "%.80q cannot be used here; GET /v1/payroll/amounts lists the amounts", f.Field)
		}
		if constant, fixed := strings.CutPrefix(f.Field, fixedText); fixed {
			if err := usertext.CheckName(at+".field", constant, maxLabel); err != nil {
				return err
			}
		}
		if err := usertext.CheckName(at+".label", f.Label, maxLabel); err != nil {
			return err
		}
	}
	return nil
}
