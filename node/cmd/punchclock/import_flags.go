package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// importFlags are the flags of every command that imports a table.
type importFlags struct {
	Map         []string `help:"Say which header holds a column, as in --map 'name=Known as'. '#3' is the third column, and an empty header leaves the column out. Repeat it for each column." placeholder:"COLUMN=HEADER" sep:"none"`
	Ignore      []string `help:"Leave out a column of the file, by header or as '#3'. Repeat it for each column." placeholder:"HEADER" sep:"none"`
	Means       []string `help:"Say what a value means in a column that sorts the rows into kinds, as in --means 'Status:T=left'. The value * stands for all that are not understood. The company remembers the answer. Repeat it for each value." placeholder:"HEADER:VALUE=MEANING" sep:"none"`
	Answer      []string `help:"Answer a doubt, as in --answer other_total=keep. An import names the answers to its doubts. Repeat it for each doubt." placeholder:"CODE=ANSWER" sep:"none"`
	Encoding    string   `help:"Encoding of a text file that is not UTF-8, such as windows-1252 or gb18030." placeholder:"NAME"`
	Sheet       string   `help:"Sheet of a workbook, by name or number. Needed only if several sheets have the columns."`
	DateOrder   string   `help:"Order of day, month and year in dates such as 01/02/2026: dmy, mdy or ymd. Needed only if the dates in the file are ambiguous." placeholder:"ORDER"`
	RepeatNames bool     `help:"Give each row that names nobody to the person above it, as in a sheet with merged cells. Check first that the file has no shifts that nobody has taken."`
	DryRun      bool     `help:"Show how the file is understood and what it would do to people's hours, shifts and balances, and store nothing."`
}

func (f *importFlags) options() (table.Options, error) {
	columns, err := table.ParseMap(f.Map)
	return table.Options{
		Map: columns, Ignore: f.Ignore, Means: f.Means, Sheet: f.Sheet, DateOrder: table.DateOrder(strings.ToLower(f.DateOrder)),
		Answers: f.Answer, Encoding: f.Encoding, RepeatNames: f.RepeatNames,
	}, err
}

// printReport prints the whole report in a dry run, and otherwise its assumptions on standard error. The report may be nil.
func (f *importFlags) printReport(out io.Writer, report *table.Report) {
	switch {
	case f.DryRun:
		if report != nil {
			fmt.Fprintln(out, report)
		}
		fmt.Fprintln(out, "dry run: nothing was stored")
	case report != nil:
		for _, note := range report.Assumptions() {
			fmt.Fprintln(os.Stderr, note)
		}
	}
}

var errHeld = errors.New("some rows are held back; run the command again with an answer to each doubt")

// printFindings prints the notes and the doubts on standard error.
func printFindings(findings *table.Findings, unit string) {
	for _, line := range findings.Lines(unit) {
		fmt.Fprintln(os.Stderr, names.Printable(line))
	}
}
