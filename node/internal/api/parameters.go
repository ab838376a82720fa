package api

import (
	"encoding/base64"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/region"
)

// parameters parses the query parameters of a request. It keeps the first error in err, so that a handler can read all of
// its parameters and then check once.
type parameters struct {
	values url.Values
	err    error
}

// parameters parses the query string, and records an error for any parameter that is not in names. A route that accepts
// team also accepts site.
func (c *call) parameters(names ...string) *parameters {
	values, err := url.ParseQuery(c.r.URL.RawQuery)
	p := &parameters{values: values}
	if err != nil {
		p.err = punch.Errorf(punch.Invalid, "the URL's query string is malformed")
	}
	for name, given := range values {
		switch {
		case !slices.Contains(names, name) && (name != "site" || !slices.Contains(names, "team")):
			p.fail(punch.InvalidField(name[:min(len(name), punch.MaxName)], "is not a parameter of this path"))
		case len(given) > 1 && !slices.Contains(repeatable, name):
			p.fail(punch.InvalidField(name, "must appear only once"))
		}
	}
	return p
}

func (p *parameters) fail(err error) {
	if p.err == nil {
		p.err = err
	}
}

// text returns a parameter of at most 200 bytes, which is the longest that a name may be.
func (p *parameters) text(name string) string {
	s := p.values.Get(name)
	if len(s) > 200 || strings.ContainsRune(s, 0) || !utf8.ValidString(s) {
		p.fail(punch.InvalidField(name, "must have at most 200 bytes of UTF-8 and no NUL"))
	}
	return s
}

// date returns a date, and false when the parameter is absent.
func (p *parameters) date(name string) (attendance.Date, bool) {
	s := p.values.Get(name)
	if s == "" {
		return 0, false
	}
	d, err := attendance.ParseDate(s)
	if err != nil {
		p.fail(punch.InvalidField(name, "%s", err))
	}
	return d, true
}

// limit returns the requested page size, which must not exceed most. The default is 100, or most if that is less.
func (p *parameters) limit(most int) int {
	s := p.values.Get("limit")
	if s == "" {
		return min(most, 100)
	}
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 || n > most {
		p.fail(punch.InvalidField("limit", "must be 1 to %d", most))
	}
	return n
}

// cursor returns the employee after which the page begins.
func (p *parameters) cursor() string {
	s := p.values.Get("cursor")
	b, err := base64.RawURLEncoding.Strict().DecodeString(s)
	if s != "" && (err != nil || !punch.ValidEmployee(string(b))) {
		p.fail(notCursor())
	}
	return string(b)
}

func nextAfter(employee string) string { return base64.RawURLEncoding.EncodeToString([]byte(employee)) }

// freshness returns how fresh the rows of a response must be. From the degradation level CachedBoards on, the parameter
// fresh is ignored, so that replicas can serve the read.
func (a *API) freshness(p *parameters) board.Look {
	return board.Look{Fresh: p.flag("fresh") && a.deps.Levels.Level() < region.CachedBoards}
}

// presentRows is for a read that must see every committed change. A standby that has caught up may serve it, unless the caller
// asks for fresh rows.
func (a *API) presentRows(p *parameters) board.Look {
	return board.Look{Fresh: true, Nearby: !a.freshness(p).Fresh}
}

// flag reports whether a parameter is 1.
func (p *parameters) flag(name string) bool {
	s := p.values.Get(name)
	if s != "" && s != "1" {
		p.fail(punch.InvalidField(name, "must be 1, or absent"))
	}
	return s == "1"
}

// maxDates bounds a span of dates: two months, as for punches.
const maxDates = 62

// repeatable are the parameters that imports repeat for each column, and exports for each team or site.
var repeatable = []string{"map", "ignore", "means", "answer", "teams", "sites"}

// span returns the dates that the parameters from and to select. If to is absent, the span ends today, or on from if that
// is later. If from is absent, the span is seven days long.
func (p *parameters) span(today attendance.Date) (from, to attendance.Date) {
	from, hasFrom := p.date("from")
	to, hasTo := p.date("to")
	if !hasTo {
		to = max(today, from)
	}
	if !hasFrom {
		from = to - 6
	}
	switch {
	case p.err != nil:
	case from > to:
		p.fail(punch.InvalidField("from", "must not be after to, which is %s", to))
	case to-from >= maxDates:
		p.fail(punch.InvalidField("to", "must be at most %d days after from", maxDates-1))
	}
	return from, to
}
