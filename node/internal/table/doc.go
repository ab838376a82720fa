// Package table reads the CSV files and .xlsx workbooks of every import, and writes CSV that is safe from formula
// injection. The reader detects the encoding, separator, sheet, header and date order, and refuses what it would have to
// guess. The whole file is examined before the first row is returned, so an ambiguous or oversized file is refused before
// anything is stored. Columns that an import does not read are accounted for too: Reader.CheckUnused recognises dates
// and lengths under unknown headers, and Reader.Sort recognises types, statuses and places.
//
// What the columns mean is up to the callers, with one exception. Timecards, the rows that time and payroll programs
// export with the ins, outs and breaks of a shift, are read here. Their times are returned as the file shows them, and
// node/internal/punchfile/terminal turns them into instants and punch ids.
package table
