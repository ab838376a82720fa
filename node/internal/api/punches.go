package api

import (
	"context"
	"net/http"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/upgrade"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/tracing"
)

// record answers POST /v1/punches.
func (a *API) record(c *call) (reply, error) {
	request, receipt, err := a.recordBody(c)
	a.heard(c, request, err)
	if err != nil {
		a.metrics.punch(outcomeOf(c.ctx, punch.CodeOf(err)))
		return reply{}, err
	}
	a.metrics.punch(outcomeOfReceipt(&receipt))
	describe(c.ctx, &receipt)
	// Only the history says whose work account a sender is, which the checklist of a pay run needs for her badges.
	if c.by().BackDates(&receipt) && c.caller.Subject != c.caller.Person() {
		a.logImport(c, []item{{receipt: receipt}})
	}
	c.buf.Reset()
	c.buf.Write(appendReceipt(c.buf.AvailableBuffer(), &receipt))
	return reply{status: statusOf(&receipt), location: locationOf(&receipt), home: receipt.HomeRegion}, nil
}

func (a *API) recordBody(c *call) (request punch.Request, receipt punch.Receipt, err error) {
	if err := a.memory.hold(heldByPunch, maxHeld); err != nil {
		return request, receipt, err
	}
	defer a.memory.release(heldByPunch)
	if err := c.readBody(); err != nil {
		return request, receipt, err
	}
	if err := c.ctx.Err(); err != nil { // the caller has left while the request waited
		return request, receipt, err
	}
	if err := a.checkClock(); err != nil {
		return request, receipt, err
	}
	if request, err = decodePunch(c.buf.Bytes(), c.caller.Company); err != nil {
		return request, receipt, err
	}
	a.inFlight.Add(1)
	defer a.inFlight.Add(-1)
	receipt, err = a.recordOne(c, request, c.at)
	return request, receipt, err
}

// elsewhere is a special value of RetryAfter that is sent as Retry-After: 0. It means that only this node is at fault, so
// a device should try another node without waiting.
const elsewhere = -time.Second

// checkClock returns an error while the node's clock is wrong, so that punches are refused. Otherwise the node would tell
// devices with correct clocks that they are ahead, and it would store a false receive time, which is evidence for payroll
// and never changes. Any other node can record the same punch with a true receive time. Reads are still served, because
// they store no time.
func (a *API) checkClock() error {
	if !a.deps.ClockWrong() {
		return nil
	}
	return punch.Retryable(punch.Unavailable, elsewhere,
		"this node's clock is wrong; send the punch to another node with the same id", nil)
}

// recordOne stamps a valid request and records it.
func (a *API) recordOne(c *call, request punch.Request, at time.Time) (punch.Receipt, error) {
	if err := a.authorizePunch(c, request); err != nil {
		return punch.Receipt{}, err
	}
	p := punch.Stamped(request, at, string(a.cfg.Region), tracing.TraceID(c.ctx))
	p.Sender = c.by().Sender(request.Employee)
	if at.Sub(p.PunchedAt()) > attendance.SentLateAfter {
		p.Sender = c.by().LateSender(request.Employee)
		if teams := c.by().LateTeams(request.Employee); teams != "" && a.store.Deployed().Allows(upgrade.SenderTeams) {
			p.SenderTeams = teams
		}
	}
	return a.deps.Recorder.Record(c.ctx, p)
}

func statusOf(r *punch.Receipt) int {
	if r.Replayed {
		return http.StatusOK
	}
	return http.StatusCreated
}

func outcomeOfReceipt(r *punch.Receipt) string {
	if r.Replayed {
		return outcomeReplayed
	}
	return outcomeRecorded
}

// locationOf returns the path of a punch. It escapes nothing, because an employee id has no character that needs escaping
// in a path.
func locationOf(r *punch.Receipt) string {
	return "/v1/employees/" + r.Employee + "/punches/" + r.ID.String()
}

// describe adds the attributes to the request's span that people use to search for its trace.
func describe(ctx context.Context, r *punch.Receipt) {
	if !tracing.Sampled(ctx) {
		return
	}
	trace.SpanFromContext(ctx).SetAttributes(
		tracing.HomeRegion.String(r.HomeRegion), tracing.EntryRegion.String(r.EntryRegion),
		tracing.Replayed.Bool(r.Replayed))
}
