package change

import (
	"maps"

	"github.com/punchclock/punchclock/node/internal/payroll"
)

// LayoutsDocument names the saved layouts of payroll exports among a company's documents.
const LayoutsDocument = "export_layouts"

// Layout saves a layout of the payroll export, or removes it if Layout is nil.
type Layout struct {
	ID     string
	Layout *payroll.Layout
}

func (Layout) needs() (Needs, error) { return Needs{Layouts: true, WithoutSettings: true}, nil }

func (l Layout) decide(d *decision) error {
	if err := checkNewLabels(layoutLabels, l.Layout, maps.Values(d.stored.Layouts)); err != nil {
		return err
	}
	d.version = new(d.stored.Layouts.Version())
	d.plan.Layouts = clone(d.stored.Layouts)
	if err := d.plan.Layouts.Put(l.ID, l.Layout); err != nil {
		return err
	}
	if d.plan.Layouts.Version() == *d.version {
		return nil
	}
	text, err := EncodeDocument(LayoutsDocument, d.plan.Layouts)
	d.next.Documents[DocumentKey{Name: LayoutsDocument}] = []byte(text)
	return err
}
