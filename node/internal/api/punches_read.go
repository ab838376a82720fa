package api

import (
	"net/http"

	"github.com/punchclock/punchclock/node/punch"
)

// list answers GET /v1/employees/{employee}/punches.
func (a *API) list(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	q, err := parseQuery(c.r.URL.RawQuery, c.at)
	if err != nil {
		return reply{}, err
	}
	q.Company = c.caller.Company
	q.Employee = employee
	receipts, err := a.deps.Reader.List(c.ctx, q)
	if err != nil {
		return reply{}, readError(err)
	}
	c.buf.Write(appendPage(c.buf.AvailableBuffer(), q, receipts))
	answer := reply{status: http.StatusOK}
	if len(receipts) > 0 {
		answer.home = receipts[0].HomeRegion
	}
	return answer, nil
}

// appendPage writes the page with the bounds of its range. A caller that gave no bounds can then ask for the next page of
// the same range.
func appendPage(b []byte, q punch.Query, receipts []punch.Receipt) []byte {
	b = appendTime(append(b, `{"from":`...), q.From)
	b = appendTime(append(b, `,"to":`...), q.To)
	b = append(b, `,"punches":[`...)
	for i := range receipts[:min(len(receipts), pageSize)] {
		if i > 0 {
			b = append(b, ',')
		}
		b = appendReceipt(b, &receipts[i])
	}
	b = append(b, ']')
	if len(receipts) > pageSize {
		last := &receipts[pageSize-1]
		b = appendText(append(b, `,"next":`...), encodeCursor(punch.Cursor{PunchedAt: last.PunchedAt, ID: last.ID}))
	}
	return append(b, '}')
}

// find answers GET /v1/employees/{employee}/punches/{id}.
func (a *API) find(c *call) (reply, error) {
	employee, err := a.authorizeRead(c)
	if err != nil {
		return reply{}, err
	}
	id, err := punch.ParseID(c.r.PathValue("id"))
	if err != nil {
		return reply{}, punch.InvalidField("id", "%s", punch.ErrNotUUIDv7)
	}
	receipt, err := a.deps.Reader.Find(c.ctx, punch.Key{Company: c.caller.Company, Employee: employee, ID: id})
	if err != nil {
		return reply{}, readError(err)
	}
	c.buf.Write(appendReceipt(c.buf.AvailableBuffer(), &receipt))
	return reply{status: http.StatusOK, home: receipt.HomeRegion}, nil
}
