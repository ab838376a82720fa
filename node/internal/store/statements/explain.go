package statements

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// explainTimeout is for one statement, which needs milliseconds unless a schema change has locked its table.
const explainTimeout = 30 * time.Second

// Result is what the database made of a statement.
type Result struct {
	Statement
	Plan    string
	Err     *pgconn.PgError
	Skipped bool // the account lacks the right to run it, and no node was seen to run it
}

// Explain prepares and explains each statement that the engine gets. regions must name at least one of the database's
// regions. The returned error is about the connection; the error of a statement is in its Result.
//
// A plain EXPLAIN executes nothing. It runs outside any transaction, because CockroachDB refuses to plan a write in a
// read-only transaction.
func Explain(ctx context.Context, conn *pgx.Conn, cockroach bool, regions []string) (results []Result, err error) {
	if len(regions) == 0 {
		return nil, errors.New("the database has no regions: run `punchclock migrate`")
	}
	for _, s := range For(cockroach) {
		r := Result{Statement: s}
		if r.Plan, err = explain(ctx, conn, s.SQL, regions); err != nil && (!errors.As(err, &r.Err) || conn.IsClosed()) {
			return results, fmt.Errorf("explain %s: %w", s.SQL, err)
		}
		if r.Err != nil && r.Err.Code == "42501" && !s.Node {
			r.Err = nil
			r.Skipped = true
		}
		results = append(results, r)
	}
	return results, nil
}

func explain(ctx context.Context, conn *pgx.Conn, sql string, regions []string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, explainTimeout)
	defer cancel()
	prepared, err := conn.PgConn().Prepare(ctx, "", sql, nil)
	if err != nil {
		return "", err
	}
	args := make([][]byte, len(prepared.ParamOIDs))
	for i, oid := range prepared.ParamOIDs {
		args[i] = []byte(sample(conn.TypeMap(), oid, i+1))
		if strings.Contains(sql, fmt.Sprintf("$%d::text::crdb_internal_region", i+1)) {
			args[i] = []byte(regions[i%len(regions)])
		}
	}
	result := conn.PgConn().ExecParams(ctx, "EXPLAIN "+sql, args, prepared.ParamOIDs, nil, nil).Read()
	var plan strings.Builder
	for _, row := range result.Rows {
		fmt.Fprintf(&plan, "%s\n", row[0])
	}
	return plan.String(), result.Err
}

// sample returns a value for parameter n, as text. Given NULL, an empty array or an empty range, a planner would drop the
// joins whose hints are to be checked. To avoid empty ranges the values grow with n, because the parameter for a range's
// end usually follows the one for its start.
func sample(types *pgtype.Map, oid uint32, n int) string {
	if t, ok := types.TypeForOID(oid); ok {
		if array, ok := t.Codec.(*pgtype.ArrayCodec); ok {
			return fmt.Sprintf("{%q,%q}", sample(types, array.ElementType.OID, n), sample(types, array.ElementType.OID, n+1))
		}
	}
	switch oid {
	case pgtype.BoolOID:
		return "true"
	case pgtype.DateOID, pgtype.TimestampOID, pgtype.TimestamptzOID:
		return time.Date(2026, time.January, n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
	case pgtype.UUIDOID:
		return fmt.Sprintf("00000000-0000-7000-8000-%012d", n)
	default:
		return strconv.Itoa(10 + n) // a number, a text, JSON or an interval
	}
}
