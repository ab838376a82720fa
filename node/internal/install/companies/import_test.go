package companies

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	utf "golang.org/x/text/encoding/unicode"

	"github.com/punchclock/punchclock/node/internal/access"
	"github.com/punchclock/punchclock/node/internal/store"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

// memory is a Store in memory. Company "taken" exists with other values than any file has.
type memory struct {
	kept  []store.Company
	calls int
	fail  error
}

func (m *memory) CreateCompanies(_ context.Context, _ access.Actor, list []store.Company) ([]error, error) {
	m.calls++
	if m.fail != nil {
		return nil, m.fail
	}
	out := make([]error, len(list))
	for i, c := range list {
		there := slices.IndexFunc(m.kept, func(k store.Company) bool { return k.ID == c.ID })
		switch {
		case c.ID == "taken" || (there >= 0 && m.kept[there] != c):
			out[i] = punch.Errorf(punch.Conflict, "exists with other values")
		case there < 0:
			m.kept = append(m.kept, c)
		}
	}
	return out, nil
}

func (m *memory) ListCompanies(_ context.Context, after string, limit int) (page []store.Company, _ error) {
	sorted := slices.SortedFunc(slices.Values(m.kept), func(a, b store.Company) int { return strings.Compare(a.ID, b.ID) })
	for _, c := range sorted {
		if c.ID > after && len(page) < limit {
			page = append(page, c)
		}
	}
	return page, nil
}

func (m *memory) ids() (ids []string) {
	for _, c := range m.kept {
		ids = append(ids, c.ID)
	}
	return ids
}

var regions = []string{"us-east", "eu-west"}

func mustImport(t *testing.T, m *memory, file string) Result {
	t.Helper()
	var told int64
	result, err := Import(t.Context(), strings.NewReader(file), Deps{Store: m, Regions: regions, Progress: func(n int64) { told = n }})
	if err != nil {
		t.Fatal(err)
	}
	if told != int64(len(file)) {
		t.Errorf("progress ended at %d of %d bytes", told, len(file))
	}
	if sum := result.Created + result.Unchanged + len(result.Refused); sum != result.Lines {
		t.Errorf("%s: the counts add up to %d", &result, sum)
	}
	return result
}

func refusedLines(r Result) (numbers []int) {
	for _, b := range r.Refused {
		numbers = append(numbers, b.Line)
	}
	return numbers
}

func TestBadLinesAreRefusedByNumber(t *testing.T) {
	const file = `name,company,time_zone,home_region
Acme,acme,Europe/Berlin,eu-west
"Two
lines",two,Europe/Berlin,eu-west
Bad zone,zone,Mars/Base,eu-west
Bad region,region,UTC,mars
Too,few
Acme again,acme,UTC,us-east
Taken,taken,UTC,us-east
A "quote" astray,quote,UTC,us-east
Too,many,UTC,us-east,more

"Text" after,text,UTC,us-east
"A ""quote"", and a comma",quoted,UTC,us-east
Last,last,UTC,us-east
`
	m := &memory{}
	result := mustImport(t, m, file)
	if got := fmt.Sprint(m.ids()); got != "[acme two quoted last]" || m.kept[1].Name != "Two lines" || m.kept[2].Name != `A "quote", and a comma` || m.kept[0].HomeRegion != "eu-west" {
		t.Errorf("kept %+v", m.kept)
	}
	if got := fmt.Sprint(refusedLines(result)); got != "[5 6 7 8 9 10 11 13]" || result.Lines != 12 || result.Created != 4 {
		t.Errorf("%s: refused %v", &result, result.Refused)
	}
	if again := mustImport(t, m, file); again.Created != 0 || again.Unchanged != 4 || len(again.Refused) != len(result.Refused) {
		t.Errorf("the same file again: %s", &again)
	}
}

// TestAnUnclosedQuoteCostsOneLine is the fault that once dropped 989 of 1,001 lines in silence.
func TestAnUnclosedQuoteCostsOneLine(t *testing.T) {
	lines := []string{"company,name,home_region,time_zone"}
	for i := range 1000 {
		lines = append(lines, fmt.Sprintf("c%d,Company %d,us-east,UTC", i, i))
	}
	lines[11] = `c10,"Company 10,us-east,UTC`
	result := mustImport(t, &memory{}, strings.Join(lines, "\n"))
	if result.Lines != 1000 || result.Created != 999 || fmt.Sprint(refusedLines(result)) != "[12]" {
		t.Errorf("%s: %v; want line 12 refused", &result, result.Refused)
	}
}

// TestFilesOfSpreadsheets reads what spreadsheets write.
func TestFilesOfSpreadsheets(t *testing.T) {
	const plain = "company,name,home_region,time_zone\nacme,Acme & Söhne,us-east,UTC\nb,B,eu-west,Europe/Berlin\n"
	with := func(separator string) string { return strings.ReplaceAll(plain, ",", separator) }
	encode := func(e encoding.Encoding) string {
		s, err := e.NewEncoder().String(with(";"))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	for name, file := range map[string]string{
		"plain":                   plain,
		"semicolons":              with(";"),
		"tabs":                    with("\t"),
		"bars":                    with("|"),
		"sep=":                    "sep=;\n" + with(";"),
		"sep= in quotes":          "\"sep=;\"\r\n" + with(";"),
		"SEP= and a tab":          "SEP=\t\r\n" + with("\t"),
		"UTF-8 with a mark":       "\uFEFF" + plain,
		"a mark before sep=":      "\uFEFFsep=;\r\n" + with(";"),
		"UTF-16 LE":               encode(utf.UTF16(utf.LittleEndian, utf.UseBOM)),
		"UTF-16 BE":               encode(utf.UTF16(utf.BigEndian, utf.UseBOM)),
		"CR LF":                   strings.ReplaceAll(plain, "\n", "\r\n"),
		"CR":                      strings.ReplaceAll(plain, "\n", "\r"),
		"no end of the last line": strings.TrimSuffix(plain, "\n"),
		"a trailing column":       strings.ReplaceAll(plain, "\n", ",\n"),
		"trailing columns":        strings.ReplaceAll(with(";"), "\n", ";;; \n"),
		"an unnamed column":       strings.ReplaceAll(plain, "UTC\n", "UTC,,\n"),
		"spaces around fields":    strings.ReplaceAll(plain, ",", " , "),
		"spaces around quotes":    "company, name ,home_region,time_zone\nacme, \"Acme & Söhne\" ,us-east,UTC\n\"b\" ,\" B \",eu-west,Europe/Berlin\n",
		"spaces around tabs":      with(" \t "),
		"another order":           "time_zone;home_region;name;company\nUTC;us-east;Acme & Söhne;acme\nEurope/Berlin;eu-west;B;b\n",
		"names in capitals":       strings.Replace(plain, "company,name", "Company,NAME", 1),
		"a title":                 "Customers\n\n" + plain,
		"an extra column":         strings.ReplaceAll(plain, "\n", ",colour\n"),
		"German headers":          strings.Replace(plain, "company,name,home_region,time_zone", "Firmennummer,Firma,Region,Zeitzone", 1),
		"empty lines":             strings.ReplaceAll(plain, "\n", "\n\n,,,\n"),
	} {
		t.Run(name, func(t *testing.T) {
			m := &memory{}
			result := mustImport(t, m, file)
			want := []store.Company{{ID: "acme", Name: "Acme & Söhne", HomeRegion: "us-east", TimeZone: "UTC"}, {ID: "b", Name: "B", HomeRegion: "eu-west", TimeZone: "Europe/Berlin"}}
			if !slices.Equal(m.kept, want) || result.Lines != 2 || result.Created != 2 {
				t.Errorf("%s: kept %+v, refused %v; want %+v", &result, m.kept, result.Refused, want)
			}
		})
	}
}

func TestUnreadableLinesAreRefused(t *testing.T) {
	file := "\uFEFFcompany,name,home_region,time_zone\r\nacme,Acme,us-east,UTC\r\n" +
		"\uFEFFb,B,us-east,UTC\r\n" + // only the start of the file may have a mark
		"c,C\xff,us-east,UTC\r\n" + "d,D\x00,us-east,UTC\r\n" + "e,\uFFFD,us-east,UTC\r\n" +
		"f," + strings.Repeat("x", 2*table.MaxRowBytes) + ",us-east,UTC\r\n" + "g,G,us-east,UTC"
	m := &memory{}
	result := mustImport(t, m, file)
	if fmt.Sprint(m.ids()) != "[acme g]" || fmt.Sprint(refusedLines(result)) != "[3 4 5 6 7]" || !errors.Is(result.Refused[4], table.ErrLongLine) {
		t.Errorf("kept %v, refused %.300s", m.ids(), fmt.Sprint(result.Refused))
	}
}

func TestNamesThatDifferInCaseAreAWarning(t *testing.T) {
	m := &memory{kept: []store.Company{{ID: "old", Name: "Straße", HomeRegion: "us-east", TimeZone: "UTC"}}}
	result := mustImport(t, m, "company,name,home_region,time_zone\n"+
		"acme,Acme,us-east,UTC\n"+
		"ACME,Other,us-east,UTC\n"+ // an id
		"two,ACME,us-east,UTC\n"+ // a name
		"three,STRASSE,us-east,UTC\n"+ // a name of the database
		"Old,New,us-east,UTC\n"+ // an id of the database
		"four,Acme,us-east,UTC\n"+ // the very same name
		"old,Straße,us-east,UTC\n") // the company itself
	var got []string
	for _, w := range result.Warnings {
		got = append(got, w.String())
	}
	want := []string{
		"line 3: warning: the id ACME differs only in case from company acme on line 2",
		`line 4: warning: the name "ACME" differs only in case from "Acme" of company acme on line 2`,
		`line 5: warning: the name "STRASSE" differs only in case from "Straße" of company old in the database`,
		"line 6: warning: the id Old differs only in case from company old in the database",
	}
	if !slices.Equal(got, want) || result.Created != 6 || result.Unchanged != 1 {
		t.Errorf("%s: %q, want %q", &result, got, want)
	}
}

func TestAFileWithoutItsColumnsIsRefused(t *testing.T) {
	for header, want := range map[string]string{
		"":                              "line 1: the file is empty",
		"\n":                            "line 1: the file is empty",
		"company,name,home_region":      "line 1: the column time_zone is missing",
		"sep=;\ncompany;name;time_zone": "line 2: the column home_region is missing",
		"sep=;":                         "the file is empty",
		"company,name,home_region,time_zone,name":      "could each be name",
		"company,name,home_region,\"time_zone":         "line 1: the quote is not closed",
		"company;name;home_region;time_zone,x":         "line 1: the column time_zone is missing",
		"sep=,\ncompany;name;home_region;time_zone\nx": "line 2: ",
	} {
		m := &memory{}
		_, err := Import(t.Context(), strings.NewReader(header), Deps{Store: m, Regions: regions})
		if err == nil || !strings.Contains(err.Error(), want) || m.calls > 0 {
			t.Errorf("header %q: %v, want %q", header, err, want)
		}
	}
}

func TestManyLinesGoInBatchesAndAFailureSaysWhere(t *testing.T) {
	var file strings.Builder
	file.WriteString("company,name,home_region,time_zone\n")
	for i := range 2*batchSize + 5 {
		fmt.Fprintf(&file, "c%d,x,us-east,UTC\n", i)
	}
	m := &memory{}
	if result := mustImport(t, m, file.String()); result.Created != 2*batchSize+5 || m.calls != 3 {
		t.Errorf("%s in %d batches", &result, m.calls)
	}
	m.fail = errors.New("away")
	_, err := Import(t.Context(), strings.NewReader(file.String()), Deps{Store: m, Regions: regions})
	if !errors.Is(err, m.fail) || !strings.Contains(err.Error(), "lines 2 to 201") {
		t.Errorf("a database that is away: %v", err)
	}
}

// brokenFile fails after its text.
type brokenFile struct{ text io.Reader }

var errBroken = errors.New("the disk is gone")

func (b brokenFile) Read(p []byte) (int, error) {
	n, err := b.text.Read(p)
	if errors.Is(err, io.EOF) {
		err = errBroken
	}
	return n, err
}

// TestAFileThatBreaksOff expects nothing to be stored from a file that cannot be read to its end.
func TestAFileThatBreaksOff(t *testing.T) {
	m := &memory{}
	file := brokenFile{strings.NewReader("company,name,home_region,time_zone\na,A,us-east,UTC\nb,B,us-e")}
	result, err := Import(t.Context(), file, Deps{Store: m, Regions: regions})
	if !errors.Is(err, errBroken) || m.calls != 0 {
		t.Errorf("%s, %v", &result, err)
	}
}

// FuzzImport holds the accounting for any bytes: no line is counted twice, and no line with content is lost.
func FuzzImport(f *testing.F) {
	const columns = "company,name,home_region,time_zone\n"
	f.Add([]byte(columns + "a,b,us-east,UTC\n"))
	f.Add([]byte(columns + "\"\n\na,b,us-east,UTC\r\nA,\"b\"\"\",us-east,UTC,\r"))
	f.Add([]byte("\uFEFFsep=;\r\ncompany;name;home_region;time_zone\na;b\x00;us-east;UTC\n"))
	f.Add([]byte("\xff\xfec\x00o\x00"))
	f.Fuzz(func(t *testing.T, file []byte) {
		m := &memory{}
		result, err := Import(context.Background(), strings.NewReader(string(file)), Deps{Store: m, Regions: regions})
		if err != nil {
			return // the header is wrong
		}
		if result.Created != len(m.kept) || result.Lines != result.Created+result.Unchanged+len(result.Refused) {
			t.Errorf("%s; the store has %d companies", &result, len(m.kept))
		}
		refused := refusedLines(result)
		if !slices.IsSorted(refused) || len(slices.Compact(slices.Clone(refused))) != len(refused) || (len(refused) > 0 && refused[0] < 2) {
			t.Errorf("refused lines %v", refused)
		}
		for _, c := range m.kept {
			if err := c.Validate(regions); err != nil {
				t.Errorf("kept %+v: %v", c, err)
			}
		}
		if result.Lines != result.Report.Rows {
			t.Errorf("%s; the file has %d rows", &result, result.Report.Rows)
		}
	})
}

func TestADryRunPredictsTheImport(t *testing.T) {
	const header = "company,name,home_region,time_zone\n"
	const file = header + "same,A,us-east,UTC\nother,B,eu-west,UTC\nnew,C,us-east,UTC\nbad,D,mars,UTC\n"
	m := &memory{}
	mustImport(t, m, header+"same,A,us-east,UTC\nother,B,us-east,UTC\n")
	dry, err := Import(t.Context(), strings.NewReader(file), Deps{Store: m, Regions: regions, DryRun: true})
	if err != nil || m.calls != 1 {
		t.Fatalf("%v after %d writes; want no second write", err, m.calls)
	}
	if done := mustImport(t, m, file); dry.String() != done.String() || fmt.Sprint(refusedLines(dry)) != "[3 5]" {
		t.Errorf("dry run: %s, %v; import: %s", &dry, dry.Refused, &done)
	}
}

func TestAnImportStopsAfterTooManyRefusals(t *testing.T) {
	file := "company,name,home_region,time_zone\n" + strings.Repeat("a,A,us-east,UTC\n", 2000)
	r, err := Import(t.Context(), strings.NewReader(file), Deps{Store: &memory{}, Regions: regions})
	if err == nil || !strings.Contains(err.Error(), "line 1003") || r.Created != 1 || len(r.Refused) != 1000 {
		t.Errorf("%s, %v; want 1 created, 1000 refused and a stop before line 1003", &r, err)
	}
}
