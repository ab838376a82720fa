package xlsx

import (
	"bytes"
	"errors"
	"io"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
)

func TestAnotherReaderSeesWhatWasWritten(t *testing.T) {
	var file bytes.Buffer
	w := NewWriter(&file, true)
	w.limit = 3
	w.Begin(Sheet{Name: "Text", Tab: 1, Columns: []Column{{Header: "=A"}}})
	texts := []string{"=1+1", " 007 ", "</t>&\"\x01\r\n\uffff", "_x0041_x0042_ ليلى"}
	for _, s := range texts {
		w.Row(Text(s))
	}
	w.Begin(Sheet{Name: "Values", Columns: slices.Repeat([]Column{{Header: "h"}}, 28), Frozen: 1})
	at := time.Date(2026, 3, 1, 0, 30, 0, 0, time.FixedZone("", 9*3600))
	w.Row(append(make([]Cell, 23), Decimal(-1.0/3), Clock(time.Time{}), Date(at), Clock(at), DateTime(at))...)
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	book, err := excelize.OpenReader(&file)
	if err != nil {
		t.Fatal(err)
	}
	if got := book.GetSheetList(); !slices.Equal(got, []string{"Values", "Text", "Text 2"}) {
		t.Errorf("the sheets are %q", got)
	}
	filters := make(map[string]string)
	for _, name := range book.GetDefinedName() {
		if name.Name == "_xlnm._FilterDatabase" {
			filters[name.Scope] = name.RefersTo
		}
	}
	ranges := map[string]string{"Values": "'Values'!$A$1:$AB$2", "Text": "'Text'!$A$1:$A$3", "Text 2": "'Text 2'!$A$1:$A$3"}
	if !reflect.DeepEqual(filters, ranges) {
		t.Errorf("the filters' ranges are %q, want %q", filters, ranges)
	}
	for sheet, want := range map[string][][]string{
		"Text":   {{"=A"}, texts[:1], texts[1:2]},
		"Text 2": {{"=A"}, texts[2:3], texts[3:]},
		"Values": {slices.Repeat([]string{"h"}, 28), append(make([]string, 23), "-0.33", "", "2026-03-01", "00:30", "2026-03-01 00:30")},
	} {
		if got, err := book.GetRows(sheet); !reflect.DeepEqual(got, want) {
			t.Errorf("%s has %q, %v; want %q", sheet, got, err, want)
		}
	}
}

func TestRowsReachTheOutputBeforeCloseAndItsFailureIsKept(t *testing.T) {
	gone, out := io.Pipe()
	_ = gone.Close()
	w := NewWriter(out, false)
	w.Begin(Sheet{Name: "A", Columns: []Column{{Header: "h"}}})
	for i := range 5000 {
		w.Row(Count(i))
	}
	if early, last := w.Err(), w.Close(); !errors.Is(early, io.ErrClosedPipe) || !errors.Is(last, io.ErrClosedPipe) {
		t.Errorf("Err is %v and Close %v; want the output's failure from both", early, last)
	}
}
