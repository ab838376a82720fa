package httpapi

import (
	"net/http"

	"github.com/punchclock/punchclock/node/auth"
	"github.com/punchclock/punchclock/node/internal/api/etag"
	"github.com/punchclock/punchclock/node/internal/change"
	"github.com/punchclock/punchclock/node/internal/files/table"
	"github.com/punchclock/punchclock/node/punch"
	"github.com/punchclock/punchclock/node/roster"
)

func (a *API) importAnswerRoutes() []route {
	return []route{
		a.appRoute("GET /v1/import-answers", auth.ReportContact, ofRecord, a.listImportAnswers),
		a.appRoute("PUT /v1/import-answers", auth.WriteRoster, ofDocument, a.changeImportAnswers),
		a.appRoute("POST /v1/import-answers", auth.WriteRoster, ofDocument, a.changeImportAnswers),
	}
}

type wireImportAnswers struct {
	Answers []table.Answer `json:"answers"`
}

// listImportAnswers is open to everyone who can import a file of punches, so that a file means the same with any token.
func (a *API) listImportAnswers(c *call) (reply, error) {
	if err := c.parameters().err; err != nil {
		return reply{}, err
	}
	if c.reach < auth.Company {
		return reply{}, punch.Errorf(punch.Forbidden, "only those who may record punches for everyone can read the answers for imports")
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
