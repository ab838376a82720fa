package terminal

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// splitFields splits a line of an ATTLOG file at tabs, or at spaces if it has no tabs. Only tabs allow an empty field.
func splitFields(text string) []string {
	tabs := strings.Split(text, "\t")
	if len(tabs) <= 2 {
		return strings.Fields(text)
	}
	for i := range tabs {
		tabs[i] = strings.TrimSpace(tabs[i])
	}
	return tabs
}

// joinTime joins a date with the time of day in the next field, and returns the remaining fields. Date and time are
// separate fields in files that are separated by spaces, and in some that are separated by tabs.
func joinTime(field string, rest []string) (string, []string) {
	if len(rest) > 0 && !strings.ContainsAny(field, "T :") {
		field += " " + rest[0]
		rest = rest[1:]
	}
	// AM or PM is joined to the time, so that parsing rejects the line. If it were skipped as an unused column, 17:00
	// would silently become 05:00.
	if len(rest) > 0 && (strings.EqualFold(rest[0], "AM") || strings.EqualFold(rest[0], "PM")) {
		field += " " + rest[0]
		rest = rest[1:]
	}
	return field, rest
}

// attlog reads a line of an ATTLOG file.
func (r *Reader) attlog(text string) (record, error) {
	fields := splitFields(text)
	var (
		in           record
		verify, work string
		err          error
	)
	for _, name := range r.cfg.Columns {
		if len(fields) == 0 {
			break
		}
		field := fields[0]
		fields = fields[1:]
		switch name {
		case "user":
			in.user = field
		case "time":
			field, fields = joinTime(field, fields)
			in.clock, err = parseClock(field)
		case "state":
			err = r.readState(field, &in)
		case "verify":
			verify = field
		case "work":
			work = field
		}
		if err != nil {
			return record{}, err
		}
	}
	in.state = cmp.Or(in.state, r.cfg.NoState)
	switch {
	case in.user == "":
		return record{}, errors.New("the user number is missing")
	case in.clock == (clock{}):
		return record{}, errors.New("the time is missing")
	case in.state == "":
		return record{}, errors.New("the state is missing")
	}
	if in.kind == "" {
		in.setCode(in.state, verify, work)
	}
	return in, nil
}

func (r *Reader) readState(field string, in *record) (err error) {
	if in.state, err = parseState(field); err == nil || field == "" {
		return nil
	}
	kind := kindOfWord(field)
	if !r.exported || kind == "" {
		return err
	}
	// In files from the program ZKTime, a plain "Out" starts a break. Such a file always has a word like "C/In" before
	// its first "Out", so it is recognised in time.
	if r.outIsBreak = r.outIsBreak || among(zkTimeWords, field); r.outIsBreak && strings.EqualFold(field, "out") {
		kind = punch.BreakStart
	}
	in.setKind(kind)
	return nil
}

// setCode sets the state from a number that parseState has read.
func (in *record) setCode(state, verify, work string) {
	code, _ := strconv.Atoi(state)
	in.state = state
	in.kind = kindOf(code)
	in.note = fmt.Sprintf("attlog state=%s verify=%.16s work=%.16s", state, verify, work)
}

func (in *record) setKind(kind punch.Kind) {
	in.state = string(kind)
	in.kind = kind
}

// parseState returns a numeric state without leading zeros, because firmware writes both 1 and 01.
func parseState(s string) (string, error) {
	n, err := strconv.ParseUint(s, 10, 16)
	if err != nil {
		return "", fmt.Errorf("the state must be a number, is %q", clip(s))
	}
	return strconv.FormatUint(n, 10), nil
}

// clock is a time as it is written in a line.
type clock struct {
	shown time.Time // the written time read as UTC, whatever the source's zone is
	exact bool      // the line has an offset, and shown is the instant
}

// clockLayouts are the formats in which terminals and spreadsheets write a local time. Only formats that begin with the
// year are accepted, because nothing says whether 03/04 is in March or in April.
var clockLayouts = []string{"2006-01-02 15:04:05", "2006-01-02 15:04", "2006-01-02T15:04:05", "2006-01-02T15:04"}

func parseClock(s string) (clock, error) {
	s = strings.Join(strings.Fields(s), " ")
	if t, err := time.Parse(time.RFC3339, s); err == nil {
		return clock{shown: t.UTC().Truncate(time.Microsecond), exact: true}, nil
	}
	dashed := strings.ReplaceAll(s, "/", "-")
	for _, layout := range clockLayouts {
		if t, err := time.Parse(layout, dashed); err == nil {
			return clock{shown: t.Truncate(time.Microsecond)}, nil
		}
	}
	return clock{}, fmt.Errorf("the time must be as 2026-11-28 08:51:00, is %q", clip(s))
}

// clip shortens a field for a message.
func clip(s string) string { return strings.ToValidUTF8(s[:min(len(s), 40)], "") }
