package table

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Finding is something that an import has noticed about a line. It is a doubt if its code is listed in doubts, and otherwise a note.
type Finding struct {
	Line    int    `json:"line"`
	Code    Code   `json:"code"`
	Value   string `json:"value,omitempty"`
	Message string `json:"message"`
	// Hours or Days say by how much pay or leave could be wrong, if that is known.
	Hours float64 `json:"hours,omitzero"`
	Days  float64 `json:"days,omitzero"`

	// IsNote makes a note of it, whatever its code.
	IsNote bool `json:"-"`
	// Column separates the doubts of one code that have different Choices.
	Column string `json:"-"`
	// IsApart asks about each Value separately.
	IsApart bool `json:"-"`
	// Scale keeps a remembered answer from figures of quite another size than those for which it was given.
	Scale string `json:"-"`
	// Choices are the answers that other options than --answer give.
	Choices []Choice `json:"-"`
}

// Found returns a finding that has no line yet.
func Found(code Code, format string, args ...any) Finding {
	return Finding{Code: code, Message: fmt.Sprintf(format, args...)}
}

func (x *Finding) isDoubt() bool {
	_, listed := doubts[x.Code]
	return listed && !x.IsNote
}

// Choice is an answer to a doubt, with the parameter that gives it.
type Choice struct {
	Name      string `json:"name"`
	Parameter string `json:"parameter"`
	Value     string `json:"value"`
	Effect    string `json:"effect"`
	// Sample shows how some of the file's text reads with this answer.
	Sample string `json:"sample,omitempty"`
}

// Cause sums up the findings of one kind, so that a fact about hundreds of rows is said, or asked, only once.
type Cause struct {
	Code   Code    `json:"code"`
	Column string  `json:"column,omitempty"`
	Rows   int     `json:"rows"`
	Hours  float64 `json:"hours,omitzero"`
	Days   float64 `json:"days,omitzero"`
	// Examples has the findings with the most at stake, and Lines has the first lines.
	Examples []Finding `json:"examples"`
	Lines    []int     `json:"lines"`
	// Choices and Answer belong to a doubt. Answer is empty while its rows are held back.
	Choices []Choice `json:"choices,omitempty"`
	Answer  string   `json:"answer,omitempty"`

	last    int
	isGiven bool  // the answer is not a remembered one
	verdict error // for all rows of a doubt
}

const (
	maxExamples = 3
	maxLines    = 50
	// hoursInDay ranks days of leave among hours.
	hoursInDay = 8
)

// Findings collects the notes and doubts of one import, and decides whether a row may be stored. The zero value has no answers.
type Findings struct {
	// Notes has the first MaxRefused notes, and MoreNotes counts the others.
	Notes     []Finding `json:"warnings,omitempty"`
	MoreNotes int       `json:"more_warnings,omitzero"`
	// Learned has the answers that the company does not remember yet. An import stores them unless it is a dry run.
	Learned []Answer `json:"learned,omitempty"`
	// Marked has the verdicts of Mark by their lines.
	Marked map[int]error `json:"-"`

	notes, doubts []*Cause
	given         map[string]string // by CODE or CODE:VALUE
	layout        layout
}

// Skipping is the reason why a line needs no import. It is not a fault.
type Skipping string

func (s Skipping) Error() string { return string(s) }

// IsSkipping reports whether an error is a Skipping.
func IsSkipping(err error) bool { return errors.As(err, new(Skipping)) }

// IsHeld reports whether an error is that of a row which waits for an answer.
func IsHeld(err error) bool {
	e, ok := errors.AsType[*Error](err)
	return ok && e.Held
}

// Give parses answers of the form CODE=ANSWER, or CODE:VALUE=ANSWER for the rows with one value.
func (f *Findings) Give(options []string) error {
	f.given = make(map[string]string)
	for _, option := range options {
		subject, name, _ := strings.CutLast(option, "=")
		code, _, _ := strings.Cut(subject, ":")
		names := doubts[Code(code)].names()
		if names == nil {
			return errorf(BadOption, "--answer %q must have the form CODE=ANSWER, with a code that a dry run has shown", clip(option))
		}
		if !slices.Contains(names, name) {
			return errorf(BadOption, "--answer: %s takes %s, not %q", code, strings.Join(names, ", "), clip(name))
		}
		f.given[subject] = name
	}
	return nil
}

// subject returns what an option names to answer a doubt.
func (x *Finding) subject() string {
	if x.IsApart {
		return string(x.Code) + ":" + printable(x.Value)
	}
	return string(x.Code)
}

func (f *Findings) givenTo(x *Finding) string {
	general := f.given[string(x.Code)]
	return cmp.Or(f.given[x.subject()], general)
}

func (d doubt) choices(subject string) (list []Choice) {
	if d.answers == nil {
		return nil
	}
	for _, a := range append(slices.Clip(d.answers), answer{Skip, "leave these rows out"}) {
		list = append(list, Choice{Name: a.name, Parameter: "answer", Value: subject + "=" + a.name, Effect: a.effect})
	}
	return list
}

func (d doubt) names() (names []string) {
	for _, c := range d.choices("") {
		names = append(names, c.Name)
	}
	return names
}

// memoryKey identifies a doubt among the answers about a layout.
func (x *Finding) memoryKey() string {
	key := string(x.Code)
	if doubts[x.Code].memory == forValue {
		key += " " + printable(x.Value)
	}
	return strings.TrimSpace(key + " " + x.Scale)
}

// Answer returns what the caller or an earlier file has answered to a doubt, or "". It changes nothing, so a decision may call it.
func (f *Findings) Answer(x Finding) string {
	if f == nil {
		return ""
	}
	if given := f.givenTo(&x); given != "" {
		return given
	}
	if remembered := f.layout.recall("answer", x.memoryKey()); remembered != "" && remembers(x.Code, remembered) &&
		slices.Contains(doubts[x.Code].names(), remembered) {
		return remembered
	}
	return ""
}

// Stops reports whether a finding keeps its row from being stored. It changes nothing either.
func (f *Findings) Stops(x Finding) bool {
	answer := f.Answer(x)
	return x.isDoubt() && (answer == "" || answer == Skip)
}

// Judge adds the findings of one row. It returns nil if the row may be stored, a Skipping if an answer leaves it out, and otherwise an
// error for which IsHeld is true. Notes are kept only for a row that is stored.
func (f *Findings) Judge(findings ...Finding) (verdict error) {
	for _, x := range findings {
		if x.isDoubt() && f.Answer(x) == Skip {
			return f.addDoubt(&x)
		}
	}
	for _, x := range findings {
		if x.isDoubt() {
			own := f.addDoubt(&x)
			verdict = cmp.Or(verdict, own)
		}
	}
	for _, x := range findings {
		if !x.isDoubt() && verdict == nil {
			f.addNote(&x)
		}
	}
	return verdict
}

// Mark is Judge for an import that can tell only after its last row what to store.
func (f *Findings) Mark(findings ...Finding) {
	if len(findings) == 0 || IsSkipping(f.Marked[findings[0].Line]) {
		return
	}
	line := findings[0].Line
	if verdict := f.Judge(findings...); verdict != nil && (f.Marked[line] == nil || IsSkipping(verdict)) {
		if f.Marked == nil {
			f.Marked = make(map[int]error)
		}
		f.Marked[line] = verdict
	}
}

func (f *Findings) addNote(x *Finding) {
	add(&f.notes, x, "")
	if len(f.Notes) < MaxRefused {
		f.Notes = append(f.Notes, *x)
	} else {
		f.MoreNotes++
	}
}

func (f *Findings) addDoubt(x *Finding) error {
	answer := f.Answer(*x)
	isGiven := f.givenTo(x) != ""
	if isGiven && remembers(x.Code, answer) {
		f.learn("answer", x.memoryKey(), answer)
	}
	if x.IsApart {
		x.Column = printable(x.Value)
	}
	c := add(&f.doubts, x, answer)
	c.isGiven = isGiven
	switch {
	case c.Rows > 1:
	case answer == "":
		c.verdict = &Error{Code: x.Code, Column: x.Column, Held: true, Message: "held back until the doubt " + c.name() + " is answered"}
	case answer == Skip:
		c.verdict = Skipping("skipped by the answer to " + c.name())
	}
	return c.verdict
}

func add(all *[]*Cause, x *Finding, answer string) *Cause {
	i := slices.IndexFunc(*all, func(c *Cause) bool { return c.Code == x.Code && c.Column == x.Column && c.Answer == answer })
	if i < 0 {
		i = len(*all)
		*all = append(*all, &Cause{Code: x.Code, Column: x.Column, Answer: answer, Choices: slices.Concat(x.Choices, doubts[x.Code].choices(x.subject()))})
	}
	c := (*all)[i]
	c.Hours += x.Hours
	c.Days += x.Days
	if c.Rows == 0 || x.Line != c.last {
		c.Rows++
		c.last = x.Line
		if len(c.Lines) < maxLines {
			c.Lines = append(c.Lines, x.Line)
		}
	}
	c.Examples = append(c.Examples, *x)
	slices.SortStableFunc(c.Examples, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(b.Hours+hoursInDay*b.Days, a.Hours+hoursInDay*a.Days), a.Line-b.Line)
	})
	c.Examples = c.Examples[:min(len(c.Examples), maxExamples)]
	return c
}

// Causes returns the notes by their causes, with the most at stake first.
func (f *Findings) Causes() []Cause { return ranked(f.notes) }

// Doubts returns the doubts in the same way, including those that are answered.
func (f *Findings) Doubts() []Cause { return ranked(f.doubts) }

func ranked(all []*Cause) (list []Cause) {
	for _, each := range all {
		c := *each
		c.Hours = math.Round(c.Hours*100) / 100
		c.Lines = slices.Compact(slices.Sorted(slices.Values(c.Lines)))
		list = append(list, c)
	}
	slices.SortStableFunc(list, func(a, b Cause) int {
		return cmp.Or(cmp.Compare(b.Hours+hoursInDay*b.Days, a.Hours+hoursInDay*a.Days), b.Rows-a.Rows)
	})
	return list
}

// Lines describes the findings for a terminal. unit is what their numbers count, such as "line".
func (f *Findings) Lines(unit string) (lines []string) {
	for _, c := range f.Causes() {
		lines = append(lines, c.describe("note", unit)...)
	}
	for _, c := range f.Doubts() {
		if c.Answer != "" {
			source := map[bool]string{true: "remembered answer", false: "answer"}[!c.isGiven]
			lines = append(lines, fmt.Sprintf("%s: the %s %s applies to %s", c.name(), source, c.Answer, c.extent()))
			continue
		}
		lines = append(lines, c.describe("doubt", unit)...)
		for _, choice := range c.Choices {
			lines = append(lines, "  "+strings.TrimSpace(choice.option()+": "+choice.Effect+" "+choice.Sample))
		}
	}
	return lines
}

func (c *Choice) option() string {
	switch c.Parameter {
	case "mode":
		return "--" + c.Value
	case "repeat_names":
		return "--repeat-names"
	}
	return shellOption("--"+strings.ReplaceAll(c.Parameter, "_", "-"), c.Value)
}

func (c *Cause) name() string {
	if c.Column == "" {
		return string(c.Code)
	}
	return fmt.Sprintf("%s (%q)", c.Code, c.Column)
}

func (c *Cause) describe(what, unit string) []string {
	numbers := make([]string, len(c.Lines))
	for i, line := range c.Lines {
		numbers[i] = strconv.Itoa(line)
	}
	lines := []string{fmt.Sprintf("%s %s: %s (%s %s)", what, c.name(), c.extent(), unit, abridged(numbers))}
	for i, x := range c.Examples {
		if i == 0 || x.Message != c.Examples[i-1].Message {
			lines = append(lines, fmt.Sprintf("  %s %d: %s", unit, x.Line, x.Message))
		}
	}
	return lines
}

func (c *Cause) extent() string {
	count := func(n float64, unit string) string {
		if n != 1 {
			unit += "s"
		}
		return fmt.Sprintf("%.7g %s", n, unit)
	}
	rows := count(float64(c.Rows), "row")
	switch {
	case c.Hours > 0:
		return rows + ", with " + count(c.Hours, "hour") + " at stake"
	case c.Days > 0:
		return rows + ", with " + count(c.Days, "day") + " at stake"
	}
	return rows
}
