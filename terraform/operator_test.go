package terraform_test

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/punchclock/punchclock/node/lab/executable"
	"github.com/punchclock/punchclock/node/lab/longtest"
)

// mustAnswer returns a workspace without terraform: only aws, which gives recorded answers.
func mustAnswer(t *testing.T) workspace {
	t.Helper()
	longtest.SkipUnlessKept(t)
	if _, err := exec.LookPath("jq"); err != nil {
		t.Skip("jq is not installed")
	}
	watchSources(t)
	w := workspace{answers: t.TempDir()}
	w.env = slices.Concat(os.Environ(), commands(t, w.answers))
	return w
}

// calls returns what aws was asked, without the options that each call has.
func (w workspace) calls(t *testing.T) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(w.answers, "calls"))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// TestNodesAreReplaced runs what an apply runs after a change of the nodes' template.
func TestNodesAreReplaced(t *testing.T) {
	const group = `{"AutoScalingGroups": [{"MinSize": 3, "LaunchTemplate": {"Version": "7"}}]}`
	refresh := func(status string) string {
		return `{"InstanceRefreshes": [{"InstanceRefreshId": "r-1", "Status": "` + status + `", "StatusReason": "no node started", "PercentageComplete": 33,
			"DesiredConfiguration": {"LaunchTemplate": {"LaunchTemplateId": "lt-1", "Version": "8"}}}]}`
	}
	for name, c := range map[string]struct {
		refreshes []string
		settings  []string
		fails     string
		calls     []string // must be among the calls, in this order
		never     string
	}{
		"a release that starts": {
			refreshes: []string{`{"InstanceRefreshes": []}`, refresh("Pending"), refresh("InProgress"), refresh("Successful")},
			calls:     []string{"start-instance-refresh", `"Version": "8"`, `"AutoRollback": true`}, never: "update-auto-scaling-group",
		},
		"a release that does not start": {
			refreshes: []string{`{"InstanceRefreshes": []}`, refresh("InProgress"), refresh("RollbackInProgress"), refresh("RollbackSuccessful")},
			fails:     "keeps its old template, because the new nodes did not start: no node started",
		},
		"an apply after one that was interrupted": {
			refreshes: []string{refresh("InProgress"), refresh("Successful")}, never: "start-instance-refresh",
		},
		"nothing new":                      {settings: []string{"VERSION=7"}, never: "instance-refresh"},
		"more nodes at once":               {settings: []string{"VERSION=7", "LEAST=6"}, calls: []string{"update-auto-scaling-group", "--min-size 6"}},
		"fewer nodes in the midst of peak": {settings: []string{"VERSION=7", "LEAST=2"}, never: "update-auto-scaling-group"},
		"fewer nodes without peaks":        {settings: []string{"VERSION=7", "LEAST=2", "PEAKS=0"}, calls: []string{"--min-size 2"}},
	} {
		t.Run(name, func(t *testing.T) {
			w := mustAnswer(t)
			w.answer(t, "describe-auto-scaling-groups", group)
			w.answer(t, "describe-instance-refreshes", c.refreshes...)
			w.answer(t, "start-instance-refresh", `{"InstanceRefreshId": "r-1"}`)
			cmd := exec.Command("modules/nodes/files/roll-out")
			cmd.Env = slices.Concat(w.env, []string{"REGION=eu-west-1", "GROUP=nodes", "TEMPLATE=lt-1", "VERSION=8", "LEAST=3", "PEAKS=2", "POLL=0", "WORKSPACE=w"}, c.settings)
			out, err := cmd.CombinedOutput()
			if (err != nil) != (c.fails != "") || !strings.Contains(string(out), c.fails) {
				t.Errorf("%v, want %q in\n%s", err, c.fails, out)
			}
			calls := w.calls(t)
			if c.never != "" && strings.Contains(calls, c.never) {
				t.Errorf("it must not call %s:\n%s", c.never, calls)
			}
			rest := calls
			for _, want := range c.calls {
				var found bool
				if _, rest, found = strings.Cut(rest, want); !found {
					t.Errorf("want %q in its turn among\n%s", want, calls)
				}
			}
		})
	}
}

// TestAReadyReleaseThatFailsIsRolledBack answers with the punches before a refresh, and with those at its checkpoint.
func TestAReadyReleaseThatFailsIsRolledBack(t *testing.T) {
	punches := func(recorded, failed int) string {
		return fmt.Sprintf(`{"data": {"result": [{"metric": {"outcome": "recorded"}, "value": [0, "%d"]},
			{"metric": {"outcome": "unavailable"}, "value": [0, "%d"]}]}}`, recorded, failed)
	}
	for name, c := range map[string]struct {
		before, after, pause string
		back                 bool
	}{
		"a third fails":         {punches(300, 0), punches(200, 100), "600", true},
		"the old release fails": {punches(0, 300), punches(100, 200), "600", false},
		"a quiet night":         {punches(0, 0), punches(2, 1), "600", false},
		"no metrics":            {"refused", "refused", "600", false},
		"in a hurry":            {punches(300, 0), punches(200, 100), "0", false},
	} {
		w := mustAnswer(t)
		w.answer(t, "describe-auto-scaling-groups", `{"AutoScalingGroups": [{"MinSize": 3}]}`)
		w.answer(t, "start-instance-refresh", `{"InstanceRefreshId": "r-1"}`)
		w.answer(t, "describe-instance-refreshes", `{"InstanceRefreshes": []}`,
			`{"InstanceRefreshes": [{"Status": "InProgress"}]}`, `{"InstanceRefreshes": [{"Status": "Successful"}]}`)
		w.answer(t, "list-workspaces", `{"workspaces": [{"workspaceId": "ws-1"}]}`)
		w.answer(t, "export-credentials", `{"AccessKeyId": "a", "SecretAccessKey": "s", "SessionToken": "t"}`)
		w.answer(t, "query", c.before, c.after)
		cmd := exec.Command("bash", "-c", "curl() { cat >/dev/null; aws amp query; }; . modules/nodes/files/roll-out")
		cmd.Env = slices.Concat(w.env,
			strings.Fields("REGION=r GROUP=g TEMPLATE=t VERSION=8 LEAST=3 PEAKS=2 POLL=0 WORKSPACE=w"),
			[]string{"ROLL_OUT_PAUSE=" + c.pause})
		out, err := cmd.CombinedOutput()
		calls := w.calls(t)
		paused := strings.Contains(calls, `[30, 100], "CheckpointDelay": `+c.pause+"}")
		if err != nil || !paused || strings.Contains(calls, "rollback-instance-refresh") != c.back {
			t.Errorf("%s: %v, want a checkpoint, and a rollback: %t\n%s\n%s", name, err, c.back, out, calls)
		}
	}
}

// TestANodeCountsWhenItHasStarted runs what a new machine runs last. The group goes on when it is told.
func TestANodeCountsWhenItHasStarted(t *testing.T) {
	script := fill(t, "modules/nodes/files/node-started", map[string]string{"region": "eu-west-1", "group": "nodes", "url": "https://eu-west-1.clock.example.com"})
	for name, c := range map[string]struct {
		own, others string // what /readyz answers; "ready" is the status 200
		counts      bool
	}{
		"ready":                                {"ready", "ready", true},
		"starting":                             {`{"reasons": ["starting"]}`, "", false},
		"the database is away":                 {`{"reasons":["starting: database"]}`, "database", true},
		"only this node finds no database":     {`{"reasons":["starting: database"]}`, "ready", false},
		"it waits for the issuer's keys":       {`{"reasons":["starting: --token-jwks"]}`, "", false},
		"the region is evacuated":              {`{"reasons": ["evacuated"]}`, "evacuated", true},
		"a bad release: only others are ready": {`{"reasons": ["database"]}`, "ready", false},
	} {
		t.Run(name, func(t *testing.T) {
			w := mustAnswer(t)
			bin := t.TempDir()
			// -f makes curl fail for any other status than 200. After 30 rounds the hook's time is over.
			curl := `#!/bin/sh
case "$*" in
*127.0.0.1*) answer='` + c.own + `' ;;
*clock.example.com*) answer='` + c.others + `' ;;
*) echo i-1; exit ;;
esac
case "$* $answer" in -sf*" ready") ;; -sf*) exit 22 ;; esac
printf %s "$answer"
`
			for name, content := range map[string]string{
				"curl": curl, "sleep": "#!/bin/sh\necho >>" + w.answers + "/rounds\n[ $(wc -l <" + w.answers + "/rounds) -lt 30 ]\n", "node-started": script,
			} {
				if err := executable.Write(filepath.Join(bin, name), []byte(content)); err != nil {
					t.Fatal(err)
				}
			}
			cmd := exec.Command(filepath.Join(bin, "node-started"))
			path, _ := strings.CutPrefix(w.env[len(w.env)-1], "PATH=")
			cmd.Env = append(w.env, "PATH="+bin+":"+path)
			out, err := cmd.CombinedOutput()
			_, told := os.Stat(filepath.Join(w.answers, "calls"))
			if (err == nil) != c.counts || (told == nil) != c.counts {
				t.Errorf("want that it counts: %t, got %v, told the group: %t\n%s", c.counts, err, told == nil, out)
			}
		})
	}
}

// TestPreflight answers as a new account does, and as one that is ready.
func TestPreflight(t *testing.T) {
	const sum = "1111111111111111111111111111111111111111111111111111111111111111"
	raw, err := hex.DecodeString(sum)
	if err != nil {
		t.Fatal(err)
	}
	deployment := fmt.Sprintf(`{"name": "punchclock", "account": "123456789012", "domain": "clock.invalid",
		"regions": [{"name": "eu-west-1", "zones": ["eu-west-1a", "eu-west-1b", "eu-west-1c"], "image": "ami-1"}],
		"release": {"punchclock": {"version": "v1", "sha256": %q}, "cockroach": {"version": "v2", "sha256": %[1]q}, "collector": {"version": "v3", "sha256": %[1]q},
			"grafana": {"version": "v4", "sha256": %[1]q}}}`, sum)
	offers := func(zones ...string) string {
		var list []string
		for _, zone := range zones {
			for _, machine := range []string{"m7g.xlarge", "c7g.large", "m7g.medium"} {
				list = append(list, fmt.Sprintf(`{"InstanceType": %q, "LocationType": "availability-zone", "Location": %q}`, machine, zone))
			}
		}
		return `{"InstanceTypeOfferings": [` + strings.Join(list, ", ") + `]}`
	}
	preflight := func(w workspace) (string, error) {
		w.answer(t, "get-parameter", `{"Parameter": {"Value": "ami-2"}}`)
		mustWrite(t, w.answers, "deployment.json", deployment)
		cmd := exec.Command("../scripts/aws-preflight")
		cmd.Env = append(slices.Clone(w.env), "DEPLOYMENT="+filepath.Join(w.answers, "deployment.json"))
		out, err := cmd.CombinedOutput()
		return string(out), err
	}

	empty := mustAnswer(t)
	empty.answer(t, "get-caller-identity", `{"Account": "999999999999"}`)
	empty.answer(t, "describe-instance-type-offerings", offers("eu-west-1a", "eu-west-1b", "eu-west-1d"))
	empty.answer(t, "get-service-quota", `{"Quota": {"Value": 5.0}}`, `{"Quota": {"Value": 32.0}}`, `{"Quota": {"Value": 50.0}}`)
	empty.answer(t, "describe-secret", `{"Name": "punchclock/gossip"}`)
	empty.answer(t, "head-object", `{"ContentLength": 5}`)
	out, err := preflight(empty)
	for _, want := range []string{
		"TODO  account: these credentials are for 999999999999",
		"TODO  clock.invalid: there is no zone yet",
		"zone eu-west-1c has not all machine types. Before the first apply of the region write three of: eu-west-1a eu-west-1b eu-west-1d",
		`there is no image ami-1 for arm64. Write "image": "ami-2"`,
		"ok    eu-west-1: Elastic IPs (3 for the balancer, 2 for NAT): 5 of 5",
		"vCPUs of running machines: needs 45, the quota is 32. Run: aws service-quotas request-service-quota-increase --region eu-west-1",
		"the secret punchclock/gossip is empty: run scripts/aws-secrets",
		"the artifact cockroach/v2/cockroach-linux-arm64 has another checksum",
		"10 to do",
	} {
		if err == nil || !strings.Contains(out, want) {
			t.Errorf("%v, want %q in\n%s", err, want, out)
		}
	}

	ready := mustAnswer(t)
	ready.answer(t, "get-caller-identity", `{"Account": "123456789012"}`)
	ready.answer(t, "describe-instance-type-offerings", offers("eu-west-1a", "eu-west-1b", "eu-west-1c"))
	ready.answer(t, "describe-images", `{"Images": [{"Architecture": "arm64", "CreationDate": "`+time.Now().UTC().Format(time.RFC3339)+`"}]}`)
	ready.answer(t, "get-service-quota", `{"Quota": {"Value": 64.0}}`)
	ready.answer(t, "describe-secret", `{"Name": "punchclock/gossip", "VersionIdsToStages": {"v": ["AWSCURRENT"]}}`)
	ready.answer(t, "head-object", `{"ChecksumSHA256": "`+base64.StdEncoding.EncodeToString(raw)+`"}`)
	ready.answer(t, "list-hosted-zones-by-name", `{"HostedZones": [{"Id": "/hostedzone/Z1", "Name": "clock.invalid."}]}`)
	ready.answer(t, "get-hosted-zone", `{"DelegationSet": {"NameServers": ["ns-1.example.com", "ns-2.example.com"]}}`)
	out, err = preflight(ready)
	// No name server knows this domain.
	if err == nil || strings.Count(out, "TODO") != 1 || !strings.Contains(out, "must delegate to ns-1.example.com ns-2.example.com") {
		t.Errorf("%v, want one thing to do in\n%s", err, out)
	}
}

func TestPreflightInAnAccountInUse(t *testing.T) {
	w := mustAnswer(t)
	w.answer(t, "get-caller-identity", `{"Account": "123456789012"}`)
	w.answer(t, "get-region-opt-status", `{"RegionOptStatus": "ENABLED_BY_DEFAULT"}`, `{"RegionOptStatus": "DISABLED"}`)
	w.answer(t, "get-service-quota", `{"Quota": {"Value": 5.0}}`)
	w.answer(t, "describe-vpcs",
		`{"Vpcs": [{}, {}, {}, {}, {"Tags": [{"Key": "punchclock:deployment", "Value": "punchclock"}]}]}`)
	w.answer(t, "list-subscriptions", `{"Subscriptions": [
		{"SubscriptionArn": "PendingConfirmation", "TopicArn": "arn:punchclock-us-east-1-page", "Endpoint": "anna"},
		{"SubscriptionArn": "arn:1", "TopicArn": "arn:punchclock-us-east-1-page", "Endpoint": "ben"}]}`)
	cmd := exec.Command("../scripts/aws-preflight")
	cmd.Env = slices.Concat(w.env, []string{"NAT_GATEWAYS=3"})
	out, err := cmd.CombinedOutput()
	for _, want := range []string{"eu-west-1 is DISABLED", "3 for NAT): needs 6", "VPCs: needs 6", "reaches anna:"} {
		if err == nil || !strings.Contains(string(out), want) {
			t.Errorf("%v, want %q in\n%s", err, want, out)
		}
	}
}
