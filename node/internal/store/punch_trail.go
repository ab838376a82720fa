package store

import (
	"cmp"
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/punchclock/punchclock/node/internal/day/board"
	"github.com/punchclock/punchclock/node/internal/fold"
	"github.com/punchclock/punchclock/node/internal/store/compact"
	"github.com/punchclock/punchclock/node/punch"
)

// Row is a stored punch, together with the region that holds it.
type Row struct {
	Company, Employee string
	Region            string // the region that holds the row
	// Home and MovingFrom are the company's current values. MovingFrom is empty unless the company is moving.
	Home, MovingFrom string
	Kind             string
	PunchedAt        time.Time // by the device, as the company's clocks show it
	ReceivedAt       time.Time // by the entry node
	RecordedAt       time.Time // by the database
	EntryRegion      string
	Source           string
	Note             string
	Late, Review     bool
	TraceID          string
	UTCOffset        int
	// SenderRole and SenderSubject are empty if an older release stored the punch.
	SenderRole, SenderSubject string
}

// FindRows returns the rows of a punch, in every company when company is empty. Usually there is one. While a company
// moves there can be one in each region. Without a company it reads all punches of the day.
func (db *DB) FindRows(ctx context.Context, company string, id punch.ID) (rows []Row, err error) {
	where := `p.day = $1 AND p.punch_id = $2`
	args := []any{id.Day(), [16]byte(id)}
	if company != "" {
		c, err := db.Company(ctx, company)
		if punch.CodeOf(err) == punch.UnknownCompany {
			return nil, nil
		} else if err != nil {
			return nil, err
		}
		from := cmp.Or(c.MovingFrom, c.HomeRegion)
		where = expandHere(`HERE(p) AND p.day = $4 AND p.punch_id = $5`, c.HomeRegion, from)
		args = append([]any{c.HomeRegion, from, company}, args...)
	}
	err = db.query(ctx, backgroundLane, func(ctx context.Context, pool *pool) error {
		found, err := pool.Query(ctx, `SELECT c.company_id, p.employee_id, p.crdb_region::text, c.home_region::text,
				coalesce(c.moving_from::text, ''), p.kind, p.punched_at, p.received_at, p.recorded_at, p.entry_region,
				coalesce(p.source, ''), coalesce(p.note, ''), p.late, p.review, coalesce(p.trace_id, ''), p.utc_offset,
				coalesce(p.sender_role, ''), coalesce(p.sender_subject, '')
			FROM companies AS c JOIN punches AS p ON p.company_id = c.company_id AND p.crdb_region IN (c.home_region, c.moving_from)
			WHERE `+where+` ORDER BY p.recorded_at`, args...)
		if err != nil {
			return err
		}
		rows, err = pgx.CollectRows(found, pgx.RowToStructByPos[Row])
		return err
	})
	for i := range rows {
		r := &rows[i]
		r.PunchedAt = r.PunchedAt.In(time.FixedZone("", r.UTCOffset))
		r.ReceivedAt = r.ReceivedAt.UTC()
		r.RecordedAt = r.RecordedAt.UTC()
	}
	return rows, err
}

// ChangesWith returns the changes of a company whose document names the punch: days that count it, and corrections. It
// returns NotHome when the company has another home.
func (db *DB) ChangesWith(ctx context.Context, home, company string, id punch.ID) (list []fold.Change, err error) {
	_, err = db.readCompany(ctx, home, company, board.Look{Fresh: true}, func(ctx context.Context, v *companyView) error {
		// A punch counts on the day before or after its own, when a shift spans midnight.
		list, err = v.collect(ctx, scanChange, `SELECT c.seq, c.kind, c.employee_id, c.work_date, c.document, c.changed_at FROM changes AS c
			WHERE HERE(c) AND c.work_date BETWEEN $4::date - 2 AND $4::date + 2
				AND (strpos(c.document, $5) > 0 OR strpos(c.document, $6) > 0) ORDER BY c.seq`, id.Day(), id.String(), compact.ID(id.String()))
		return err
	})
	return list, err
}
