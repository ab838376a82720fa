package terraform_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The region of modules/region/tests/longest, as ARNs name it.
const regionAndAccount = "ap-southeast-1:123456789012"

// need is a right that a role must have.
type need struct {
	by        string // a program, or a command such as "aws s3 cp"
	actions   string // separated by spaces
	resources []string
}

// scripts is the text that a machine runs. Resources are read from it, so that a new secret or artifact is checked
// without a change here.
type scripts string

// find expands the template for each match.
func (s scripts) find(pattern, template string) (found []string) {
	re := regexp.MustCompile(pattern)
	for _, match := range re.FindAllStringSubmatchIndex(string(s), -1) {
		found = append(found, string(re.ExpandString(nil, template, string(s), match)))
	}
	return found
}

// machineNeeds are common to all machines: they download artifacts and read secrets, both under the deployment's key.
func machineNeeds(t *testing.T, s state, run scripts) []need {
	t.Helper()
	bucket := s.must(t, `aws_s3_bucket.main["artifacts ap-southeast-1"]`).get("arn")
	names := slices.Concat(run.find(`/fetch-secrets /\S+ \S+((?: [\w/-]+)+)`, "$1"), run.find(`--secret-id '(.+?)'`, "$1"))
	var secrets []string
	for name := range strings.FieldsSeq(strings.Join(names, " ")) {
		if !slices.ContainsFunc(s.ofType("aws_secretsmanager_secret"), func(r resource) bool {
			return r.get("name") == name && r.get("region") == "ap-southeast-1"
		}) {
			t.Errorf("a machine reads the secret %s, which modules/global does not make in its region", name)
		}
		secrets = append(secrets, "arn:aws:secretsmanager:"+regionAndAccount+":secret:"+name+"-Ab12Cd")
	}
	return []need{
		{"aws s3 cp", "s3:GetObject", run.find(`/fetch-artifact '(.+?)'`, bucket+"/$1")},
		{"aws secretsmanager get-secret-value", "secretsmanager:GetSecretValue", secrets},
		{"S3 and Secrets Manager", "kms:Decrypt", []string{s.must(t, `aws_kms_replica_key.other["ap-southeast-1"]`).get("arn")}},
	}
}

// logNeeds lacks CreateLogGroup, which the agent calls only when the group is missing.
func logNeeds(t *testing.T, s state, module string) need {
	t.Helper()
	group := s.must(t, module+".module.logs.aws_cloudwatch_log_group.main").get("arn")
	return need{"the CloudWatch agent", "logs:CreateLogStream logs:PutLogEvents", []string{group + ":log-stream:i-1/messages"}}
}

func nodeNeeds(t *testing.T, s state) (scripts, []need) {
	t.Helper()
	run := scripts(mustUnpack(t, s.must(t, "aws_launch_template.node").get("user_data")))
	group := "arn:aws:autoscaling:" + regionAndAccount + ":autoScalingGroup:1234:autoScalingGroupName/$1"
	return run, append(machineNeeds(t, s, run), logNeeds(t, s, "nodes"),
		need{"aws autoscaling complete-lifecycle-action", "autoscaling:CompleteLifecycleAction", run.find(`--auto-scaling-group-name '(.+?)'`, group)},
	)
}

func serverNeeds(t *testing.T, s state) (scripts, []need) {
	t.Helper()
	join, err := os.ReadFile("modules/cockroachdb/files/join") // the setup of every other region
	if err != nil {
		t.Fatal(err)
	}
	setup := mustParse(t, s.must(t, "aws_ssm_document.setup").get("content")).all("mainSteps.inputs.runCommand")
	run := scripts(strings.Join(append(setup, string(join), mustUnpack(t, s.must(t, `aws_instance.server["db1"]`).get("user_data_base64"))), "\n"))
	parameter := "arn:aws:ssm:" + regionAndAccount + ":parameter$1"
	const place = `--(?:place|from)='s3://([^/]+)/([^?]+)\?AUTH=implicit&AWS_REGION=([\w-]+)`
	_, key, _ := strings.Cut(s.must(t, "aws_kms_key.primary[0]").get("arn"), ":key/")
	return run, append(machineNeeds(t, s, run), logNeeds(t, s, "cockroachdb[0]"),
		need{"aws ssm put-parameter", "ssm:PutParameter", run.find(`put-parameter --name '(.+?)'`, parameter)},
		need{"aws ssm get-parameter", "ssm:GetParameter", run.find(`get-parameter --name '(.+?)'`, parameter)},
		need{"BACKUP and RESTORE", "s3:ListBucket", run.find(place, "arn:aws:s3:::$1")},
		need{"BACKUP and RESTORE", "s3:GetObject s3:PutObject", run.find(place, "arn:aws:s3:::$1/$2/data/1.sst")},
		need{"multipart uploads of backups", "kms:GenerateDataKey kms:Decrypt", run.find(place, "arn:aws:kms:$3:123456789012:key/"+key)},
	)
}

func collectorNeeds(t *testing.T, s state) (scripts, []need) {
	t.Helper()
	run := scripts(mustUnpack(t, s.must(t, "aws_launch_template.collector").get("user_data")))
	workspace := []string{s.must(t, "aws_prometheus_workspace.main").get("arn")}
	return run, append(machineNeeds(t, s, run),
		need{"aws s3 cp", "s3:GetObject", run.find(`"s3://(punchclock\S+)"`, "arn:aws:s3:::$1")},
		need{"the exporter of metrics", "aps:RemoteWrite", workspace},
		need{"the exporter of traces", "xray:PutTraceSegments", []string{"*"}},
		need{"the discovery of nodes", "ec2:DescribeInstances ec2:DescribeAvailabilityZones", []string{"*"}},
		need{"Grafana", "aps:QueryMetrics aps:GetLabels aps:GetSeries aps:GetMetricMetadata", workspace},
	)
}

func replicationNeeds(t *testing.T, s state) (scripts, []need) {
	t.Helper()
	source := s.must(t, `aws_s3_bucket.main["artifacts ap-northeast-1"]`).get("arn")
	encryption := s.must(t, `encryption_configuration.main["artifacts ap-northeast-1"]`)
	rules := s.must(t, "aws_s3_bucket_replication_configuration.artifacts[0]")
	return "", []need{
		{"S3", "s3:GetReplicationConfiguration s3:ListBucket", []string{source}},
		{"S3", "s3:GetObjectVersionForReplication s3:GetObjectVersionAcl s3:GetObjectVersionTagging", []string{source + "/file"}},
		{"S3", "s3:ReplicateObject s3:ReplicateTags", []string{rules.get("rule.destination.bucket") + "/file"}},
		{"S3", "kms:Decrypt", encryption.all("rule.apply_server_side_encryption_by_default.kms_master_key_id")},
		{"S3 with a bucket key", "kms:Encrypt kms:Decrypt kms:GenerateDataKey", rules.all("rule.destination.encryption_configuration.replica_kms_key_id")},
	}
}

var roles = map[string]func(*testing.T, state) (scripts, []need){
	"node": nodeNeeds, "server": serverNeeds, "collector": collectorNeeds, "replication[0]": replicationNeeds,
}

// awsCall matches the AWS CLI in a shell command or in a Python list, with any options before the service.
const awsCall = `(?:^|[\s(|;&"/=])aws[", ]+(?:--[\w-]+(?:[ =]\S+)? +)*([a-z][a-z0-9-]+)[", ]+([a-z][a-z0-9-]+)`

var comment = regexp.MustCompile(`(?m)(^|\s)# .*$`)

func checkRoles(t *testing.T, s state) {
	for _, role := range s.ofType("aws_iam_role") {
		_, name, _ := strings.Cut(role.Address, "aws_iam_role.")
		t.Run(name, func(t *testing.T) {
			if roles[name] == nil {
				t.Fatalf("%s has no entry in roles. List the calls that are made with it.", role.Address)
			}
			run, needs := roles[name](t, s)
			for _, call := range scripts(comment.ReplaceAllString(string(run), "")).find(awsCall, "aws $1 $2") {
				if !slices.ContainsFunc(needs, func(n need) bool { return n.by == call }) {
					t.Errorf("its machines run `%s`. Add the call to the role's needs, and allow it in the policy.", call)
				}
			}
			var policies []string
			for _, p := range s.ofType("aws_iam_role_policy") {
				if p.get("role") == role.get("id") {
					policies = append(policies, p.get("policy"))
				}
			}
			for _, n := range needs {
				checkNeed(t, policies, n, nil)
			}
			if run != "" && !slices.ContainsFunc(s.ofType("aws_iam_role_policy_attachment"), func(a resource) bool {
				return a.get("role") == role.get("name") && strings.HasSuffix(a.get("policy_arn"), "/AmazonSSMManagedInstanceCore")
			}) {
				t.Error("the agent of Systems Manager needs the policy AmazonSSMManagedInstanceCore")
			}
		})
	}
}

// checkResourcePolicies follows each service to the topic or bucket that it is configured to use.
func checkResourcePolicies(t *testing.T, s state) {
	var policies []string
	for _, p := range slices.Concat(s.ofType("aws_sns_topic_policy"), s.ofType("aws_s3_bucket_policy")) {
		policies = append(policies, p.get("policy"))
	}
	var alarms, events []string
	for _, alarm := range s.ofType("aws_cloudwatch_metric_alarm") {
		// The global topics keep SNS's default policy, which admits the alarms of the account.
		if alarm.get("region") != "us-east-1" {
			alarms = slices.Concat(alarms, alarm.all("alarm_actions"), alarm.all("ok_actions"))
		}
	}
	for _, target := range s.ofType("aws_cloudwatch_event_target") {
		events = append(events, target.get("arn"))
	}
	alerts := scripts(s.must(t, "aws_prometheus_alert_manager_definition.main").get("definition")).find(`arn:aws:sns:[\w:-]+`, "$0")
	files := []string{s.must(t, `aws_s3_bucket.main["static"]`).get("arn") + "/app.js"}
	from := func(source string) map[string]string {
		return map[string]string{"aws:sourcearn": s.must(t, source).get("arn"), "aws:sourceaccount": "123456789012"}
	}
	checkNeed(t, policies, need{"cloudwatch.amazonaws.com", "sns:Publish", alarms}, from("aws_cloudwatch_metric_alarm.peak"))
	checkNeed(t, policies, need{"events.amazonaws.com", "sns:Publish", events}, nil)
	checkNeed(t, policies, need{"aps.amazonaws.com", "sns:Publish sns:GetTopicAttributes", alerts}, from("aws_prometheus_workspace.main"))
	checkNeed(t, policies, need{"cloudfront.amazonaws.com", "s3:GetObject", files}, from("aws_cloudfront_distribution.static"))
}

// checkNeed evaluates the policies for each action on each resource. The request has the condition keys in keys.
func checkNeed(t *testing.T, policies []string, n need, keys map[string]string) {
	t.Helper()
	if len(n.resources) == 0 {
		t.Errorf("found no resource on which %s uses %s", n.by, n.actions)
	}
	var statements []resource
	for _, policy := range policies {
		list, _ := mustParse(t, policy).Values["Statement"].([]any)
		for _, item := range list {
			values, _ := item.(map[string]any)
			statements = append(statements, resource{Values: values})
		}
	}
	for action := range strings.FieldsSeq(n.actions) {
		for _, arn := range n.resources {
			var effects []string
			for _, s := range statements {
				principals := s.all("Principal.*")
				if matches(s.all("Action"), action) && matches(s.all("Resource"), arn) && holds(s, keys) &&
					(len(principals) == 0 || matches(principals, n.by)) {
					effects = append(effects, s.get("Effect"))
				}
			}
			if !slices.Contains(effects, "Allow") || slices.Contains(effects, "Deny") {
				t.Errorf("%s needs %s on %s, which the policies do not allow", n.by, action, arn)
			}
		}
	}
}

// holds evaluates the conditions of a statement. It knows only operators that compare for equality or by wildcards.
func holds(statement resource, keys map[string]string) bool {
	operators, _ := statement.Values["Condition"].(map[string]any)
	for operator, conditions := range operators {
		values, _ := conditions.(map[string]any)
		for key, wanted := range values {
			if !slices.Contains([]string{"StringEquals", "StringLike", "ArnEquals", "ArnLike"}, operator) ||
				!matches(descend(wanted, nil), keys[strings.ToLower(key)]) {
				return false
			}
		}
	}
	return true
}

// matches compares with IAM's wildcards, * and ?.
func matches(patterns []string, value string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		return regexp.MustCompile("^" + strings.NewReplacer(`\*`, ".*", `\?`, ".").Replace(regexp.QuoteMeta(pattern)) + "$").MatchString(value)
	})
}
