package table

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"
)

var staff = Schema{Columns: []Column{
	{Name: "id", Required: true, Type: ID, Words: []string{"Employee ID", "Personalnummer", "Número"}, Fallback: []string{"No"}},
	{Name: "name"}, {Name: "from", Type: Date}, {Name: "to", Type: EndDate}, {Name: "at", Type: Time}, {Name: "pin", Type: Secret},
	{Name: "note", FreeText: true},
	{Name: "part", Values: map[string][]string{"full": {"ganztägig", "1"}, "first_half": nil}},
}}

// outcome returns each row as "line:values" or "line!code" or "line?doubt", or the file's refusal as "code@line".
func outcome(tb testing.TB, file string, opts Options) string {
	tb.Helper()
	r, err := Open(tb.Context(), strings.NewReader(file), staff, opts)
	if e, ok := errors.AsType[*Error](err); ok && !strings.ContainsFunc(e.Message, unicode.IsControl) {
		return fmt.Sprintf("%s@%d", e.Code, e.Line)
	} else if err != nil {
		tb.Fatalf("%q is no printable *Error", err)
	}
	var rows []string
	for row, err := r.Next(); err == nil; row, err = r.Next() {
		if row.Doubts != nil {
			rows = append(rows, fmt.Sprintf("%d?%s", row.Number, row.Doubts[0].Code))
			continue
		}
		if row.Err != nil {
			rows = append(rows, fmt.Sprintf("%d!%s", row.Number, row.Err.(*Error).Code))
			continue
		}
		var values []string
		for _, m := range r.Report().Columns {
			values = append(values, row.Field(m.Column))
		}
		rows = append(rows, fmt.Sprintf("%d:%s", row.Number, strings.Join(values, "/")))
	}
	if len(rows) != r.Report().Rows || r.Bytes() != int64(len(file)) {
		tb.Errorf("read %d of %d rows and %d of %d bytes", len(rows), r.Report().Rows, r.Bytes(), len(file))
	}
	return strings.Join(rows, " ")
}

var textFiles = []struct{ name, file, want string }{
	{"title", "Staff, 2026\n;;\nPERSONAL-NUMMER;Name;Mail\n007;Berg, Anna;a@b\n", "4:007/Berg, Anna"},
	{"accents", "numero|name\r\r\n1|A\r2|B\x1a", "2:1/A 3:2/B"},
	{"not UTF-8", "id;name\n1;Gr\xf6\xdfe \x80\n2;B", "2?unknown_encoding 3?unknown_encoding"},
	{"a mark for UTF-8", "\ufeffid;name;x\n1;Jörg;\n2;J\xf6rg;\n3;C;\xf6", "2:1/Jörg 3!bad_text 4:3/C"},
	{"a mark for UTF-16", "\xfe\xff\x00i\x00d\x00\n\x007", "2:7"},
	{"UTF-16 without a mark", "i\x00d\x00\n\x007\x00", "2?unknown_encoding"},
	{"the name wins", "No,Employee ID,id\n1,2,3", "2:3"},
	{"a word beats a fallback", "No,Employee ID\n1,2", "2:2"},
	{"two words", "Personalnummer,Employee ID\n1,2", "ambiguous_column@1"},
	{"missing column", "Staff\nkey,name\n1,A", "missing_column@2"},
	{"no header", "1,A\n2,B", "no_header@1"},
	{"line breaks", "\"Employee\nID\",name,x\n1,\"A\r\nB\",\"c\n\nd\"\n2,E,", "3:1/A B 7:2/E"},
	{"unclosed quote", "id,name\n1,\"A\n2,B\n3,\"C\"", "2!bad_quote 3:2/B 4:3/C"},
	{"two stray quotes", "id,name\n1,\"A\n2,B\n3,C\"\n4,D", "2!bad_quote 5:4/D"},
	{"shifted fields", "id,name,\n1,Berg, Anna,\n2\n3,C,note", "2!field_count 3!field_count 4:3/C"},
	{"protected ids", "id\n'007\n=\"008\"\n\"=\"\"009\"\"\"\n12E45", "2:007 3:008 4:009 5:12E45"},
	{"damage", "id;name\n1,23457E+11;A\n2;#NV\n####;C\nID;Name\nTotal;3\n7;Total", "2!damaged_cell 3!damaged_cell 4!damaged_cell 5!repeated_header 6!totals_row 7:7/Total"},
	{"free text", "id,note\n1,#N/A", "2:1/#N/A"},
	{"values", "id,part\n1,Full\n2,GANZTAGIG\n3,First half\n4,-1", "2:1/full 3:2/full 4:3/first_half 5:4/-1"},
	{"a later row settles dates", "id,from,to\n1,01/02/2026,\n2,,12/24/2026", "2:1/2026-01-02/ 3:2//2026-12-24"},
	{"day first", "id,from\n1,1.2.26\n2,24.12.26", "2:1/2026-02-01 3:2/2026-12-24"},
	{"unsettled dates", "id,from\n1,2026-12-24\n2,01.02.2026", "2:1/2026-12-24 3?ambiguous_date_order"},
	{"unsettled year", "id,from\n1,26/11/30", "2?ambiguous_date_order"},
	{"mixed but clear dates", "id,from\n1,24/12/2026\n2,12/24/2026\n3,3/3/2026", "2:1/2026-12-24 3:2/2026-12-24 4:3/2026-03-03"},
	{"contradictory dates", "id,from\n1,24/12/2026\n2,12/24/2026\n3,1/2/2026", "2:1/2026-12-24 3:2/2026-12-24 4?ambiguous_date_order"},
	{"dots prove nothing for slashes", "id,from\n1,24.12.2026\n2,1/2/2026", "2:1/2026-12-24 3?ambiguous_date_order"},
	{"end dates", "id,to\n1,9999-12-31\n2,31.12.9999 23:59\n3,31.12.99\n4,30.02.2026", "2:1/ 3:2/ 4!bad_date 5!bad_date"},
}

func TestTextFiles(t *testing.T) {
	for _, c := range textFiles {
		if got := outcome(t, c.file, Options{}); got != c.want {
			t.Errorf("%s: %q gave %q, want %q", c.name, c.file, got, c.want)
		}
	}
}

func TestOptions(t *testing.T) {
	mapped := func(pairs ...string) Options {
		m, err := ParseMap(pairs)
		if err != nil {
			t.Fatal(err)
		}
		return Options{Map: m}
	}
	for _, c := range []struct {
		opts       Options
		file, want string
	}{
		{mapped("id=our key", "name="), "id,Our-Key,name\n1,2,A", "2:2"},
		{mapped("id=#2"), "Title\nid,id\n1,2", "3:2"},
		{mapped("id=#1"), "Title;\nkey;name\n1;A", "3:1/A"},
		{mapped("id=#1", "name=#2"), "Title;;2026\nkey;who;x\n1;A;", "3:1/A"},
		{mapped("id=#1", "name=#2"), "1,A\n2,B", "no_header@1"},
		{mapped("id=#1", "name=#2"), "E1,A\nE2,B", "no_header@1"},
		{mapped("name=who"), "id,name\n1,A", "missing_column@1"},
		{mapped("who=name"), "id\n1", "bad_option@0"},
		{Options{DateOrder: DMY}, "id,from\n1,1/2/2026\n2,12/24/2026\n3,2026-03-04", "2:1/2026-02-01 3!bad_date 4:3/2026-03-04"},
		{Options{DateOrder: YMD}, "id,from\n1,26/11/30", "2:1/2026-11-30"},
		{Options{Encoding: "windows-1250"}, "id;name\n1;\xa3ukasz", "2:1/Łukasz"},
		{Options{Encoding: "windows-1254"}, "id;name\n1;Ya\xf0mur", "2:1/Yağmur"},
		{Options{Encoding: "utf-8"}, "id;name\n1;Jörg\n2;J\xf6rg", "2:1/Jörg 3!bad_text"},
		{Options{Encoding: "utf-16be"}, "\x00i\x00d\x00\n\x007", "2:7"},
		{Options{Encoding: "gb18030"}, "id;name\n1;Jörg", "2:1/Jörg"},
		{Options{Encoding: "klingon"}, "id\n1", "bad_option@0"},
		{Options{Answers: []string{"other_total=maybe"}}, "id\n1", "bad_option@0"},
		{Options{Answers: []string{"ambiguous_date_order=skip"}}, "id\n1", "bad_option@0"},
		{Options{DateOrder: "us"}, "id\n1", "bad_option@0"},
		{Options{MaxRows: 1, MaxBytes: 4}, "id\n1", "2:1"},
		{Options{MaxRows: 1}, "id\n1\n2", "too_large@0"},
		{Options{MaxBytes: 3}, "id\n1", "too_large@0"},
	} {
		if got := outcome(t, c.file, c.opts); got != c.want {
			t.Errorf("%q with %+v gave %q, want %q", c.file, c.opts, got, c.want)
		}
	}
}

func TestDatesAndTimes(t *testing.T) {
	for want, forms := range map[string][]string{
		"2026-12-24": {"2026/12/24", "20261224", "24. 12. 2026", "Do, 24.12.2026", "12/24/26", "24-Dec-26",
			"Thursday, December 24th, 2026", "24. Dezember 2026", "24 de diciembre de 2026"},
		"2026-12-24 00:00:00":       {"12/24/2026, 12:00\u202fAM", "2026/12/24  0:00"},
		"20:46:00":                  {"8:46 PM", "8:46 p. m.", "20:46 Uhr", "20:46:00.000"},
		"12:00:10.25":               {"12:00:10,250 pm"},
		"2026-12-24T08:00:00+01:00": nil, "2026-12-24T08:00:00": nil, "13:00 PM": nil, "December 2026": nil, "46380": nil,
	} {
		for _, form := range append(forms, want) {
			if got := outcome(t, "id;at\n1;"+form, Options{}); got != "2:1/"+want {
				t.Errorf("%q gave %q, want %q", form, got, want)
			}
		}
	}
}

func TestReportAndRefusalsRevealNoSecret(t *testing.T) {
	r, err := Open(t.Context(), strings.NewReader("Staff\nNo;from;Mail\x1b;pin;\n1;24.12.2026;;1.234E+11;x"), staff, Options{})
	if err != nil {
		t.Fatal(err)
	}
	const want = `UTF-8 text separated by ";"; header on line 2; rows: 1
column 1 "No" is id
column 2 "from" is from
column 4 "pin" is pin
date order: dmy
ignored columns: "Mail\x1b", "#5"
line 1 skipped: above the header`
	if got := r.Report().String(); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	row, _ := r.Next()
	if e := row.Err.(*Error); e.Line != 3 || e.Column != "pin" || strings.Contains(e.Message+e.Value, "234") {
		t.Errorf("%#v; want the pin on line 3, without its value", e)
	}
}

func TestCancellationIsNoFaultOfTheFile(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for _, file := range []string{"id\n1", saved(t, book(t, "id"))} {
		if _, err := Open(ctx, strings.NewReader(file), staff, Options{}); !errors.Is(err, context.Canceled) {
			t.Errorf("%.4q: %v, want a cancellation", file, err)
		}
	}
}

// FuzzText checks that values are clean text, that date ambiguity is found up front, and that no line is lost.
func FuzzText(f *testing.F) {
	for _, c := range textFiles {
		f.Add(c.file)
	}
	f.Fuzz(func(t *testing.T, file string) {
		got := outcome(t, file, Options{})
		if !utf8.ValidString(got) || strings.ContainsFunc(got, unicode.IsControl) || strings.Contains(got, "!ambiguous") {
			t.Errorf("%q gave %q", file, got)
		}
		r, err := Open(t.Context(), strings.NewReader(file), staff, Options{})
		if err != nil || r.Report().Encoding != "UTF-8" || strings.Contains(file, `"`) {
			return // lines and rows do not correspond
		}
		lines, content := strings.FieldsFunc(file, isLineEnd), 0
		for _, line := range lines {
			if Fold(line) != "" {
				content++
			}
		}
		if n := 1 + len(r.Report().Skipped) + r.Report().Rows; n < content || n > len(lines) {
			t.Errorf("%q has %d lines, %d with content; %d were accounted for", file, len(lines), content, n)
		}
	})
}
