package terminal

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestDetectColumns(t *testing.T) {
	const padded, plain = "        7", "7"
	for name, c := range map[string]struct {
		user, lines string // what follows the time, with commas between lines
		want        []string
	}{
		"USB":                         {padded, "1 0 1 0,1 1 1 0", USBColumns},
		"USB saved by a spreadsheet":  {plain, "1 0 15 0,1 1 15 0", USBColumns},
		"USB with passwords":          {padded, "1 0 0 0,1 1 0 0", USBColumns},
		"USB, no key pressed":         {plain, "1 0 1 0,1 0 1 0", USBColumns},
		"USB without keys":            {plain, "2 255 15 0", USBColumns},
		"USB of terminal 101":         {plain, "101 1 1 0", USBColumns},
		"USB, last line cut":          {padded, "1 0 1 0,1 1 1 0,1", USBColumns},
		"push":                        {plain, "0 1 0 0,1 1 0 0", DefaultColumns},
		"push with passwords":         {plain, "0 0 0 0,1 0 0 0,1 1 0 0", DefaultColumns},
		"push with work codes":        {plain, "0 1 3 0,1 1 3 0", DefaultColumns},
		"push at an exit":             {plain, "1 1 0 0,1 4 0 0,1 15 0 0", DefaultColumns},
		"push at an entrance":         {plain, "0 1 0 0,0 0 0 0", DefaultColumns},
		"push without keys":           {plain, "255 1 0 0 0,255 15 0 0 0", DefaultColumns},
		"states only":                 {plain, "1,1", DefaultColumns},
		"passwords or clock-ins":      {plain, "1 0 0 0,1 1 0 0", nil},
		"two columns":                 {plain, "1 0,1 1", nil},
		"USB files of two terminals":  {padded, "1 0 1 0,2 1 1 0", nil},
		"both layouts in one file":    {plain, "0 1 0 0,1 1 0 0,1 0 1 0,1 1 1 0", nil},
		"terminal 0":                  {padded, "0 0 1 0,0 1 1 0", nil},
		"state after the verify mode": {padded, "1 1 0 0,1 1 1 0", nil},
	} {
		for _, separator := range []string{"\t", " "} {
			text := "a title that is no punch\r\n"
			for i, rest := range strings.Split(c.lines, ",") {
				fields := append([]string{c.user, fmt.Sprintf("2026-11-30 %02d:00:00", 8+i)}, strings.Fields(rest)...)
				text += strings.Join(fields, separator) + "\r\n"
			}
			got, err := DetectColumns(strings.NewReader(text))
			if !slices.Equal(got, c.want) || errors.Is(err, ErrAmbiguous) != (c.want == nil) {
				t.Errorf("%s: %q has columns %v, %v; want %v", name, text, got, err, c.want)
			}
		}
	}
}

func TestPMIsNotSkippedAsAColumn(t *testing.T) {
	r, err := NewReader(strings.NewReader("7 2026-11-30 05:00:00 PM 1 0 1 0\n"), Config{
		Format: ATTLOG, Company: "acme", Source: "T1", Zone: time.UTC, Repeated: RepeatedRefuse, Columns: USBColumns,
	})
	if err != nil {
		t.Fatal(err)
	}
	if p, err := r.Next(); err == nil || !strings.Contains(err.Error(), "05:00:00 PM") {
		t.Errorf("got %+v, %v; want a refusal that names the time", p, err)
	}
}

func FuzzDetectColumns(f *testing.F) {
	f.Add("  7\t2026-11-30 08:00:00\t1\t0\t1\t0\n7 2026-11-30 09:00\n\t\t\t")
	f.Fuzz(func(t *testing.T, text string) {
		if columns, err := DetectColumns(strings.NewReader(text)); (err == nil) != slices.Contains(columns, "state") {
			t.Errorf("%q: %v, %v; want either columns or an error", text, columns, err)
		}
	})
}
