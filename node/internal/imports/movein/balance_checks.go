package movein

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
	"github.com/punchclock/punchclock/node/internal/table"
)

// The figures of a balance that are not stored.
const (
	takenFigure    = "taken"
	bookedFigure   = "booked"
	pendingFigure  = "pending"
	accruedFigure  = "accrued"
	adjustedFigure = "adjusted"
	expiredFigure  = "expired"
)

var figureNames = []string{accruedFigure, adjustedFigure, takenFigure, expiredFigure, bookedFigure, pendingFigure}

// figure is a column with such a figure.
type figure struct {
	table.Witness
	measured
}

func (b *balanceImport) findFigures(r *table.Reader) {
	isRate := table.HasWord("rate", "per") // leave may be earned in days and kept in hours
	for _, w := range r.Unused() {
		m := b.kinds.measure(w.Header)
		if m.column == "expires" {
			m.column = expiredFigure // A column of dates would have been read.
		}
		if m.column != "" || isRate(w.Header) {
			r.Witnesses(table.OneOf(w.Header))
		}
		if slices.Contains(figureNames, m.column) && !isRate(w.Header) {
			b.figures = append(b.figures, figure{w, m})
		}
	}
}

// compare completes a balance from the other figures that its row has for the same type of leave, and doubts it if they do not
// lead to it.
func (b *balanceImport) compare(row *table.Row, o *change.OpeningBalance) {
	var units []string
	byUnit := make(map[string]map[string]float64)
	for _, f := range b.figures {
		n, unit, ok := table.ParseAmount(f.In(row))
		if !b.typed && f.kind != row.Field("kind") {
			continue
		}
		if !ok {
			b.checkUnreadable(row, o, f)
			continue
		}
		if unit == "" {
			unit = table.UnitOf(f.unit)
		}
		if unit != "" && !slices.Contains(units, unit) {
			units = append(units, unit)
		}
		if f.column != adjustedFigure {
			n = math.Abs(n)
		}
		if byUnit[unit] == nil {
			byUnit[unit] = make(map[string]float64)
		}
		byUnit[unit][f.column] = n
	}
	if o.Unit == "" && len(units) == 1 {
		o.Unit = units[0]
	}
	figures := make(map[string]float64)
	for _, unit := range []string{"", cmp.Or(o.Unit, "days")} {
		maps.Copy(figures, byUnit[unit])
	}
	b.addUp(row, o, figures)
}

// checkUnreadable names a cell that is no number, if its figure would have changed the balance or the part of it that can expire.
func (b *balanceImport) checkUnreadable(row *table.Row, o *change.OpeningBalance, f figure) {
	matters := o.Carried > 0 || f.column == bookedFigure || f.column == pendingFigure
	if text := f.In(row); matters && !isBlank(text) && !table.IsDate(text) {
		b.ask(row, table.UnreadableValue, "%.64q under %.64q is not a number", text, f.Header)
	}
}

// addUp finds out how a file arrives at a balance. Leave that is booked for later dates is added back if the balance has
// deducted it, because Punchclock deducts it too once it is imported. Leave that was taken is deducted from the carried part,
// which is spent first. Both happen only if the figures add up, because nothing else proves what they mean.
func (b *balanceImport) addUp(row *table.Row, o *change.OpeningBalance, figures map[string]float64) {
	taken, hasTaken := figures[takenFigure]
	booked := figures[bookedFigure]
	ahead, found := deducted(o, figures, grantedIn(o, figures)...)
	if !found && o.Allowance != nil {
		if ahead, found = deducted(o, figures, *o.Allowance); found {
			b.ask(row, "allowance_carried", "the row's figures (%s) show that its allowance includes the carried leave", listFigures(o, figures))
			o.Allowance = new(ledger.Round(*o.Allowance - o.Carried))
		}
	}
	switch {
	case found:
		o.Booked = ahead
		o.Granted = o.Balance + ahead + taken + figures[expiredFigure] - figures[adjustedFigure] - o.Carried
		o.Carried = ledger.Round(max(0, o.Carried-taken))
	case hasTaken && grantedIn(o, figures) != nil:
		b.ask(row, table.OtherFigures, "the balance of %.6g does not follow from the row's other figures (%s)", o.Balance, listFigures(o, figures))
	}
	const mayBeSpent = "the row does not show whether the %.6g carried over are what is left after the %.6g taken"
	if !found && taken > 0 && o.Carried > 0 && b.ask(row, table.CarriedTaken, mayBeSpent, o.Carried, taken) == "spent" {
		o.Carried = ledger.Round(max(0, o.Carried-taken))
	}
	if !found && booked > 0 && b.ask(row, table.BookedLeave, "the row does not show whether its balance has deducted the %.6g booked", booked) == "deducted" {
		o.Booked = booked
	}
}

// ask adds a finding to a row, and returns its answer.
func (b *balanceImport) ask(row *table.Row, code table.Code, format string, args ...any) string {
	f := table.Found(code, format, args...)
	row.Doubts = append(row.Doubts, f)
	return b.answers.Answer(f)
}

// grantedIn returns the amounts of leave that a row may have started from.
func grantedIn(o *change.OpeningBalance, figures map[string]float64) (granted []float64) {
	if accrued, has := figures[accruedFigure]; has {
		granted = append(granted, accrued+o.Carried)
	}
	if o.Allowance != nil {
		granted = append(granted, *o.Allowance+o.Carried)
	}
	return granted
}

// deducted returns how much leave on later dates a balance has deducted. found says that one of the granted amounts leads to
// the balance.
func deducted(o *change.OpeningBalance, figures map[string]float64, granted ...float64) (ahead float64, found bool) {
	const rounding = 0.021 // of four figures with two decimals each
	for _, ahead := range []float64{0, figures[bookedFigure], figures[bookedFigure] + figures[pendingFigure]} {
		for _, total := range granted {
			if math.Abs(total+figures[adjustedFigure]-figures[takenFigure]-figures[expiredFigure]-ahead-o.Balance) < rounding {
				return ahead, true
			}
		}
	}
	return 0, false
}

func listFigures(o *change.OpeningBalance, figures map[string]float64) string {
	var parts []string
	if o.Allowance != nil {
		parts = append(parts, fmt.Sprintf("allowance %.6g", *o.Allowance))
	}
	if o.Carried != 0 {
		parts = append(parts, fmt.Sprintf("carried %.6g", o.Carried))
	}
	for _, name := range figureNames {
		if n, has := figures[name]; has {
			parts = append(parts, fmt.Sprintf("%s %.6g", name, n))
		}
	}
	return strings.Join(parts, ", ")
}
