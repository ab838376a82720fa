// Package table reads the CSV files and .xlsx workbooks of every import, and writes CSV that is safe from formula
// injection. The reader detects the separator, sheet, header and date order, and asks about what it would have to guess. The whole file is
// examined before the first row is returned, so an oversized file is refused before anything is stored. Reader.Sort accounts for the
// columns that an import does not read, and Findings decides which rows wait for an answer.
//
// What the columns mean is up to the callers, with one exception. Timecards, the rows that time and payroll programs
// export with the ins, outs and breaks of a shift, are read here. Their times are returned as the file shows them, and
// node/internal/punchfile/terminal turns them into instants and punch ids.
package table
