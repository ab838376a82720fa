package api

import (
	"net/http"

	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/people/roster"
	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/punch"
)

type wireImportAnswers struct {
	Answers []table.Answer `json:"answers"`
}

func (a *API) listImportAnswers(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	answers, err := a.store.ImportAnswers(c.ctx, c.caller.Company)
	if err != nil {
		return reply{}, err
	}
	return c.answerEditable(wireImportAnswers{answers}, 0, etag.Version(answers))
}

func (a *API) changeImportAnswers(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	var body wireImportAnswers
	if err := decodeObject(c.buf.Bytes(), &body); err != nil {
		return reply{}, err
	}
	if body.Answers == nil {
		return reply{}, punch.InvalidField("answers", "is required")
	}
	return a.answerApplied(c, roster.Change{}, change.ImportAnswers{Answers: body.Answers, Replace: c.r.Method == http.MethodPut})
}
