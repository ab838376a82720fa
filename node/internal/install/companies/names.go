package companies

import (
	"fmt"

	"golang.org/x/text/cases"

	"github.com/punchclock/punchclock/node/internal/store"
)

// companyNames finds ids and names that differ only in case. People would take them for the same company, but the
// database treats them as different ones.
type companyNames struct {
	fold     cases.Caser
	existing map[string]bool
	ids      map[string]known // by the folded id
	names    map[string]known // by the folded name
}

// known is the first company that was seen with a given case-folded id or name.
type known struct {
	id, name string
	line     int // 0 for a company of the database
}

func (k known) String() string {
	if k.line == 0 {
		return "company " + k.id + " in the database"
	}
	return fmt.Sprintf("company %s on line %d", k.id, k.line)
}

func newNames() companyNames {
	return companyNames{fold: cases.Fold(), existing: make(map[string]bool), ids: make(map[string]known), names: make(map[string]known)}
}

// exists reports whether the database had the company before the import.
func (n *companyNames) exists(id string) bool { return n.existing[id] }

// add remembers a company and returns a warning for each other company whose id or name differs from it only in case.
func (n *companyNames) add(c store.Company, line int) (warnings []string) {
	if line == 0 {
		n.existing[c.ID] = true
	}
	k := known{c.ID, c.Name, line}
	id := n.fold.String(c.ID)
	name := n.fold.String(c.Name)
	if other, ok := n.ids[id]; !ok {
		n.ids[id] = k
	} else if other.id != c.ID {
		warnings = append(warnings, fmt.Sprintf("the id %s differs only in case from %s", c.ID, other))
	}
	if other, ok := n.names[name]; !ok {
		n.names[name] = k
	} else if other.id != c.ID && other.name != c.Name {
		warnings = append(warnings, fmt.Sprintf("the name %q differs only in case from %q of %s", c.Name, other.name, other))
	}
	return warnings
}
