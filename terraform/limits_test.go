package terraform_test

import (
	"encoding/base64"
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// limit returns what AWS would refuse among all resources of one type.
type limit func(state) []string

// Character sets of the API references.
const (
	anything   = `(?s).*`
	printable  = `[ -~]*`
	ec2Text    = `[a-zA-Z0-9 ._:/()#,@\[\]+=&;{}!$*-]*`
	iamName    = `[\w+=,.@-]+`
	iamPolicy  = `[\t\n\r -\x{ff}]+`
	dashed     = `[a-zA-Z0-9]([a-zA-Z0-9-]*[a-zA-Z0-9])?`
	dotted     = `[\w.-]+`
	domainName = `(\w([\w-]{0,61}\w)?\.)+[a-z]{2,63}`
	tagText    = `[\pL\pZ\pN_.:/=+@-]*` // EC2 takes more, most other services do not
)

var ruleLimits = []limit{
	text("description", 255, ec2Text),
	unique("security_group_id", "ip_protocol", "from_port", "to_port", "cidr_ipv4", "referenced_security_group_id"),
	atMost(60, "security_group_id"),
}

// limits has every resource type of the modules, with the rules of its API reference and the default quotas. A type
// without rules takes only ids and constants that the provider validates.
//
// Terraform creates the instances of a resource in parallel. Where AWS refuses parallel calls on one parent, the
// parent must be unique. Route 53 and S3 refuse them too, but the provider retries those.
var limits = map[string][]limit{
	"aws_acm_certificate": {
		text("domain_name", 64, domainName), text("subject_alternative_names", 253, domainName),
	},
	"aws_acm_certificate_validation": nil,
	"aws_autoscaling_group": {
		text("name", 255, `[!-9;-~]+`), unique("name"), text("initial_lifecycle_hook.name", 255, `[\w/-]+`),
		between("initial_lifecycle_hook.heartbeat_timeout", 30, 7200),
	},
	"aws_autoscaling_policy": {text("name", 255, dashed), unique("autoscaling_group_name")},
	"aws_autoscaling_schedule": { // unused for this reason: see nodes/files/schedule-peaks
		text("scheduled_action_name", 255, dashed), unique("autoscaling_group_name"),
	},
	"aws_cloudfront_distribution":            {text("comment", 128, anything), text("aliases", 253, domainName)},
	"aws_cloudfront_origin_access_control":   {text("name", 64, printable), unique("name")},
	"aws_cloudfront_response_headers_policy": {text("name", 128, `[\w-]+`), unique("name")},
	"aws_cloudwatch_event_rule": {
		text("name", 64, dotted), unique("name"), text("description", 512, anything), text("event_pattern", 4096, anything),
	},
	"aws_cloudwatch_event_target": {text("input", 8192, anything), unique("rule")},
	"aws_cloudwatch_log_group":    {text("name", 512, `[\w./#-]+`), never("name", `^/?aws/`), unique("name")},
	"aws_cloudwatch_metric_alarm": {
		text("alarm_name", 255, printable), unique("alarm_name"), text("alarm_description", 1024, anything),
		text("dimensions.*", 1024, printable), text("metric_query.id", 255, `[a-z]\w*`),
	},
	"aws_default_security_group": {unique("vpc_id")},
	"aws_ebs_volume": {
		between("size", 1, 65536), between("iops", 3000, 80000), between("throughput", 125, 2000),
	},
	"aws_eip":                  {atMost(5)},
	"aws_iam_instance_profile": {text("name", 128, iamName), unique("name")},
	"aws_iam_role":             {text("name", 64, iamName), unique("name"), text("assume_role_policy", 2048, iamPolicy)},
	"aws_iam_role_policy": {
		text("name", 128, iamName), unique("role", "name"), text("policy", 10240, iamPolicy), policiesOfARoleFit,
	},
	"aws_iam_role_policy_attachment": {unique("role", "policy_arn"), atMost(10, "role")},
	"aws_instance":                   {userData("user_data_base64")},
	"aws_internet_gateway":           {unique("vpc_id")},
	"aws_kms_alias":                  {text("name", 256, `alias/[\w/-]+`), never("name", `^alias/aws/`), unique("region", "name")},
	"aws_kms_key":                    {text("description", 8192, anything), between("deletion_window_in_days", 7, 30)},
	"aws_kms_replica_key":            {text("description", 8192, anything), unique("region", "primary_key_arn")},
	"aws_launch_template": {
		text("name", 128, `[\w()./-]{3,}`), unique("name"), userData("user_data"), text("tag_specifications.tags.*", 256, tagText),
	},
	"aws_lb":          {text("name", 32, dashed), never("name", `^internal-`), unique("name")},
	"aws_lb_listener": {unique("load_balancer_arn", "port")},
	"aws_lb_target_group": {
		text("name", 32, dashed), unique("name"), between("health_check.interval", 5, 300),
		between("health_check.healthy_threshold", 2, 10), between("health_check.unhealthy_threshold", 2, 10),
	},
	"aws_nat_gateway":                         {unique("allocation_id")},
	"aws_network_interface":                   {text("description", 255, printable)},
	"aws_prometheus_alert_manager_definition": {unique("workspace_id"), text("definition", 1e6, anything)},
	"aws_prometheus_rule_group_namespace": {
		text("name", 128, dotted), unique("workspace_id", "name"), text("data", 1e6, anything),
		never("data", `(?m)^\s*interval: [12]?\ds$`), // rules are evaluated every 30 seconds at most
	},
	"aws_prometheus_workspace": {text("alias", 100, anything), never("kms_key_arn", `:key/mrk-`)},
	"aws_route":                {unique("route_table_id", "destination_cidr_block")},
	"aws_route53_health_check": {
		text("fqdn", 255, domainName), text("resource_path", 255, `/\S*`), between("failure_threshold", 0, 10),
	},
	"aws_route53_record": {
		text("name", 253, domainName), text("set_identifier", 128, printable), unique("zone_id", "name", "type", "set_identifier"),
	},
	"aws_route53_zone":             {text("name", 253, domainName)},
	"aws_route53_zone_association": {unique("zone_id", "vpc_id")},
	"aws_route_table":              nil,
	"aws_route_table_association":  {unique("subnet_id")},
	"aws_s3_bucket": {
		text("bucket", 63, `[a-z0-9][a-z0-9-]+[a-z0-9]`), never("bucket", `^(xn--|sthree-|amzn-s3-demo-)`), unique("bucket"),
	},
	"aws_s3_bucket_lifecycle_configuration": {unique("bucket"), text("rule.id", 255, anything)},
	"aws_s3_bucket_object_lock_configuration": {
		unique("bucket"), between("rule.default_retention.days", 1, 36500),
	},
	"aws_s3_bucket_policy":                               {unique("bucket"), text("policy", 20480, iamPolicy)},
	"aws_s3_bucket_public_access_block":                  {unique("bucket")},
	"aws_s3_bucket_replication_configuration":            {unique("bucket"), text("rule.id", 255, anything)},
	"aws_s3_bucket_server_side_encryption_configuration": {unique("bucket")},
	"aws_s3_bucket_versioning":                           {unique("bucket")},
	"aws_s3_object":                                      {text("key", 1024, `[\w./-]+`), unique("bucket", "key")},
	"aws_secretsmanager_secret": {
		text("name", 512, `[\w/+=.@-]+`), unique("region", "name"), text("description", 2048, anything),
		never("name", `-[a-zA-Z0-9]{6}$`), // it would read as the suffix of an ARN
	},
	"aws_security_group": {
		text("name", 255, ec2Text), never("name", `^sg-`), unique("vpc_id", "name"), text("description", 255, ec2Text),
	},
	"aws_sns_topic":              {text("name", 256, `[\w-]+`), unique("name")},
	"aws_sns_topic_policy":       {unique("arn"), text("policy", 30720, iamPolicy)},
	"aws_sns_topic_subscription": {text("endpoint", 2048, `https://\S+|\S+@\S+`)},
	"aws_ssm_association":        {text("association_name", 128, dotted), text("schedule_expression", 256, `(rate|cron)\(.+\)`)},
	"aws_ssm_document": {
		text("name", 128, dotted), never("name", `(?i)^(aws|amazon|amzn)`), unique("name"), text("content", 64000, anything),
		never("content", `\{\{`), // Systems Manager would take it for a parameter
	},
	"aws_subnet":                          {unique("vpc_id", "cidr_block"), text("cidr_block", 18, `[\d.]+/(1[6-9]|2[0-8])`)},
	"aws_volume_attachment":               {unique("instance_id", "device_name"), text("device_name", 8, `/dev/sd[b-z]`)},
	"aws_vpc":                             {text("cidr_block", 18, `[\d.]+/(1[6-9]|2[0-8])`)},
	"aws_vpc_endpoint":                    {unique("vpc_id", "service_name")},
	"aws_vpc_peering_connection":          {unique("vpc_id", "peer_vpc_id")},
	"aws_vpc_peering_connection_accepter": {unique("vpc_peering_connection_id")},
	"aws_vpc_security_group_egress_rule":  ruleLimits,
	"aws_vpc_security_group_ingress_rule": ruleLimits,
}

func checkLimits(t *testing.T, s state) {
	for _, kind := range resourceTypes(t) {
		rules, known := limits[kind]
		if !known {
			t.Errorf("%s has no entry in limits. Read its API reference for characters, lengths, uniqueness and parallel calls.", kind)
		}
		resources := s.ofType(kind)
		if len(resources) == 0 {
			t.Errorf("modules/region/tests/longest makes no %s, so its limits are not checked", kind)
			continue
		}
		for _, rule := range rules {
			for _, fault := range rule(resources) {
				t.Errorf("%s: %s", kind, fault)
			}
		}
	}
	for _, fault := range slices.Concat(
		text("tags.*", 256, tagText)(s),
		text("triggers_replace.actions.ScheduledActionName", 255, dashed)(s),
		text("triggers_replace.actions.Recurrence", 255, `[1-5]?\d (1?\d|2[0-3]) \* \* [A-Z]{3}(,[A-Z]{3})*`)(s),
	) {
		t.Error(fault)
	}
}

// resourceTypes reads the source, because the state lacks a resource whose count is zero.
func resourceTypes(t *testing.T) (types []string) {
	t.Helper()
	declaration := regexp.MustCompile(`(?m)^resource "(aws_\w+)"`)
	err := fs.WalkDir(os.DirFS("modules"), ".", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".tf") {
			return err
		}
		content, err := os.ReadFile("modules/" + path)
		for _, m := range declaration.FindAllSubmatch(content, -1) {
			types = append(types, string(m[1]))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	slices.Sort(types)
	return slices.Compact(types)
}

// every applies ok to each value at path. A path without any value is a fault, because a typo would disable the rule.
func every(path, want string, ok func(string) bool) limit {
	return func(s state) (faults []string) {
		seen := false
		for _, r := range s {
			for _, value := range r.all(path) {
				seen = true
				if !ok(value) {
					faults = append(faults, fmt.Sprintf("%s: %s is %.200q (%d bytes), want %s", r.Address, path, value, len(value), want))
				}
			}
		}
		if !seen {
			return []string{"no resource sets " + path}
		}
		return faults
	}
}

func text(path string, most int, pattern string) limit {
	allowed := regexp.MustCompile(`^(?:` + pattern + `)$`)
	return every(path, fmt.Sprintf("at most %d bytes that match %s", most, pattern), func(value string) bool {
		return len(value) <= most && allowed.MatchString(value)
	})
}

func between(path string, least, most int) limit {
	return every(path, fmt.Sprintf("%d to %d", least, most), func(value string) bool {
		n, err := strconv.Atoi(value)
		return err == nil && least <= n && n <= most
	})
}

func userData(path string) limit {
	return every(path, "at most 16 KB before base64", func(value string) bool {
		raw, err := base64.StdEncoding.DecodeString(value)
		return err == nil && len(raw) <= 16384
	})
}

func never(path, pattern string) limit {
	refused := regexp.MustCompile(pattern)
	return func(s state) (faults []string) {
		for _, r := range s {
			if match := refused.FindString(r.get(path)); match != "" {
				faults = append(faults, fmt.Sprintf("%s: %s must not contain %q", r.Address, path, match))
			}
		}
		return faults
	}
}

func unique(paths ...string) limit { return atMost(1, paths...) }

// atMost bounds the number of resources that agree in all the paths.
func atMost(most int, paths ...string) limit {
	return func(s state) (faults []string) {
		groups := make(map[string][]string)
		for _, r := range s {
			key := ""
			for _, path := range paths {
				key += fmt.Sprintf(" %s=%q", path, r.get(path))
			}
			groups[key] = append(groups[key], r.Address)
		}
		for key, addresses := range groups {
			if len(addresses) > most {
				faults = append(faults, fmt.Sprintf("AWS takes %d with%s, got %s", most, key, strings.Join(addresses, ", ")))
			}
		}
		return faults
	}
}

// policiesOfARoleFit adds up inline policies, because IAM limits their size per role.
func policiesOfARoleFit(s state) (faults []string) {
	sizes := make(map[string]int)
	for _, r := range s {
		role := r.get("role")
		if sizes[role] += len(r.get("policy")); sizes[role] > 10240 {
			faults = append(faults, fmt.Sprintf("%s brings its role's policies to %d bytes, want at most 10240", r.Address, sizes[role]))
		}
	}
	return faults
}
