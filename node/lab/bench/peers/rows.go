package main

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/punchclock/punchclock/node/punch"
)

// event is a row of punches as the queue carries it.
type event struct {
	Region      string
	Company     string
	Employee    string
	ID          punch.ID
	Kind        punch.Kind
	DeviceAt    *time.Time
	PunchedAt   time.Time
	ReceivedAt  time.Time
	Zone        string
	UTCOffset   int32
	EntryRegion string
	Source      *string
	Note        *string
	Late        bool
	NeedsReview bool
}

// noFingerprint is what the product stores in that column.
var noFingerprint = make([]byte, 16)

func newEvent(p *punch.Punch) *event {
	e := &event{
		Region: p.HomeRegion, Company: p.Company, Employee: p.Employee, ID: p.ID, Kind: p.Kind,
		PunchedAt: p.PunchedAt(), ReceivedAt: p.ReceivedAt, Zone: p.Zone, UTCOffset: p.UTCOffset, EntryRegion: p.EntryRegion,
		Late: p.Late, NeedsReview: p.NeedsReview,
	}
	if !p.At.IsZero() {
		e.DeviceAt = &p.At
	}
	if p.Source != "" {
		e.Source = &p.Source
	}
	if p.Note != "" {
		e.Note = &p.Note
	}
	return e
}

// insertSQL has the columns of a node's statement, and the same protection against doubled rows. It has no fence: a
// company that moves to another home meanwhile would get rows in two regions.
const insertSQL = `INSERT INTO punches (
    crdb_region, company_id, day, employee_id, punch_id, kind, device_at, punched_at, received_at, recorded_at, zone,
    utc_offset, entry_region, source, note, late, review, fingerprint
)
SELECT u.region::crdb_internal_region, u.company_id, u.day, u.employee_id, u.punch_id, u.kind, u.device_at, u.punched_at,
    u.received_at, statement_timestamp(), u.zone, u.utc_offset, u.entry_region, u.source, u.note, u.late, u.review,
    u.fingerprint
FROM unnest($1::text[], $2::text[], $3::date[], $4::text[], $5::uuid[], $6::text[], $7::timestamptz[], $8::timestamptz[],
    $9::timestamptz[], $10::text[], $11::int4[], $12::text[], $13::text[], $14::text[], $15::bool[], $16::bool[],
    $17::bytea[]) AS u (region, company_id, day, employee_id, punch_id, kind, device_at, punched_at, received_at, zone,
    utc_offset, entry_region, source, note, late, review, fingerprint)
ON CONFLICT (crdb_region, company_id, day, employee_id, punch_id) DO NOTHING`

// insert commits the events in one statement.
func insert(ctx context.Context, pool *pgxpool.Pool, events []event) error {
	n := len(events)
	region := make([]string, n)
	company := make([]string, n)
	employee := make([]string, n)
	kind := make([]string, n)
	zones := make([]string, n)
	entry := make([]string, n)
	source := make([]*string, n)
	note := make([]*string, n)
	day := make([]time.Time, n)
	punchedAt := make([]time.Time, n)
	receivedAt := make([]time.Time, n)
	deviceAt := make([]*time.Time, n)
	id := make([][16]byte, n)
	offset := make([]int32, n)
	fingerprint := make([][]byte, n)
	late := make([]bool, n)
	review := make([]bool, n)

	for i := range events {
		e := &events[i]
		region[i] = e.Region
		company[i] = e.Company
		employee[i] = e.Employee
		kind[i] = string(e.Kind)
		zones[i] = e.Zone
		entry[i] = e.EntryRegion
		source[i] = e.Source
		note[i] = e.Note
		day[i] = e.ID.Day()
		punchedAt[i] = e.PunchedAt
		receivedAt[i] = e.ReceivedAt
		deviceAt[i] = e.DeviceAt
		id[i] = e.ID
		offset[i] = e.UTCOffset
		fingerprint[i] = noFingerprint
		late[i] = e.Late
		review[i] = e.NeedsReview
	}

	_, err := pool.Exec(ctx, insertSQL, region, company, day, employee, id, kind, deviceAt, punchedAt, receivedAt, zones,
		offset, entry, source, note, late, review, fingerprint)
	return err
}

// openPool opens the connections for writes. All of them are made at once, as a node does.
func openPool(ctx context.Context, cfg *config) (*pgxpool.Pool, error) {
	c, err := pgxpool.ParseConfig(cfg.DatabaseURL)
	if err != nil {
		return nil, err
	}
	c.MaxConns = int32(cfg.Connections)
	c.MinConns = int32(cfg.Connections)
	pool, err := pgxpool.NewWithConfig(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := pool.Ping(ctx); err != nil {
		pool.Close()
		return nil, err
	}
	return pool, nil
}
