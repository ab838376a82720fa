package adminapi

import (
	"context"
	"fmt"
	"net/http"
	"regexp"
	"time"

	"github.com/punchclock/punchclock/region"
)

// Drill is the result of a drill, and the body of POST /drills. The console shows the latest one of each scenario.
type Drill struct {
	Scenario     string    `json:"scenario"`
	Region       string    `json:"region"` // the region that the drill disrupted
	At           time.Time `json:"at"`     // the node sets it
	Passed       bool      `json:"passed"`
	Acknowledged int       `json:"acknowledged"` // punches
	Lost         int       `json:"lost"`
}

// scenarioName keeps control characters away from the terminal of `punchclock top`.
var scenarioName = regexp.MustCompile(`^[a-z0-9-]{1,40}$`)

func (d *Drill) validate() error {
	switch {
	case !scenarioName.MatchString(d.Scenario):
		return fmt.Errorf("scenario: must be 1 to 40 small letters, digits and hyphens, is %q", d.Scenario)
	case d.Acknowledged < 0 || d.Lost < 0:
		return fmt.Errorf("acknowledged and lost: must not be negative, are %d and %d", d.Acknowledged, d.Lost)
	}
	_, err := region.ParseName(d.Region)
	return err
}

func (d Deps) reportDrill(w http.ResponseWriter, r *http.Request) {
	var drill Drill
	if !decode(w, r, &drill) {
		return
	}
	if err := drill.validate(); err != nil {
		answer(w, http.StatusBadRequest, Answer{Error: err.Error()})
		return
	}
	drill.At = d.Clock().UTC().Truncate(time.Second)
	ctx, cancel := context.WithTimeout(r.Context(), operatorTimeout)
	defer cancel()
	if err := d.StoreDrill(ctx, drill); err != nil {
		answer(w, http.StatusServiceUnavailable, Answer{Error: err.Error()})
		return
	}
	answer(w, http.StatusOK, Answer{})
}

// ReportDrill replaces the stored result of a scenario.
func (c Client) ReportDrill(ctx context.Context, d Drill) error {
	return c.do(ctx, http.MethodPost, "/drills", d, new(Answer))
}
