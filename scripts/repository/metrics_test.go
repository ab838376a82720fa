package repository_test

import (
	"cmp"
	"fmt"
	"go/ast"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const metricsPage = "docs/reference/metrics.md"

// instrument is one metric, as the code creates it.
type instrument struct{ name, kind, unit, description string }

// TestMetricsPageIsComplete holds docs/reference/metrics.md: one row for each metric that the product creates.
func TestMetricsPageIsComplete(t *testing.T) {
	enterRoot(t)
	var page strings.Builder
	page.WriteString("# Metrics of a node\n\n`make generate` writes this list from the code. Prometheus replaces each dot in a name with `_`,\n" +
		"and appends the unit and, for a counter, `_total`.\n\n| Metric | Kind | Unit | Meaning |\n|---|---|---|---|\n")
	for _, i := range instruments(t) {
		if i.description == "" || i.unit == "" {
			t.Errorf("the metric %s needs a unit and a description", i.name)
		}
		fmt.Fprintf(&page, "| `%s` | %s | %s | %s |\n", i.name, i.kind, i.unit, i.description)
	}
	checkGenerated(t, metricsPage, page.String())
}

// instruments returns the metrics of all product packages by name.
func instruments(t *testing.T) (list []instrument) {
	for _, f := range sources(t) {
		if f.test || f.generated || strings.HasPrefix(f.pkg, "node/lab") {
			continue
		}
		ast.Inspect(f.ast, func(n ast.Node) bool {
			if call, ok := n.(*ast.CallExpr); ok {
				if i := newInstrument(call); i.name != "" {
					list = append(list, i)
				}
			}
			return true
		})
	}
	slices.SortFunc(list, func(a, b instrument) int { return cmp.Compare(a.name, b.name) })
	if len(list) < 20 {
		t.Fatalf("found only %d metrics in the code", len(list))
	}
	return list
}

// newInstrument reads a call of tracing.Meter, such as meter.Int64Counter("punchclock.x", "s", "Meaning."). It returns an
// empty name for any other call.
func newInstrument(call *ast.CallExpr) instrument {
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok || len(call.Args) == 0 || !strings.Contains(text(call.Args[0]), ".") {
		return instrument{}
	}
	for _, kind := range []string{"Counter", "Histogram", "Gauge"} {
		if strings.Contains(method.Sel.Name, kind) {
			var args [3]string
			for i, arg := range call.Args[:min(len(args), len(call.Args))] {
				args[i] = text(arg)
			}
			return instrument{name: args[0], kind: strings.ToLower(kind), unit: args[1], description: args[2]}
		}
	}
	return instrument{}
}

// text returns the value of a string literal, "" for anything else.
func text(e ast.Expr) string {
	literal, ok := e.(*ast.BasicLit)
	if !ok {
		return ""
	}
	s, err := strconv.Unquote(literal.Value)
	if err != nil {
		return ""
	}
	return s
}
