package costs

import (
	"fmt"
	"strconv"
	"strings"
)

const header = `# What each operation costs. DESIGN.md says what is counted, and how to record new counts.
# A text after a count says why that count was last raised.
`

// programs are those whose versions a file names, in its order.
var programs = []string{PostgreSQL, Go}

// String returns the table as the text of a file. The columns have fixed widths, so that a change to one count changes
// only its own line.
func (t Table) String() string {
	var text strings.Builder
	text.WriteString(header + "\n")
	for _, program := range programs {
		fmt.Fprintf(&text, "version %s %s\n", program, t.Versions[program])
	}
	for i, c := range t.Counts {
		if i == 0 || t.Counts[i-1].Operation != c.Operation {
			text.WriteString("\n")
		}
		fmt.Fprintf(&text, "%-10s %-12s %9d", c.Operation, c.Unit, c.Value)
		if c.Why != "" {
			text.WriteString("  # " + c.Why)
		}
		text.WriteString("\n")
	}
	return text.String()
}

// Parse reads the text of a file.
func Parse(text string) (Table, error) {
	t := Table{Versions: make(map[string]string)}
	for i, line := range strings.Split(text, "\n") {
		if err := t.parseLine(line); err != nil {
			return Table{}, fmt.Errorf("line %d, %q: %w", i+1, line, err)
		}
	}
	// Without a version, the counts that depend on it would never be compared.
	for _, program := range programs {
		if t.Versions[program] == "" {
			return Table{}, fmt.Errorf("the line \"version %s NUMBER\" is missing", program)
		}
	}
	return t, nil
}

func (t *Table) parseLine(line string) error {
	data, why, _ := strings.Cut(line, "#")
	fields := strings.Fields(data)
	switch {
	case len(fields) == 0:
		return nil
	case len(fields) != 3:
		return fmt.Errorf("want an operation, a unit and a number, got %d words", len(fields))
	case fields[0] == "version":
		t.Versions[fields[1]] = fields[2]
		return nil
	}
	value, err := strconv.ParseInt(fields[2], 10, 64)
	if err != nil {
		return err
	}
	c := Count{Operation: fields[0], Unit: Unit(fields[1]), Value: value, Why: strings.TrimSpace(why)}
	if _, known := units[c.Unit]; !known {
		return fmt.Errorf("%s is not a unit", c.Unit)
	}
	if _, repeated := t.find(c); repeated {
		return fmt.Errorf("the %s of %s are listed twice", c.Unit, c.Operation)
	}
	t.Counts = append(t.Counts, c)
	return nil
}
