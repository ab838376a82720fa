package table

import (
	"strings"
	"testing"
)

// asked imports a file, and returns its open doubts as a terminal shows them, with what the company would remember.
func asked(t *testing.T, file string, opts Options) (string, *Report) {
	t.Helper()
	r, err := Open(t.Context(), strings.NewReader(file), staff, opts)
	if err == nil {
		err = r.Sort(t.Context(), Lacks{Labels: []string{"part"}, Dates: []string{"to"}, Times: []string{"at"}, Amounts: []string{"note"}}, payCodes)
	}
	if err != nil {
		return err.Error(), nil
	}
	for row := range r.Rows {
		_ = r.Report().Judge(row.Doubts...)
	}
	return strings.Join(r.Report().Lines("line"), "\n"), r.Report()
}

func TestAnUnknownColumnIsADoubtUnlessItIsHarmless(t *testing.T) {
	for _, c := range []struct {
		file string
		opts Options
		want string
	}{
		{"id,Gone\n1,5:30 pm\n2,\n3,-\n", Options{}, `unused_column ("Gone"): 1 row (line 2)`},
		{"id,Gone\n1,2026-12-07T17:30:00-05:00\n", Options{}, "--map 'at=Gone'"},
		{"id,x,X\n1,,17:30\n", Options{}, "--map 'at=#3'"},
		{"id,name,\n1,a,17:30\n", Options{}, "--ignore '#3'"},
		{"id,name,\n1,a,17:30\n", Options{Ignore: []string{"#3"}}, ""},
		{"id,Gone\n1,17:30\n", Options{Ignore: []string{"gone"}}, ""},
		{"id,Gone\n1,17:30\n", Options{Ignore: []string{"gnoe"}}, "there is no column"},
		{"id,Gone\n1,17:30\n", Options{Map: map[string]string{"at": "Gone"}}, ""},
		{"id,at,Gone\n1,17:30,5:30 pm\n", Options{}, ""},
		{"id,Päättyy\n1,24.12.2026\n", Options{}, "--map 'to=Päättyy'"},
		{"id,Palkka\n1,\"1.200,50 €\"\n2,0.00\n", Options{}, `unused_column ("Palkka"): 1 row`},
		{"id,Laji\n1,Työ\n2,Työ\n3,Loma\n", Options{}, "--means 'Laji:Loma=MEANING'"},
		{"id,Laji\n1,Työ\n2,Työ\n3,Loma\n", Options{}, "--map 'part=Laji'"},
		{"id,Laji\n" + strings.Repeat("1,Työ\n", fewRows+1), Options{}, ""},
		{"#,id,Created at,Department,Day,Bonus,E-mail\n1,7,17:30,Bar,Mon,0.00,a@b\n2,8,,Kitchen,Tue,-,c@d\n", Options{}, ""},
	} {
		if got, _ := asked(t, c.file, c.opts); !strings.Contains(got, c.want) || (c.want == "" && got != "") {
			t.Errorf("%q with %+v: got %q, want %q", c.file, c.opts, got, c.want)
		}
	}
}

func TestAllDoubtsAreAskedAtOnceAndOnlyOnce(t *testing.T) {
	const header = "id;name;from;Päättyy;Palkka;Laji\n"
	file := header + "1;\xa3ukasz;01/02/2026;2026-12-24;12,50;Ty\n2;B;01/03/2026;;;Loma\n"
	got, _ := asked(t, file, Options{})
	for _, want := range []string{"--encoding 'windows-1250': read it as windows-1250: ", "Łukasz", "--date-order 'mdy': it is 2026-01-02", "Palkka", "Laji:Loma"} {
		if !strings.Contains(got, want) {
			t.Errorf("the doubts are\n%s\nwant %s among them", got, want)
		}
	}

	file = strings.ReplaceAll(file, "ä", "a")
	answers := Options{
		Encoding: "windows-1250", DateOrder: MDY, Map: map[string]string{"to": "Paattyy"}, Ignore: []string{"Palkka"}, Means: []string{"Laji:*=ignore"},
	}
	got, report := asked(t, file, answers)
	if got != "" {
		t.Fatalf("the answered file has the doubts\n%s", got)
	}
	next := strings.NewReplacer("01/0", "02/0", "Loma", "Sairas").Replace(file)
	if got, again := asked(t, next, Options{Remembered: report.Learned}); got != "" || again.Learned != nil || again.DateOrder != MDY || len(again.Columns) != 4 {
		t.Errorf("next month's file has the doubts %q and the report %+v, want none and the same reading", got, again)
	}
	if got, _ := asked(t, strings.Replace(next, "id;name", "name;id", 1), Options{Remembered: report.Learned}); !strings.Contains(got, "--date-order") {
		t.Errorf("another program's file has the doubts %q, want its own question about dates", got)
	}
}
