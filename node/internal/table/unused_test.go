package table

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestAnUnusedColumnThatMayDecideIsAskedAbout(t *testing.T) {
	lacks := []Lack{
		{Column: "at", What: "times", Fits: IsTime, Except: []string{"created"}},
		{Column: "to", What: "last days", Fits: IsDate, Headers: []string{"left"}},
		{Column: "part", What: "parts of days", Fits: OneOf("second half", "0.5")},
	}
	for _, c := range []struct {
		file string
		opts Options
		want string
	}{
		{"id,Gone\n1,5:30 pm\n2,\n3,-\n", Options{}, "unused_column at [Gone]"},
		{"id,Gone\n1,2026-12-07T17:30:00-05:00\n", Options{}, "unused_column at [Gone]"},
		{"id,x,X\n1,a,17:30\n", Options{}, "unused_column at [#3]"},
		{"id,name,\n1,a,17:30\n", Options{}, "unused_column at [#3]"},
		{"id,name,\n1,a,17:30\n", Options{Ignore: []string{"#3"}}, ""},
		{"id,Gone\n1,17:30\n", Options{Ignore: []string{"gone"}}, ""},
		{"id,Gone\n1,17:30\n", Options{Ignore: []string{"gnoe"}}, "bad_option  []"},
		{"id,Gone\n1,17:30\n", Options{Map: map[string]string{"at": "Gone"}}, ""},
		{"id,Gone\n1,17:30\n", Options{Map: map[string]string{"at": ""}}, ""},
		{"id,at,Gone\n1,08:00,17:30\n", Options{}, ""},
		{"id,at,Gone\n1,08:00,17:30\n", Options{Ignore: []string{"at"}}, "unused_column at [Gone]"},
		{"id,Created at,Born,Text\n1,17:30,1990-01-02 00:00,17:30\n2,,,late\n", Options{}, ""},
		{"id,Left on\n1,24.12.2026\n", Options{}, "unused_column to [Left on]"},
		{"id,Size,Breakdown\n1,05,Second-Half\n", Options{}, "unused_column part [Breakdown]"},
	} {
		r, err := Open(t.Context(), strings.NewReader(c.file), staff, c.opts)
		if err == nil {
			err = r.CheckUnused(t.Context(), lacks...)
		}
		var got string
		if e, ok := errors.AsType[*Error](err); ok {
			got = fmt.Sprintf("%s %s %v", e.Code, e.Column, e.Candidates)
		}
		if got != c.want {
			t.Errorf("%q with %+v: got %q (%v), want %q", c.file, c.opts, got, err, c.want)
		}
	}
}
