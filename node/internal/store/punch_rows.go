package store

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/punch"
)

// row is one key of a batch. It is sent to the database once for all its callers.
type row struct {
	punch   *punch.Punch      // of the first caller
	callers []int             // positions in the batch, in order
	waiting []context.Context // of the callers
	stored  *punch.Stored
	err     error
}

func (r *row) resolved() bool { return r.stored != nil || r.err != nil }

// groupRows groups a batch by key and sorts it by the primary key.
func groupRows(items []punch.Item) []*row {
	byKey := make(map[punch.Key]*row, len(items))
	rows := make([]*row, 0, len(items))
	for i := range items {
		p := &items[i].Punch
		r, seen := byKey[p.Key()]
		if !seen {
			r = &row{punch: p}
			byKey[p.Key()] = r
			rows = append(rows, r)
		}
		r.callers = append(r.callers, i)
		r.waiting = append(r.waiting, items[i].Ctx)
	}
	slices.SortFunc(rows, func(a, b *row) int { return compareKeys(a.punch, b.punch) })
	return rows
}

// abandoned reports whether all callers have left.
func (r *row) abandoned() bool {
	return !slices.ContainsFunc(r.waiting, func(ctx context.Context) bool { return ctx.Err() == nil })
}

// compareKeys orders by (company, day, employee, id), as the primary key does.
func compareKeys(a, b *punch.Punch) int {
	if c := strings.Compare(a.Company, b.Company); c != 0 {
		return c
	}
	if c := a.ID.Day().Compare(b.ID.Day()); c != 0 {
		return c
	}
	if c := strings.Compare(a.Employee, b.Employee); c != 0 {
		return c
	}
	return bytes.Compare(a.ID[:], b.ID[:])
}

// outcomesOf returns each caller's own outcome, because callers with the same key may have sent different content. Only
// the first caller whose receive time and trace id were stored gets a receipt that is not marked as a replay.
func outcomesOf(items []punch.Item, rows []*row) []punch.Outcome {
	outcomes := make([]punch.Outcome, len(items))
	for _, r := range rows {
		fresh := false
		for _, i := range r.callers {
			if r.err != nil {
				outcomes[i].Err = r.err
				continue
			}
			receipt, err := r.stored.Resolve(&items[i].Punch)
			if err == nil && !receipt.Replayed {
				receipt.Replayed = fresh
				fresh = true
			}
			outcomes[i] = punch.Outcome{Receipt: receipt, Err: err}
		}
	}
	return outcomes
}

// noFingerprint fills a column that must have 16 bytes, and that only release 0.1 has compared.
var noFingerprint = make([]byte, 16)

// insertArgs returns the arrays of dml/insert.sql.
func insertArgs(home string, rows []*row) []any {
	n := len(rows)
	var (
		company       = make([]string, n)
		employee      = make([]string, n)
		kind          = make([]string, n)
		zone          = make([]string, n)
		entry         = make([]string, n)
		source        = make([]*string, n)
		note          = make([]*string, n)
		traceID       = make([]*string, n)
		day           = make([]time.Time, n)
		punchedAt     = make([]time.Time, n)
		receivedAt    = make([]time.Time, n)
		deviceAt      = make([]*time.Time, n)
		id            = make([][16]byte, n)
		epoch         = make([]int64, n)
		offset        = make([]int32, n)
		late          = make([]bool, n)
		review        = make([]bool, n)
		fingerprint   = make([][]byte, n)
		senderRole    = make([]*string, n)
		senderSubject = make([]*string, n)
		senderTeams   = make([]*string, n)
		job           = make([]*string, n)
		place         = make([]*string, n)
	)

	for i, r := range rows {
		p := r.punch
		company[i] = p.Company
		employee[i] = p.Employee
		kind[i] = string(p.Kind)
		zone[i] = p.Zone
		entry[i] = p.EntryRegion
		source[i] = nilIfEmpty(p.Source)
		note[i] = nilIfEmpty(p.Note)
		traceID[i] = nilIfEmpty(p.TraceID)
		day[i] = p.ID.Day()
		punchedAt[i] = p.PunchedAt()
		receivedAt[i] = p.ReceivedAt
		if !p.At.IsZero() {
			deviceAt[i] = &punchedAt[i]
		}
		id[i] = p.ID
		epoch[i] = p.Epoch
		offset[i] = p.UTCOffset
		late[i] = p.Late
		review[i] = p.NeedsReview
		fingerprint[i] = noFingerprint
		senderRole[i] = nilIfEmpty(p.Sender.Role)
		senderSubject[i] = nilIfEmpty(p.Sender.Subject)
		if p.SenderTeams != "" {
			senderTeams[i] = &p.SenderTeams
		}
		if p.Job != "" || p.Place.Verdict != "" { // most punches have neither, and optional allocates
			job[i] = nilIfEmpty(p.Job)
			place[i] = nilIfEmpty(p.Place.String())
		}
	}
	return []any{
		home, company, day, employee, id, epoch,
		kind, deviceAt, punchedAt, receivedAt, zone, offset,
		entry, source, note, late, review, traceID, fingerprint, senderRole, senderSubject, job, place, senderTeams,
	}
}

// keyArgs returns the arrays of dml/readback.sql.
func keyArgs(home string, rows []*row) []any {
	n := len(rows)
	company := make([]string, n)
	day := make([]time.Time, n)
	employee := make([]string, n)
	id := make([][16]byte, n)
	for i, r := range rows {
		company[i] = r.punch.Company
		day[i] = r.punch.ID.Day()
		employee[i] = r.punch.Employee
		id[i] = r.punch.ID
	}
	return []any{home, company, day, employee, id}
}

func nilIfEmpty(s string) *string {
	if s == "" {
		return nil
	}
	return &s
}
