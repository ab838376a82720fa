package drill

import (
	"fmt"
	"slices"
	"time"

	"github.com/punchclock/punchclock/node/lab/workload"
)

// The rules about alerts.
const (
	alertsFire    workload.Rule = "an alert fires for a fault that outlasts its wait"
	alertsAreTrue workload.Rule = "no alert fires without a fault that explains it"
)

// The alerts that a fault may raise, by how far it reaches. No fault explains an alert that is in none of these lists.
var (
	ofFolds  = []string{"FoldLags", "FoldFails", "NodeCannotFold", "SweepRepaired", "SealingFails"}
	ofDelays = slices.Concat(ofFolds, []string{"PunchBudgetBurnsFast", "PunchBudgetBurnsSlowly", "QueueWaits", "FeedLags", "PoolExhausted"})
	ofNodes  = slices.Concat(ofDelays, []string{
		"NodeNotReady", "RegionUnreachable", "HomeWithoutReadyNodes", "NoNodeReports", "GossipUnhealthy", "RestartsOften",
	})
	ofDatabase = slices.Concat(ofNodes, []string{"DatabaseDoesNotAnswer", "HomeCircuitOpen", "NoPrimary", "NoSynchronousStandby", "PunchesShed"})
)

// watchdog always fires, which shows that the rules were evaluated.
const watchdog = "Watchdog"

// firing says how long after the start of the workload an alert first fired.
type firing struct {
	Alert string        `json:"alert"`
	After time.Duration `json:"after_ns"`
}

// judgeAlerts expects the alert of the schedule's first fault, and accepts each other alert only after a fault that may raise it.
func judgeAlerts(schedule []*fault, began time.Time, fired []firing) (found []workload.Violation) {
	report := func(rule workload.Rule, format string, args ...any) {
		found = append(found, workload.Violation{Rule: rule, Company: "all companies", Detail: fmt.Sprintf(format, args...)})
	}
	lead := schedule[0]
	due := lead.injected.Sub(began) + lead.kind.alertWithin
	if lead.kind.alert != "" && !slices.ContainsFunc(fired, func(f firing) bool { return f.Alert == lead.kind.alert && f.After <= due }) {
		report(alertsFire, "%s did not fire within %s of %s", lead.kind.alert, lead.kind.alertWithin, lead)
	}
	for _, alert := range fired {
		explains := func(f *fault) bool {
			return f.from <= alert.After && (f.kind.alert == alert.Alert || slices.Contains(f.kind.symptoms, alert.Alert))
		}
		if !slices.ContainsFunc(schedule, explains) {
			report(alertsAreTrue, "%s fired after %s", alert.Alert, alert.After)
		}
	}
	return found
}
