package dbconn

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
)

// pgx prepares a new statement in a separate round trip, to learn the types of its parameters. That doubles the round
// trips on a node that seldom serves a request. A pipeline prepares and executes a statement in a single round trip. The
// first execution sends its arguments as text, which the server converts, and later executions use the parameter types
// that the server has reported. Results are always binary.

const (
	statementsData = "punchclock statements" // key of a connection's *statements
	// maxStatements bounds the named statements of a connection, as pgx's own cache does. Further statements are parsed
	// each time they run.
	maxStatements = 512
)

// statements holds the statements that pipelines have prepared on one connection.
type statements struct {
	bySQL  map[string]*statement
	tracer pgx.BatchTracer // may be nil
}

type statement struct {
	name        string
	description *pgconn.StatementDescription // nil until it is known to be prepared
}

func statementsOf(conn *pgx.Conn) *statements {
	data := conn.PgConn().CustomData()
	all, ok := data[statementsData].(*statements)
	if !ok {
		all = &statements{bySQL: make(map[string]*statement)}
		all.tracer, _ = conn.Config().Tracer.(pgx.BatchTracer)
		data[statementsData] = all
	}
	return all
}

func (all *statements) get(sql string) *statement {
	s := all.bySQL[sql]
	if s == nil {
		s = new(statement)
		if len(all.bySQL) < maxStatements {
			s.name = "pipelined_" + strconv.Itoa(len(all.bySQL))
			all.bySQL[sql] = s
		}
	}
	return s
}

// execution is a statement with encoded arguments.
type execution struct {
	*statement
	sql  string
	args pgx.ExtendedQueryBuilder
}

// pipeline is one round trip to PostgreSQL.
type pipeline struct {
	ctx    context.Context //nolint:containedctx // of the round trip, for its span
	conn   *pgx.Conn
	tracer pgx.BatchTracer
	wire   *pgconn.Pipeline
	sent   []execution
	read   int
	rows   pgx.Rows // the latest
	err    error
}

var allBinary = []int16{pgx.BinaryFormatCode}

var errBadArgument = errors.New("an argument does not fit its SQL parameter")

func sendPipeline(ctx context.Context, conn *pgx.Conn, queries []*pgx.QueuedQuery) (replies, error) {
	all := statementsOf(conn)
	// The span starts first, because encoding may have to prepare a statement, which can block or fail.
	if all.tracer != nil {
		ctx = all.tracer.TraceBatchStart(ctx, conn, pgx.TraceBatchStartData{Batch: &pgx.Batch{QueuedQueries: queries}})
	}

	sent := make([]execution, len(queries))
	// All arguments are encoded before anything is sent, so that a bad argument cannot leave a pipeline half sent.
	for i, q := range queries {
		sent[i].statement = all.get(q.SQL)
		sent[i].sql = q.SQL
		if err := sent[i].encode(ctx, conn, q.Arguments); err != nil {
			if all.tracer != nil {
				noteFailedStatement(ctx, q.SQL, err)
				all.tracer.TraceBatchEnd(ctx, conn, pgx.TraceBatchEndData{Err: err})
			}
			return nil, err
		}
	}

	wire := conn.PgConn().StartPipeline(ctx)
	parsed := make(map[*statement]bool)
	for i := range sent {
		e := &sent[i]
		if e.description == nil && !parsed[e.statement] {
			parsed[e.statement] = true
			wire.SendDeallocate(e.name) // it may exist after a failure; closing an unknown statement is no error
			wire.SendPrepare(e.name, e.sql, nil)
		}
		wire.SendQueryPrepared(e.name, e.args.ParamValues, e.args.ParamFormats, allBinary)
	}
	return &pipeline{ctx: ctx, conn: conn, tracer: all.tracer, wire: wire, sent: sent, err: wire.Sync()}, nil
}

func (e *execution) encode(ctx context.Context, conn *pgx.Conn, args []any) (err error) {
	description := e.description
	if description == nil {
		if e.args.ParamValues, err = asText(conn.TypeMap(), args); err == nil {
			return nil
		}
		if description, err = conn.PgConn().Prepare(ctx, "", e.sql, nil); err != nil {
			return err
		}
	}
	if err := e.build(conn.TypeMap(), description, args); err != nil {
		return fmt.Errorf("%w: %w", errBadArgument, err)
	}
	return nil
}

// asText encodes arguments as text. It supports only the Go types whose text does not depend on the type of the
// parameter. A time is written in UTC, so a time that stands for a date must be in UTC.
func asText(types *pgtype.Map, args []any) (texts [][]byte, err error) {
	texts = make([][]byte, len(args))
	for i, arg := range args {
		var oid uint32 // stays 0 for the Go types that pgx can map by itself
		switch arg.(type) {
		case nil, string, *string, []string, bool, int, int64, []int32, []int64, time.Time, *time.Time, []time.Time:
		case []*string:
			oid = pgtype.TextArrayOID
		case []*int64:
			oid = pgtype.Int8ArrayOID
		case []*time.Time:
			oid = pgtype.TimestamptzArrayOID
		case [16]byte, *[16]byte:
			oid = pgtype.UUIDOID
		case [][16]byte:
			oid = pgtype.UUIDArrayOID
		default:
			return nil, errors.ErrUnsupported
		}
		if texts[i], err = types.Encode(oid, pgx.TextFormatCode, arg, []byte{}); err != nil { // a nil buffer could mean NULL
			return nil, err
		}
	}
	return texts, nil
}

// Query returns the rows of the next statement.
func (p *pipeline) Query() (pgx.Rows, error) {
	for p.endRows(); p.err == nil; {
		var reply any
		if reply, p.err = p.wire.GetResults(); p.err != nil {
			if p.tracer != nil {
				noteFailedStatement(p.ctx, p.sent[p.read].sql, p.err)
			}
			break
		}
		switch reply := reply.(type) {
		case *pgconn.CloseComplete:
		case *pgconn.StatementDescription:
			p.sent[p.read].description = reply
		case *pgconn.ResultReader:
			p.rows = pgx.RowsFromResultReader(p.conn.TypeMap(), reply)
			return p.rows, nil
		default:
			p.err = fmt.Errorf("unexpected reply %T in a pipeline", reply)
		}
	}
	return nil, p.err
}

func (p *pipeline) endRows() {
	if p.rows == nil {
		return
	}
	var tag pgconn.CommandTag
	tag, p.err = commandTag(p.rows, nil)
	if p.tracer != nil {
		p.tracer.TraceBatchQuery(p.ctx, p.conn, pgx.TraceBatchQueryData{SQL: p.sent[p.read].sql, CommandTag: tag, Err: p.err})
	}
	p.rows = nil
	p.read++
}

// Close discards the remaining replies. After a failure the statements are prepared again, because a migration may have
// changed their types.
func (p *pipeline) Close() error {
	p.endRows()
	closeErr := p.wire.Close()
	p.err = cmp.Or(p.err, closeErr)
	if p.err != nil {
		for i := range p.sent {
			p.sent[i].description = nil
		}
	}
	if p.tracer != nil {
		p.tracer.TraceBatchEnd(p.ctx, p.conn, pgx.TraceBatchEndData{Err: p.err})
	}
	return p.err
}
