package terraform_test

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
)

// TestScheduledActionsAreReconciled runs what an apply runs after a change of the peaks.
func TestScheduledActionsAreReconciled(t *testing.T) {
	const (
		remove = "batch-delete-scheduled-action --scheduled-action-names "
		put    = "batch-put-scheduled-update-group-action --scheduled-update-group-actions "
	)
	action := func(name, day string) string {
		return `{"ScheduledActionName":"` + name + `","Recurrence":"0 7 * * ` + day + `","TimeZone":"Asia/Dubai","MinSize":6,"MaxSize":12}`
	}
	monday, friday := action("peak-a", "MON"), action("peak-a", "FRI")
	var many []string
	for i := range 51 {
		many = append(many, action(fmt.Sprint("peak-", i), "MON"))
	}
	for name, c := range map[string]struct {
		present, wanted, answer, fails string
		calls                          []string // all that change something, in order
	}{
		"a new group":          {wanted: monday, calls: []string{put + "[" + monday + "]"}},
		"no change":            {present: strings.Replace(monday, "{", `{"StartTime":"2027-01-04T03:00:00Z",`, 1), wanted: monday},
		"another day":          {present: monday, wanted: friday, calls: []string{remove + `["peak-a"]`, put + "[" + friday + "]"}},
		"no more peaks":        {present: monday, calls: []string{remove + `["peak-a"]`}},
		"an operator's action": {present: action("stocktaking", "SUN")},
		"more than one batch": {
			wanted: strings.Join(many, ","),
			calls:  []string{put + "[" + strings.Join(many[:50], ",") + "]", put + "[" + many[50] + "]"},
		},
		"a refused action": {
			wanted: monday, calls: []string{put}, fails: "peak-a: AlreadyExists: same time",
			answer: `{"FailedScheduledUpdateGroupActions": [{"ScheduledActionName": "peak-a", "ErrorCode": "AlreadyExists", "ErrorMessage": "same time"}]}`,
		},
		"a refused call": {wanted: monday, calls: []string{put}, answer: "refused: throttled", fails: "throttled"},
	} {
		t.Run(name, func(t *testing.T) {
			w := mustAnswer(t)
			w.answer(t, "describe-scheduled-actions", `{"ScheduledUpdateGroupActions": [`+c.present+`]}`)
			w.answer(t, "batch-put-scheduled-update-group-action", c.answer)
			cmd := exec.Command("modules/nodes/files/schedule-peaks")
			cmd.Env = append(w.env, "REGION=eu-west-1", "GROUP=nodes", "ACTIONS=["+c.wanted+"]")
			out, err := cmd.CombinedOutput()
			if (err != nil) != (c.fails != "") || !strings.Contains(string(out), c.fails) {
				t.Errorf("%v, want %q in\n%s", err, c.fails, out)
			}
			calls := strings.Split(strings.TrimSpace(w.calls(t)), "\n")[1:]
			if len(calls) != len(c.calls) {
				t.Fatalf("it called %q, want %q", calls, c.calls)
			}
			for i, want := range c.calls {
				if !strings.Contains(calls[i], want) {
					t.Errorf("call %d is %s, want %s", i+1, calls[i], want)
				}
			}
		})
	}
}
