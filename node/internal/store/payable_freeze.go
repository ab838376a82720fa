package store

import (
	"context"
	"maps"
	"slices"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/day/payperiod"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
)

// frozenAtOnce is how many days a closing reads with one statement.
const frozenAtOnce = 8000

// freeze stores what the period that a plan closes pays, and adds the lists to the plan's feed. It runs under the company's lock and
// before the plan is written, so no fold and no change can come between the lists and the closing.
func (db *DB) freeze(ctx context.Context, v *companyView, plan *change.Plan) error {
	p := &plan.Period.Period
	v.thaw(p) // an open period has no records, and one that someone has put there must not be sealed
	if plan.Banking.Unsettled {
		locked := func(read func(context.Context, *companyView) error) error { return read(ctx, v) }
		if err := db.checkPaidOnce(locked, &RunQuery{From: p.From, To: p.To}); err != nil {
			return err
		}
	}
	var begun deletion
	v.queueDeletion(&begun)
	run, err := db.lockedRun(ctx, v, RunQuery{Company: v.company, From: p.From, To: p.To})
	if err != nil {
		return err
	}
	if begun.erasing {
		return punch.Errorf(punch.Conflict, "the erasure of a person is unfinished, so her hours may be under two ids; "+
			"ask the operator to run it again, and then close the period")
	}
	paid := make(map[string]*bank.Paid)
	for employee, own := range run.People {
		// What an erasure has kept is a record already.
		if record := (bank.Paid{From: p.From, Payouts: own.Bank, Offsets: own.Offsets}); !record.IsEmpty() && !own.Kept {
			paid[employee] = &record
		}
	}
	if err := v.saveEach(bankPaid+p.From.String(), paid); err != nil || !v.deployed.Allows(upgrade.PayLists) {
		return err
	}
	records, err := db.recordsOf(ctx, v, p, run)
	if err != nil {
		return err
	}
	plan.AddPayLists(records)
	return v.saveEach(payPrefix+p.From.String(), records)
}

// recordsOf returns the lists of a period that are not empty, by employee.
func (db *DB) recordsOf(ctx context.Context, v *companyView, p *payperiod.Period, run *payable.Run) (map[string]*payable.Record, error) {
	records := make(map[string]*payable.Record)
	add := func(person *board.Person) error {
		list, err := run.List(person, p.From, p.To)
		if err == nil && len(list.Lines) > 0 {
			records[person.Employee] = &payable.Record{Period: p.Name, From: p.From, To: p.To, Lines: list.Lines}
		}
		return err
	}
	// Someone who is paid only beside her days, such as a leaver, is on no page. The list of anyone else is replaced below.
	for _, employee := range run.Payees() {
		if err := add(&board.Person{Employee: employee}); err != nil {
			return nil, err
		}
	}
	span := board.Span{Company: v.company, From: p.From, To: p.To, Limit: frozenAtOnce / max(int(p.To-p.From)+1, 7)}
	for more := true; more; {
		var page []board.Person
		var err error
		if page, more, err = db.people(ctx, v, span); err != nil || len(page) == 0 {
			return records, err
		}
		v.queueDays(span, page)
		v.queueAdjustments(span, page)
		err = v.tx.Flush(ctx)
		for i := 0; err == nil && i < len(page); i++ {
			span.After = page[i].Employee
			delete(records, span.After)
			err = add(&page[i])
		}
		if err != nil {
			return nil, err
		}
	}
	return records, nil
}

// thaw deletes what the closing of a period has frozen.
func (v *companyView) thaw(p *payperiod.Period) {
	v.queue(`DELETE FROM employee_documents AS t WHERE HERE(t) AND t.name = ANY ($4::text[])`,
		[]string{bankPaid + p.From.String(), payPrefix + p.From.String()})
}

// saveEach stores a document of the same name for each of some people.
func (v *companyView) saveEach[V any](name string, byEmployee map[string]*V) error {
	var list []change.Delta[string, V]
	for _, employee := range slices.Sorted(maps.Keys(byEmployee)) {
		list = append(list, change.Delta[string, V]{Key: employee, New: byEmployee[employee]})
	}
	return v.saveDocuments(list, func(employee string) (string, string) { return employee, name })
}
