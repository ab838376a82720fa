package store

import (
	"context"
	"encoding/json/v2"
	"fmt"
	"time"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/leave"
	"github.com/punchclock/punchclock/node/internal/leave/bank"
	"github.com/punchclock/punchclock/node/internal/payable"
	"github.com/punchclock/punchclock/region"
)

// This file has what an erasure does about pay: it finds out what the person is still owed, and keeps her amounts under the pseudonym.

// settleLast brings all of a person's open dates up to date, and returns her unused leave and flexitime.
func (db *DB) settleLast(ctx context.Context, company, employee string) (unused payable.Lines, err error) {
	today := dateOf(time.Now())
	err = db.withHome(ctx, company, func(home region.Name) error {
		var last time.Time
		if err := db.readCurrent(ctx, company, func(_ context.Context, v *companyView) error {
			forEach(v.queue(`SELECT e.active_to FROM employees AS e WHERE HERE(e) AND e.employee_id = $4 AND e.active_to IS NOT NULL`, employee),
				[]any{&last}, func() error { return nil })
			return nil
		}); err != nil || last.IsZero() {
			return err // someone who is not in the roster has only punches, and checkErasure refuses someone who has not left
		}
		first, err := db.FirstRecord(ctx, string(home), company, today-bank.Reach)
		if err != nil {
			return err
		}
		days := fold.Settlement{Home: home, Company: company, Only: []string{employee}, From: today, To: today, Since: first}
		if err := days.Run(ctx, Present{db}); err != nil {
			return err
		}
		// The employment ends at a midnight in some time zone, so half a day earlier it is still the last day everywhere.
		lastDay := min(dateOf(last.Add(-12*time.Hour)), today)
		accounts, err := db.LeaveLedgers(ctx, string(home), leave.LedgerQuery{Company: company, Employees: []string{employee}, Date: lastDay, Today: today})
		if err != nil {
			return err
		}
		flexitime, err := db.InLieu(ctx, string(home), board.Scope{Company: company, Employee: employee}, today)
		if err == nil {
			unused = payable.Unused(accounts[0].Balances(), flexitime)
		}
		return err
	})
	return unused, err
}

// erasedPay is all that a person's runs pay beside her days, on all dates.
type erasedPay struct {
	payable.Beside
	records []payable.Record
	unpaid  payable.Lines // the lists of the dates that no closed run contains
}

func (db *DB) readErasedPay(ctx context.Context, v *companyView, employee string) (*erasedPay, error) {
	// The account ends here, so a payout that is due on a later date, after a run that was closed early, is kept too.
	q := RunQuery{Company: v.company, Only: []string{employee}, From: attendance.MinDate, To: attendance.MaxDate, Today: attendance.MaxDate}
	run, err := db.lockedRun(ctx, v, q)
	if err != nil {
		return nil, err
	}
	pay := &erasedPay{Beside: run.People[employee]}
	var document string
	records := v.queue(`SELECT `+ruleText("t")+` FROM employee_documents AS t WHERE HERE(t) AND t.employee_id = $4 AND `+isPayList, employee)
	forEach(records, []any{&document}, func() error {
		pay.records = append(pay.records, payable.Record{})
		return decodeRule(document, "employee_documents", v.company, &pay.records[len(pay.records)-1])
	})
	periods, err := readPeriods(ctx, v)
	if err != nil {
		return nil, err
	}
	for _, open := range bank.OpenBefore(attendance.MaxDate, bank.ClosedDates(periods)) {
		person := []board.Person{{Employee: employee}}
		span := board.Span{From: open.From, To: open.To}
		v.queueDays(span, person)
		v.queueAdjustments(span, person)
		if err := v.tx.Flush(ctx); err != nil {
			return nil, err
		}
		part := payable.Run{People: map[string]payable.Beside{employee: pay.Within(open.From, open.To)}}
		list, err := part.List(&person[0], open.From, open.To)
		if err != nil {
			return nil, err
		}
		pay.unpaid = append(pay.unpaid, list.Lines...)
	}
	return pay, nil
}

// keep stores the amounts under the pseudonym. The account of banked overtime is gone afterwards, so what it pays becomes a record on
// open dates too, which no reopening deletes.
func (pay *erasedPay) keep(v *companyView, pseudonym string) error {
	documents := make(map[string]any)
	for i := range pay.Payouts {
		documents[entryPrefix+pay.Payouts[i].ID.String()] = &pay.Payouts[i]
	}
	for i := range pay.records {
		pay.records[i].Lines = pay.records[i].Lines.Erased()
		documents[payPrefix+pay.records[i].From.String()] = &pay.records[i]
	}
	keptOn := func(date attendance.Date) {
		own := pay.Within(date, date)
		documents[bankKept+date.String()] = bank.Paid{From: date, Payouts: own.Bank, Offsets: own.Offsets}
	}
	for i := range pay.Bank {
		keptOn(pay.Bank[i].Date)
	}
	for i := range pay.Offsets {
		keptOn(pay.Offsets[i].Date)
	}
	for name, document := range documents {
		text, err := json.Marshal(document, json.Deterministic(true))
		if err == nil {
			err = v.queuePutEmployeeText(pseudonym, name, string(text))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// anonymous reduces the document of a day, an adjustment or a change to its totals.
func anonymous(kind fold.ChangeKind, document, pseudonym string) (string, error) {
	if kind != fold.ChangePay {
		return fold.Anonymous(kind, document, pseudonym)
	}
	var record payable.Record
	if err := json.Unmarshal([]byte(document), &record); err != nil {
		return "", fmt.Errorf("a list of a newer release: erase with the newest release: %w", err)
	}
	record.Lines = record.Lines.Erased()
	text, err := json.Marshal(record, json.Deterministic(true))
	return string(text), err
}
