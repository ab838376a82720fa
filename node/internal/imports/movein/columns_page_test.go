package movein

import (
	"testing"

	"github.com/punchclock/punchclock/node/internal/testkit/manual"
)

//go:generate go test -run TheHeadersInTheManual . -write

func TestTheHeadersInTheManualAreCurrent(t *testing.T) {
	const page = "../../../../docs/reference/import-columns.md"
	manual.Section(t, page, "rota", manual.Headers(append(shiftSchema(nil).Columns, siteColumn, jobColumn)))
	manual.Section(t, page, "wages", manual.Headers(wageSchema(true).Columns[len(personColumns):]))
	manual.Section(t, page, "balances", manual.Headers(new(balanceImport).schema().Columns[len(personColumns):]))
}
