package visitor

import (
	"context"
	"errors"
	"regexp"
	"strings"
	"time"

	"github.com/punchclock/punchclock/node/internal/access/enrol"
	"github.com/punchclock/punchclock/node/punch"
)

var oneTimeCode = regexp.MustCompile(`\b[0-9A-Z]{4}-[0-9A-Z]{4}-[0-9A-Z]{4}\b`)

// Found creates a company with the callers, the values and the punches that routes.Life expects. Err reports a failure.
func Found(ctx context.Context, cfg Config) *Visitor {
	company := cfg.Company
	v := &Visitor{cfg: cfg, today: time.Now().UTC()}
	v.values = map[string]string{
		"company": company, "punch": punch.NewID().String(), "id": punch.NewID().String(), "other": punch.NewID().String(),
		"owner": enrol.NewToken(), "token": enrol.NewToken(), "phone": enrol.NewToken(), "calendar": strings.Repeat("c", 64),
		"old": punch.IDAt(v.today.Truncate(24*time.Hour).AddDate(0, 0, -15).Add(8 * time.Hour)).String(),
	}
	v.command(ctx, "company", "create", company, "--name="+company, "--home-region="+cfg.Home, "--time-zone=UTC")
	v.values["code"] = oneTimeCode.FindString(v.command(ctx, "enrol", "owner", company, "mia", "--owner-name=Mia"))
	v.do(ctx, "", "POST /v1/session", `{"code":"{code}","token":"{owner}"}`)
	v.sign(ctx, "lead", "--role=manager", "--subject=lea", "--team=Floor")
	v.sign(ctx, "anna", "--role=employee", "--subject=anna")
	v.sign(ctx, "door", "--role=kiosk", "--subject=door")
	v.sign(ctx, "operator", "--role=operator", "--subject=visitor")

	v.do(ctx, "anna", "POST /v1/punches", `{"id":"{punch}","employee":"anna","kind":"in"}`)
	v.do(ctx, "owner", "POST /v1/punches", `{"id":"{old}","employee":"anna","kind":"in"}`)
	v.do(ctx, "door", "POST /v1/sources/door/contact", `{"waiting":0}`)
	return v
}

// sign gives a caller a development token.
func (v *Visitor) sign(ctx context.Context, caller string, claims ...string) {
	args := []string{"token", "--key-file=" + v.cfg.Environment.Path("development-key.json"), "--company=" + v.cfg.Company}
	token, err := v.cfg.Environment.Run(ctx, append(args, claims...)...)
	if err != nil {
		v.failures = append(v.failures, err)
	}
	v.values[caller] = token
}

// SetUp does what a new owner does on the first page, with each preset in turn. Her totals need the rules that this has stored.
func (v *Visitor) SetUp(ctx context.Context) {
	var offered struct{ Presets []struct{ Preset string } }
	v.read(ctx, "owner", "GET /v1/presets", "", &offered)
	if len(offered.Presets) == 0 {
		v.failures = append(v.failures, errors.New("no preset is offered"))
	}
	for _, p := range offered.Presets {
		v.do(ctx, "owner", "PUT /v1/company", asJSON(map[string]any{"preset": p.Preset, "setup_done": true}))
		v.do(ctx, "owner", "GET /v1/totals?from={-1}&to={0}", "")
	}
}
