package main

import (
	"encoding/json/v2"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/seal"
	"github.com/punchclock/punchclock/node/internal/text/names"
)

// checkReport is the output of `punchclock attendance check`. Text is printed as it is found. JSON is one document, so it is
// collected until the end, and a check that fails prints none.
type checkReport struct {
	out    io.Writer
	asJSON bool

	days   int
	listed int // the differences that payroll has to see
	others int // the differences without a change of hours

	// These are kept for JSON only.
	changed, figures, unchanged []fold.Difference
}

// addDays takes the result of comparing some days. A description lists each change of hours after a semicolon.
func (r *checkReport) addDays(days int, differences []fold.Difference) {
	r.days += days
	for _, d := range differences {
		if strings.Contains(d.What, "; ") {
			r.list(&r.changed, d)
			continue
		}
		r.others++
		if r.asJSON {
			r.unchanged = append(r.unchanged, d)
		}
	}
}

func (r *checkReport) addWrongFigures(company string, days []fold.DayKey) {
	for _, day := range days {
		r.list(&r.figures, fold.Difference{
			Company: company, Employee: day.Employee, Date: day.Date,
			What: "the figures for the attendance report differ from the day; set the row's figures_revision to NULL",
		})
	}
}

func (r *checkReport) list(kept *[]fold.Difference, d fold.Difference) {
	r.listed++
	if r.asJSON {
		*kept = append(*kept, d)
		return
	}
	fmt.Fprintf(r.out, "%s %s %s: %s\n", d.Company, d.Employee, d.Date, d.What)
}

func (r *checkReport) addFindings(findings []seal.Finding) {
	if r.asJSON {
		return
	}
	for _, f := range findings {
		class := map[bool]string{true: "FAULT", false: "note"}[f.Fault]
		fmt.Fprintf(r.out, "%s %s\n", class, names.Printable(strings.Join(strings.Fields(f.Company+" "+f.Period+" "+f.Employee), " ")+": "+f.What))
	}
}

// end prints the totals, or the JSON document.
func (r *checkReport) end(from string, seals *sealChecks) error {
	if r.asJSON {
		return json.MarshalWrite(r.out, struct {
			Days        int               `json:"days"`
			Differences []fold.Difference `json:"differences"`
			Seals       sealFindings      `json:"seals,omitzero"`
		}{r.days, slices.Concat(r.changed, r.figures, r.unchanged), seals.found})
	}
	if r.others > 0 {
		fmt.Fprintf(r.out, "%d days differ without a change of hours; --json lists them\n", r.others)
	}
	seals.printTotals(r.out)
	_, err := fmt.Fprintf(r.out, "%d days from %s compared with a rebuild, %d differ\n", r.days, from, r.listed+r.others)
	return err
}
