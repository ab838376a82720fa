package compat

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

var columnGap = regexp.MustCompile(` {2,}`)

// parse turns output into values that can be compared: a list of JSON values, or the rows of a CSV file or of a table for
// people, by column. Other output stays one text.
func parse(text string) any {
	var values []any
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber()
	for {
		var value any
		if decoder.Decode(&value) != nil {
			break
		}
		if values = append(values, value); strings.TrimSpace(text[decoder.InputOffset():]) == "" {
			return values
		}
	}
	if header, _, _ := strings.Cut(text, "\n"); !strings.Contains(header, ",") {
		text = columnGap.ReplaceAllString(text, ",")
	}
	table := csv.NewReader(strings.NewReader(text))
	table.Comment = '#' // the last line of an export says how complete it is at this moment
	rows, err := table.ReadAll()
	if err != nil || len(rows) < 2 {
		return text
	}
	values = nil
	for _, row := range rows[1:] {
		members := map[string]any{}
		for i, column := range rows[0] {
			members[column] = row[i]
		}
		values = append(values, members)
	}
	return values
}

// differences lists what a release returned and today's code does not. Objects may have gained members, and a time may be
// written with other decimals. Lists must have the same elements in the same order.
func differences(path string, old, now any) (found []string) {
	switch old := old.(type) {
	case map[string]any:
		members, ok := now.(map[string]any)
		if !ok {
			break
		}
		for _, name := range slices.Sorted(maps.Keys(old)) {
			if member, ok := members[name]; !ok {
				found = append(found, fmt.Sprintf("%s.%s was %v and is gone", path, name, old[name]))
			} else {
				found = append(found, differences(path+"."+name, old[name], member)...)
			}
		}
		return found
	case []any:
		list, ok := now.([]any)
		if !ok {
			break
		}
		if len(list) != len(old) {
			return []string{fmt.Sprintf("%s had %d elements and has %d:\n%v\n%v", path, len(old), len(list), old, list)}
		}
		for i := range old {
			found = append(found, differences(fmt.Sprintf("%s[%d]", path, i), old[i], list[i])...)
		}
		return found
	default:
		if old == now || sameTime(old, now) {
			return nil
		}
	}
	return []string{fmt.Sprintf("%s was %v and is %v", path, old, now)}
}

// corrected matches what later folds change on purpose, all on the last, open date. Anna's half shift is half of her
// target of 7:45, and Ben's leave pays half a standard day. Both days get a new revision, with today's zone table.
var corrected = regexp.MustCompile(`\.target_seconds was (14400 and is 13950|70200 and is 69750)$` +
	`|\.shifts\[0]\.end was \S+T12:00:00\S+ and is \S+T11:52:30\S+$` +
	`|\.absence_(totals\[0]\.)?seconds was (leave=)?0 and is (leave=)?14400$` +
	`|(\.days\[2]|^\[[67]])\.(revision|inputs\.fold_version) was \d+ and is \d+$` +
	`|(\.days\[2]|^\[[67]])\.inputs\.zone_version was \d{4}[a-z] and is \d{4}[a-z]$`)

// sameTime reports whether two values are the same instant with the same offset.
func sameTime(a, b any) bool {
	x, errA := time.Parse(time.RFC3339Nano, fmt.Sprint(a))
	y, errB := time.Parse(time.RFC3339Nano, fmt.Sprint(b))
	return errA == nil && errB == nil && x.Format(time.RFC3339Nano) == y.Format(time.RFC3339Nano)
}

func TestOnlyAddedMembersAreTolerated(t *testing.T) {
	for _, c := range []struct {
		old, now string
		same     bool
	}{
		{`{"a":[{"b":1}]}`, `{"c":2,"a":[{"b":1,"d":3}]}`, true},
		{`{"a":"2026-01-01T08:00:00Z"}`, `{"a":"2026-01-01T08:00:00.000000Z"}`, true},
		{"a,b\n1,2\n", "a,b,c\n1,2,3\n", true},
		{`{"a":"2026-01-01T08:00:00.000001Z"}`, `{"a":"2026-01-01T08:00:00Z"}`, false},
		{`{"a":"2026-01-01T09:00:00+01:00"}`, `{"a":"2026-01-01T08:00:00Z"}`, false},
		{`{"a":null}`, `{}`, false},
		{`{"a":1}`, `{"a":"1"}`, false},
		{`{"a":[1]}`, `{"a":[1,1]}`, false},
		{`{"a":1} {"a":2}`, `{"a":1}`, false},
		{"a,b\n1,2\n", "a,b\n1,3\n", false},
		{"WHO   ROLE\nanna  employee", "WHO   TEAM  ROLE\nanna  none  employee", true},
		{"WHO   ROLE\nanna  employee", "WHO   ROLE", false},
	} {
		if found := differences("", parse(c.old), parse(c.now)); (len(found) == 0) != c.same {
			t.Errorf("%q against %q: differences %q, want none: %v", c.old, c.now, found, c.same)
		}
	}
}
