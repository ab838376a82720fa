package movein

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/internal/leave/ledger"
)

// The figures of a balance that are not stored.
const (
	takenFigure = "taken"
	otherFigure = "other"
)

// figure is a column with such a figure.
type figure struct {
	table.Witness
	measured
}

func (b *balanceImport) findFigures(r *table.Reader) {
	isRate := table.HasWord("rate", "per") // leave may be earned in days and kept in hours
	for _, w := range r.Witnesses(func(header string) bool { return !isRate(header) }) {
		if m := b.kinds.measure(w.Header); m.column == takenFigure || m.column == otherFigure {
			b.figures = append(b.figures, figure{w, m})
		}
	}
}

// compare completes a balance from the other figures that its row has for the same type of leave.
func (b *balanceImport) compare(row *table.Row, o *change.OpeningBalance) {
	var units []string
	taken := make(map[string]float64) // by unit
	for _, f := range b.figures {
		n, unit, ok := parseAmount(table.SignFirst(f.In(row)))
		if !ok || (!b.typed && f.kind != row.Field("kind")) {
			continue
		}
		if unit == "" {
			unit = unitOf(f.unit)
		}
		if unit != "" && !slices.Contains(units, unit) {
			units = append(units, unit)
		}
		if f.column == takenFigure {
			taken[unit] = math.Abs(n)
		}
	}
	if o.Unit == "" && len(units) == 1 {
		o.Unit = units[0]
	}
	b.spendCarried(row.Number, o, cmp.Or(taken[o.Unit], taken[""], taken["days"]))
}

// spendCarried deducts the leave that was taken from the carried part, which is spent first. It does so only if the figures
// add up, because that proves that the file shows what was carried into the year, and not what is left of it.
func (b *balanceImport) spendCarried(line int, o *change.OpeningBalance, taken float64) {
	const rounding = 0.02
	switch {
	case taken == 0 || o.Carried <= 0:
	case o.Allowance != nil && math.Abs(*o.Allowance+o.Carried-taken-o.Balance) < rounding:
		o.Carried = ledger.Round(max(0, o.Carried-taken))
	default:
		b.warn(line, "carried", fmt.Sprintf("all of the %.6g carried over can still expire, although %.6g were taken; "+
			"write only what is left of the carried leave", o.Carried, taken))
	}
}
