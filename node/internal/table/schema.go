package table

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/unicode/norm"

	"github.com/punchclock/punchclock/node/internal/text/names"
)

// Limits of a file. A Reader holds the file's text in memory, so they also bound its memory.
const (
	MaxBytes    = 64 << 20  // of a file, and of the text in a sheet
	MaxRows     = 1_000_000 // below the header; about as many as a sheet can hold
	MaxRowBytes = 64 << 10  // far more than any valid row
	MaxRefused  = 1000      // refused rows after which an import should stop, because the whole file is wrong
	// RowsPerPart is the size of the parts that Options.Part counts. It equals the number of PINs that one request may set.
	RowsPerPart = 100

	maxColumns  = 1000 // named in a header; bounds a Report
	headerLines = 100  // the header is searched for in this many lines
)

// Type says how the cells of a column are checked and normalised. Dates and times become "2026-12-24",
// "2026-12-24 08:00:00" or "08:00:00". A time with an offset, or text in no known form, is left for the caller to parse.
type Type int

// The types of columns.
const (
	Text    Type = iota
	ID           // refused if a spreadsheet has turned it into an exponent or a date
	Secret       // an ID that no error quotes
	Date         // a date, with its time unless that is midnight
	EndDate      // a Date, where 9999-12-31 means "no end" and becomes empty
	Time         // a time of day, with or without a date
)

func (t Type) dated() bool { return t == Date || t == EndDate || t == Time }

// Column is a column that an import understands. Headers and values are compared after Fold.
type Column struct {
	Name     string
	Words    []string // other headers, used if Name is absent
	Fallback []string // vague headers such as "ID", used if Words are absent too
	Required bool
	// Wanted makes the column required if a header seems to be the one. A wanted date is not needed if another column has dates.
	Wanted bool
	// Fits, if set, recognises the column's cells under an unknown header.
	Fits     func(cell string) bool
	Type     Type
	FreeText bool                // a note, in which a formula error such as #N/A is harmless
	Values   map[string][]string // canonical values and their synonyms; other values pass unchanged
	// Punched says that times may be shortened, as in 8am or 7:54p. Other columns keep such a cell as it is, because in a rota its mark
	// also settles an unmarked time beside it.
	Punched bool
	// Several says that a cell may list the times of several punches, each of which then gets a row.
	Several bool
	// MappedOnly says that no header stands for the column, so that only Options.Map chooses it.
	MappedOnly bool
	Repeats    bool // takes the first of several equal headers, and leaves the others to later columns
	// When, if set, decides whether to look for the column. Its argument reports which columns have been found so far,
	// among those without When and those that come earlier in the schema. Options.Map overrides When.
	When func(has func(column string) bool) bool
}

// Schema describes the table that an import expects.
type Schema struct {
	Name    string // of the import, under which answers about its files are remembered
	Columns []Column
	Needs   []Need
	// Check, if set, rejects a header whose columns do not go together.
	Check func(has func(column string) bool) *Error
	// Person has the columns that say whose a row is, if a report may name each person only once above her rows.
	Person []string
	// Excluded has the columns that are not looked for once the user has chosen a header for one of Excluding.
	Excluding, Excluded []string
	// Reshape, if set, may rewrite the table before its header is matched.
	Reshape Reshaper
}

func (s Schema) names() []string {
	all := make([]string, len(s.Columns))
	for i, c := range s.Columns {
		all[i] = c.Name
	}
	return all
}

// DateOrder is the order of day, month and year in a date such as 01/02/26.
type DateOrder string

// The date orders.
const (
	DMY DateOrder = "dmy"
	MDY DateOrder = "mdy"
	YMD DateOrder = "ymd"
)

// Options decide what cannot be detected from a file. The zero value detects everything.
type Options struct {
	Map       map[string]string // column name to its header, to a position such as "#3", or to "" to leave it out
	Implied   map[string]string // the same, as the import itself has concluded; it yields to Map, and is not remembered
	Ignore    []string          // headers or positions of columns that are neither read nor asked about
	Sheet     string            // a sheet's name, or its number from 1
	DateOrder DateOrder
	MaxBytes  int64           // 0 means MaxBytes
	MaxRows   int             // 0 means MaxRows
	People    *TimecardPeople // for a file of punches
	// Roster, if set, helps to propose a column for the people when no header names them.
	Roster func() *names.Index

	Encoding string // of a text file that is not UTF-8 and has no byte order mark
	// UsualOrder is the order of dates that the file's program is known to write.
	UsualOrder DateOrder
	Answers    []string // to doubts, each as CODE=ANSWER
	// RepeatNames gives a row that names nobody to the person above, even if that person's own row has a shift.
	RepeatNames bool
	Means       []string // answers for Sort, each as HEADER:VALUE=MEANING
	Remembered  []Answer // the answers that the company gave earlier
	// Part, counted from 1, limits an import of employees to RowsPerPart rows. The reader still returns all rows.
	Part int
	// PartRows makes the parts smaller than RowsPerPart, if it is not zero.
	PartRows int
}

func (o Options) validate(s Schema) error {
	if o.DateOrder != "" && !slices.Contains(orders[:], o.DateOrder) {
		return errorf(BadOption, "--date-order must be dmy, mdy or ymd, not %q", clip(string(o.DateOrder)))
	}
	if len(o.Ignore) > maxColumns {
		return errorf(BadOption, "--ignore takes at most %d columns", maxColumns)
	}
	if _, err := htmlindex.Get(o.Encoding); err != nil && o.Encoding != "" {
		return errorf(BadOption, "--encoding must name an encoding such as windows-1252 or gb18030, not %q", clip(o.Encoding))
	}
	known := s.names()
	for column := range o.Map {
		if !slices.Contains(known, column) {
			return errorf(BadOption, "--map: %q is not a column of this import; write COLUMN=HEADER with one of %s",
				clip(column), strings.Join(known, ", "))
		}
	}
	return nil
}

// ParseMap turns pairs such as "employee=Staff no" into Options.Map.
func ParseMap(pairs []string) (map[string]string, error) {
	m := make(map[string]string, len(pairs))
	for _, pair := range pairs {
		column, header, ok := strings.Cut(pair, "=")
		if !ok {
			return nil, errorf(BadOption, "--map %q must have the form COLUMN=HEADER", clip(pair))
		}
		column = strings.ToLower(strings.TrimSpace(column))
		if _, twice := m[column]; twice {
			return nil, errorf(BadOption, "--map names the column %q twice", clip(column))
		}
		m[column] = strings.TrimSpace(header)
	}
	return m, nil
}

// Fold reduces a word to its letters and digits, in lower case and without accents.
func Fold(s string) string {
	return strings.ReplaceAll(strings.Map(func(r rune) rune {
		// Marks beyond the block of Latin accents are vowels in scripts such as Devanagari and Thai.
		if unicode.IsLetter(r) || unicode.IsDigit(r) || (r > '\u036f' && unicode.IsMark(r)) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFKD.String(s)), "ß", "ss")
}
