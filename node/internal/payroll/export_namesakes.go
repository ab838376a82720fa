package payroll

import (
	"strings"

	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// checkNamesakes refuses a file that tells people apart only by their names if two of them read the same, because the payroll
// program would pay one of them for both.
func (l *Layout) checkNamesakes(s *spool) error {
	if l == nil || l.hasAny([]string{"employee"}) {
		return nil
	}
	employees := make(map[string]string) // by what the file says of their names
	return s.each(func(p *person) error {
		first, last := splitName(p.Name)
		var shown []string
		for _, part := range [][2]string{{"name", p.Name}, {"first_name", first}, {"last_name", last}} {
			if part[1] != "" && l.hasAny(part[:1]) {
				shown = append(shown, names.Fold(part[1]))
			}
		}
		key := strings.Join(shown, "\n")
		if other, taken := employees[key]; taken && key != "" {
			return &punch.Error{Code: punch.Conflict, Field: "name", Message: "two people have the same name (" + other + ", " + p.Employee +
				"), and the layout has no column employee; add that column, or make their names differ"}
		}
		employees[key] = p.Employee
		return nil
	})
}
