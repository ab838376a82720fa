package apitest

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/internal/table/xlsx"
)

// entry is a way for a change to reach the roster.
type entry string

const (
	byForm     entry = "form"
	byJSON     entry = "json"
	byCSV      entry = "csv"
	byWorkbook entry = "workbook"
	byCommand  entry = "command"
)

var (
	routes     = []entry{byForm, byJSON, byCSV, byWorkbook}
	allEntries = append(slices.Clone(routes), byCommand)
)

// change is one change in the words of each entry point that can make it. In both texts <-2> is the date two days ago,
// <id> is a new UUID, and <entry> names the entry point, which lets them all use one company.
type change struct {
	form  string // METHOD PATH JSON
	table string // KIND HEADER LINE..., with commas between cells
}

func (c change) fits(e entry) bool {
	return (e == byForm && c.form != "") || (e != byForm && c.table != "")
}

var placeholder = regexp.MustCompile(`<[-+]?\d+>`)

func (s *Shop) expand(text string, e entry) string {
	text = strings.NewReplacer("<entry>", string(e), "<id>", IDAt(time.Now())).Replace(text)
	return placeholder.ReplaceAllStringFunc(text, func(found string) string {
		days, _ := strconv.Atoi(strings.Trim(found, "<>"))
		return s.DateIn(days)
	})
}

// outcome is what an entry point said about a change.
type outcome struct {
	// verdict is "ok", a refused request such as "403 self_approval", or refused lines such as "line 2 conflict". Lines
	// are counted without the header, and a command prints no code.
	verdict string
	warned  bool
	said    string
}

// try makes a change through an entry point. The flags are those of imports. The command ignores the token.
func (s *Shop) try(token string, e entry, c change, flags ...string) outcome {
	s.T.Helper()
	if e == byForm {
		line, body := s.request(c.form)
		if strings.Contains(line, "/import?") {
			return s.outcomeOf(token, line, []byte(body), 1)
		}
		return s.outcomeOf(token, line, body, 0)
	}
	words := strings.Fields(s.expand(c.table, e))
	// Options such as --answer=CODE=ANSWER follow the rows. JSON has no columns to explain.
	for ; strings.HasPrefix(words[len(words)-1], "--"); words = words[:len(words)-1] {
		if option := words[len(words)-1][2:]; e != byJSON || !strings.HasPrefix(option, "means=") {
			flags = append(flags, option)
		}
	}
	kind, file := words[0], []byte(strings.Join(words[1:], "\n")+"\n")
	if kind == "assignments" || kind == "employees" {
		flags = append(flags, "rebuild")
	}
	line := "POST /v1/roster/" + kind + "?"
	for _, flag := range flags {
		name, value, _ := strings.Cut(flag, "=")
		line += name + "=" + cmp.Or(value, "1") + "&"
	}
	switch e {
	case byJSON:
		return s.outcomeOf(token, line, s.records(file), 0)
	case byCSV:
		return s.outcomeOf(token, line, file, 1)
	case byWorkbook:
		return s.outcomeOf(token, line, s.workbook(words[1:]), 1)
	default:
		return s.importByCommand(kind, file, flags)
	}
}

func (s *Shop) request(form string) (line string, body json.RawMessage) {
	words := strings.SplitN(s.expand(form, byForm), " ", 3)
	return words[0] + " " + words[1], json.RawMessage(words[2])
}

func (s *Shop) outcomeOf(token, line string, body any, headerLines int) outcome {
	s.T.Helper()
	got := s.send(token, line, body, nil)
	result := decode[struct {
		Field    string
		Warnings []any
		Refused  []struct {
			Number int
			Code   string
		}
	}](s, line, got)
	var refusals []string
	if got.status >= 300 {
		refusals = append(refusals, fmt.Sprint(got.status, " ", result.Field))
	}
	for _, r := range result.Refused {
		refusals = append(refusals, fmt.Sprint("line ", r.Number-headerLines, " ", r.Code))
	}
	return outcome{cmp.Or(strings.Join(refusals, ", "), "ok"), len(result.Warnings) > 0, string(got.body)}
}

var reportedLine = regexp.MustCompile(`(?m)^line (\d+):`)

func (s *Shop) importByCommand(kind string, file []byte, flags []string) outcome {
	s.T.Helper()
	path := s.Env.Path(s.Company + "-import.csv")
	s.must(os.WriteFile(path, file, 0o600))
	args := []string{strings.TrimSuffix(kind, "s"), "import", path, "--company=" + s.Company, s.database()}
	if kind == "assignments" {
		args[0], args[1] = "schedule", "assign"
	}
	for _, flag := range flags {
		name, _, _ := strings.Cut(flag, "=")
		args = append(args, "--"+strings.ReplaceAll(name, "_", "-")+flag[len(name):])
	}
	out, err := s.Command(args...).CombinedOutput()
	var refusals []string
	for _, found := range reportedLine.FindAllStringSubmatch(string(out), -1) {
		number, _ := strconv.Atoi(found[1])
		refusals = append(refusals, fmt.Sprint("line ", number-1))
	}
	if (err != nil) != (len(refusals) > 0) {
		s.T.Fatalf("%v must fail exactly if it refuses a line: %v\n%s", args[:2], err, out)
	}
	return outcome{cmp.Or(strings.Join(refusals, ", "), "ok"), bytes.Contains(out, []byte("note ")), string(out)}
}

func (s *Shop) records(file []byte) (list []map[string]string) {
	s.T.Helper()
	rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	s.must(err)
	for _, row := range rows[1:] {
		record := map[string]string{}
		for i, cell := range row {
			record[rows[0][i]] = cell
		}
		list = append(list, record)
	}
	return list
}

func (s *Shop) workbook(lines []string) []byte {
	var file bytes.Buffer
	w, sheet := xlsx.NewWriter(&file, false), xlsx.Sheet{Name: "Roster"}
	for header := range strings.SplitSeq(lines[0], ",") {
		sheet.Columns = append(sheet.Columns, xlsx.Column{Header: header})
	}
	w.Begin(sheet)
	for _, line := range lines[1:] {
		var cells []xlsx.Cell
		for text := range strings.SplitSeq(line, ",") {
			cells = append(cells, xlsx.Text(text))
		}
		w.Row(cells...)
	}
	s.must(w.Close())
	return file.Bytes()
}

// wantVerdict accepts any field after a status that names none.
func (s *Shop) wantVerdict(got outcome, want string) {
	s.T.Helper()
	if status, _, _ := strings.Cut(got.verdict, " "); got.verdict != want && status != want {
		s.T.Errorf("got %q, want %q: %.400s", got.verdict, want, got.said)
	}
}

// given makes changes that must succeed. Each is a form or a table, as in a change.
func (s *Shop) given(steps ...string) {
	s.T.Helper()
	for _, step := range steps {
		e := byJSON
		if strings.Contains(step, " /v1/") {
			e = byForm
		}
		if got := s.try(s.Token, e, change{step, step}); got.verdict != "ok" {
			s.T.Fatalf("%s: %s", step, got.said)
		}
	}
}

// view reads a stored result as text.
type view func(*Shop) string

func (s *Shop) wantView(see view, want string) {
	s.T.Helper()
	if got, want := see(s), s.expand(want, ""); got != want {
		s.T.Errorf("the stored result is %q, want %q", got, want)
	}
}

// paid is a person's amounts in the payroll export of the last week.
func paid(employee string, amounts ...string) view {
	return func(s *Shop) string {
		s.T.Helper()
		got := s.send(s.Token, s.expand("GET /v1/payroll/export?format=csv&fresh=1&from=<-7>&to=<0>", ""), nil, nil)
		if got.status != 200 {
			s.T.Fatalf("the export: got %d %s", got.status, got.body)
		}
		var cells []string
		for _, record := range s.records(got.body) {
			for _, amount := range amounts {
				if record["employee"] == employee {
					cells = append(cells, cmp.Or(record[amount], "0.00")) // a part that nobody has gets no column
				}
			}
		}
		return strings.Join(cells, " ")
	}
}

// shown is the values at some paths, such as "entries.0.zone", in the response to a GET. A missing one is "none".
func shown(address string, paths ...string) view {
	return func(s *Shop) string {
		s.T.Helper()
		body := Call[any](s, s.Token, "GET "+s.expand(address, ""), nil, 200)
		var values []string
		for _, path := range paths {
			value := body
			for step := range strings.SplitSeq(path, ".") {
				list, _ := value.([]any)
				members, _ := value.(object)
				value = members[step]
				if i, err := strconv.Atoi(step); err == nil && i < len(list) {
					value = list[i]
				}
			}
			if value == nil {
				value = "none"
			}
			values = append(values, fmt.Sprint(value))
		}
		return strings.Join(values, " ")
	}
}

// newFarShop is at least seven hours from UTC, where it is between 05:00 and 22:00. For 19 hours of the day its date is
// not that of UTC.
func newFarShop(t *testing.T) *Shop {
	t.Helper()
	env, ahead := shared.For(t), 14
	if hour := time.Now().UTC().Hour(); hour < 10 {
		ahead = -12
	} else if hour < 15 {
		ahead = 7
	}
	return newShopAhead(t, env, ahead, []string{"olga", "mia", "max", "ben"})
}

// newOwnedShop has the token of its owner Olga.
func newOwnedShop(t *testing.T) *Shop {
	t.Helper()
	s := newFarShop(t)
	s.Token = s.SessionOf(s.OwnerCode("olga"))
	return s
}

// promote makes an employee a manager, and signs them in.
func (s *Shop) promote(employee string) string {
	s.T.Helper()
	s.Grant(s.Token, employee, "manager", "", 200)
	return s.SessionOf(s.Invitation(s.Token, employee))
}

// sub runs a subtest in the same company.
func (s *Shop) sub(name string, test func(*Shop)) bool {
	return s.T.Run(name, func(t *testing.T) {
		inner := *s
		inner.T = t
		test(&inner)
	})
}

// through runs a subtest for each entry point that can make a change. They share a company, which is replaced after a
// failure so that one fault does not fail the others. It returns the last company.
func (c change) through(entries []entry, open func() *Shop, test func(*Shop, entry)) *Shop {
	s := open()
	for _, e := range entries {
		if c.fits(e) && !s.sub(string(e), func(s *Shop) { test(s, e) }) {
			s = open()
		}
	}
	return s
}
