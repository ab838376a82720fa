package rosterfile

import (
	"slices"
	"strings"
)

// ColumnSet has the columns of a table. The header names them in any order.
type ColumnSet struct {
	Required []string
	Optional []string
}

// Has reports whether the table may have a column.
func (c ColumnSet) Has(column string) bool {
	return slices.Contains(c.Required, column) || slices.Contains(c.Optional, column)
}

// String lists the columns for a person.
func (c ColumnSet) String() string {
	s := strings.Join(c.Required, ", ")
	if len(c.Optional) > 0 {
		s += ", and if wanted " + strings.Join(c.Optional, ", ")
	}
	return s
}
