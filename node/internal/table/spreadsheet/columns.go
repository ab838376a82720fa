// Package spreadsheet reads text files line by line, and names the columns that a table must and may have. It finds no headers
// and reads no workbooks, which node/internal/table does.
package spreadsheet

import (
	"slices"
	"strings"
)

// Columns are the columns of a table. The header names them in any order.
type Columns struct {
	Required []string
	Optional []string
}

// Has reports whether the table may have a column.
func (c Columns) Has(column string) bool {
	return slices.Contains(c.Required, column) || slices.Contains(c.Optional, column)
}

// String lists the columns for a person.
func (c Columns) String() string {
	s := strings.Join(c.Required, ", ")
	if len(c.Optional) > 0 {
		s += ", and if wanted " + strings.Join(c.Optional, ", ")
	}
	return s
}
