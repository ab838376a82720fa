package store

import (
	"context"
	"encoding/json/v2"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/company/settings"
	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/rota"
	"github.com/punchclock/punchclock/node/internal/wages"
	"github.com/punchclock/punchclock/region"
)

// wageOptionsColumn is the company's options, or empty.
const wageOptionsColumn = `coalesce((SELECT w.document FROM company_documents AS w WHERE HERE(w) AND w.name = '` + wages.Document + `'), '')`

// ProfileAndWages is like Profile, but also reads the setup of wages. That takes no further statement in a company that has
// never had a rate.
func (db *DB) ProfileAndWages(ctx context.Context, home, company string, look board.Look) (p settings.Profile, setup wages.Setup, err error) {
	var options string
	_, err = db.readCompany(ctx, home, company, look, func(_ context.Context, v *companyView) error {
		p = defaultProfile()
		v.queue(setupDoneSQL + `, ` + wageOptionsColumn).QueryRow(func(row pgx.Row) error { return row.Scan(&p.SetupDone, &options) })
		v.queueStoredProfile(&p)
		return nil
	})
	if err == nil {
		setup, err = db.setupWith(ctx, home, company, options)
	}
	return p, setup, err
}

// setupWith decodes a company's stored options, and finds out whether anybody has a rate. Every company with a rate has options,
// so the others are spared that search.
func (db *DB) setupWith(ctx context.Context, home, company, options string) (setup wages.Setup, err error) {
	if options == "" {
		return setup, nil
	}
	if err := decodeRule(options, "company_documents", company, &setup.Options); err != nil {
		return setup, err
	}
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		found := v.queue(`SELECT EXISTS (SELECT 1 FROM employee_documents AS t WHERE HERE(t) AND t.name = $4)`, wages.Document)
		found.QueryRow(func(row pgx.Row) error { return row.Scan(&setup.InUse) })
		return nil
	})
	return setup, err
}

// WageSetup reads only that setup, as it is now.
func (db *DB) WageSetup(ctx context.Context, home, company string) (wages.Setup, error) {
	var options string
	_, err := db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		v.queue(`SELECT ` + wageOptionsColumn).QueryRow(func(row pgx.Row) error { return row.Scan(&options) })
		return nil
	})
	if err != nil {
		return wages.Setup{}, err
	}
	return db.setupWith(ctx, home, company, options)
}

// WageCurrency returns the currency in which the company's rates are, or in which its first rate would be.
func (db *DB) WageCurrency(ctx context.Context, company string) (currency string, err error) {
	err = db.withHome(ctx, company, func(home region.Name) error {
		profile, setup, err := db.ProfileAndWages(ctx, string(home), company, board.Look{Fresh: true})
		currency = setup.CurrencyIn(profile.Country)
		return err
	})
	return currency, err
}

// WageRates reads some people's rates as they are now, by employee.
func (db *DB) WageRates(ctx context.Context, home, company string, employees []string) (rates map[string]wages.Rates, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		rates = v.documentsOf[wages.Rates](wages.Document, employees)
		return nil
	})
	return rates, err
}

// RatesAndHistory is WageRates, and for a single employee also returns her wages.HistoryDocument.
func (db *DB) RatesAndHistory(ctx context.Context, home, company string, employees []string) (rates map[string]wages.Rates, history []wages.Change, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(_ context.Context, v *companyView) error {
		rates = v.documentsOf[wages.Rates](wages.Document, employees)
		if len(employees) == 1 {
			v.queueEmployeeDocument(employees[0], wages.HistoryDocument, &history)
		}
		return nil
	})
	return rates, history, err
}

// PlansAndRates reads the plans of some people, in their order and with their drafts, and their rates.
func (db *DB) PlansAndRates(
	ctx context.Context, home, company string, people []board.Person, from, to attendance.Date,
) (page rota.Page, rates map[string]wages.Rates, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) (err error) {
		ids, _ := byEmployee(people)
		rates = v.documentsOf[wages.Rates](wages.Document, ids)
		page, err = db.planOf(ctx, v.last(), people, from, to, true)
		return err
	})
	return page, rates, err
}

// documentsOf queues the read of one document of each of some employees. The result is filled when the queue is flushed.
func (v *companyView) documentsOf[T any](name string, employees []string) map[string]T {
	found := make(map[string]T)
	var employee, document string
	q := v.queue(`SELECT t.employee_id, `+ruleText("t")+` FROM employee_documents AS t WHERE HERE(t) AND `+ofEmployee+` AND t.name = $5`, employees, name)
	forEach(q, []any{&employee, &document}, func() error {
		var value T
		err := decodeRule(document, "employee_documents", v.company, &value)
		found[employee] = value
		return err
	})
	return found
}

func (l *factLoader) queueWages(n *change.Needs) {
	if len(n.Wages) > 0 {
		l.Wages = l.v.documentsOf[wages.Rates](wages.Document, distinct(n.Wages))
	}
	if n.WageOptions {
		var document string
		forEach(l.v.queue(companyDocumentSQL, wages.Document), []any{&document}, func() error {
			var options wages.Options
			err := decodeRule(document, "company_documents", l.v.company, &options)
			l.WageOptions[wages.Document] = options
			return err
		})
	}
}

func (v *companyView) writeWages(p *change.Plan) error {
	for _, c := range p.WageOptions {
		text, err := change.EncodeDocument(c.Key, c.New)
		if err != nil {
			return err
		}
		if err := v.queuePutDocument(c.Key, text); err != nil {
			return err
		}
	}
	return v.saveDocuments(p.Wages, func(employee string) (string, string) { return employee, wages.Document })
}

// forgetRateSetters takes erased people's ids out of other people's wages.HistoryDocument.
func forgetRateSetters(ctx context.Context, v *companyView, employees []string) error {
	setups, err := v.exec(ctx, `SELECT 1 FROM company_documents AS w WHERE HERE(w) AND w.name = $4`, wages.Document)
	if err != nil || setups == 0 {
		return err
	}
	for _, employee := range employees {
		id, err := json.Marshal(employee)
		if err != nil {
			return err
		}
		v.queue(`UPDATE employee_documents AS t SET document = replace(t.document, $5, '"by":""')
			WHERE HERE(t) AND t.name = $4 AND strpos(t.document, $5) > 0`, wages.HistoryDocument, `"by":`+string(id))
	}
	return v.tx.Flush(ctx)
}
