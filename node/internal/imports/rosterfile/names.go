package rosterfile

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
	"github.com/punchclock/punchclock/node/punch"
)

// withoutIDs returns the schema for a file of employees that has names but no ids. It drops the column of ids, and accepts
// "Employee" as a heading of the column of names.
func withoutIDs(schema table.Schema) table.Schema {
	schema.Columns = slices.DeleteFunc(slices.Clone(schema.Columns), func(c table.Column) bool { return c.Name == "employee" })
	for i, c := range schema.Columns {
		if c.Name == "name" {
			schema.Columns[i].Fallback = slices.Concat(c.Fallback, words("employee, mitarbeiter, empleado"))
		}
	}
	schema.Needs = []table.Need{{"name", "first_name", "last_name"}}
	return schema
}

// latin replaces the letters that table.Fold does not reduce to ASCII, in the same way as the form for adding a person
// does.
var latin = strings.NewReplacer("ø", "o", "ł", "l")

// idOfName returns the id for a row of a file without ids. Someone who was added under another id, as the owner is, keeps that id if nobody
// else has her name.
func idOfName(name string, known *names.Index) string {
	derived := idFromName(name)
	if id, err := known.Find(name); err == nil && !known.Has(derived) {
		return id
	}
	return derived
}

// idFromName derives an employee's id for a file without ids. The id depends on nothing but the name, so a second import adds
// nobody twice.
func idFromName(whole string) string {
	name := strings.Fields(strings.ToLower(strings.ReplaceAll(whole, "-", " ")))
	var folded []string
	for _, word := range name {
		if word = latin.Replace(table.Fold(word)); word != "" {
			folded = append(folded, word)
		}
	}
	if id := strings.Join(folded, "."); punch.ValidEmployee(id) {
		return id
	}
	return fmt.Sprintf("p%.6x", sha256.Sum256([]byte(strings.Join(name, " "))))
}
