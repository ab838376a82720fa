"""Everything that moto 5.1.22 lacks or gets wrong, each with its reason.

Most of these store what they are sent and repeat it, so they check nothing. Calls about machines go to cloud.py.
"""

import itertools
import json
import re
import uuid
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from xml.sax.saxutils import escape

import cbor2
from moto import settings
from moto.core.config import default_user_config
from moto.ec2.models import ec2_backends, elastic_ip_addresses
from moto.ec2.utils import parse_user_data
from moto.kms.models import kms_backends
from moto.route53.models import route53_backends
from moto.s3.models import s3_backends
from werkzeug.wrappers import Request, Response

import network
from cloud import ACCOUNT, Cloud

# The provider would spend minutes retrying a call that moto lacks.
PROVIDER = 'provider "aws" { max_retries = 2 }'
# The provider puts the account before this host, so it must be a name. network.py resolves the result.
S3_CONTROL = "http://localhost:5000"

STORE: dict[str, Any] = {}


@dataclass
class Call:
    request: Request
    region: str
    service: str
    action: str  # empty in REST APIs
    moto: Callable[[bytes], Response]
    cloud: Cloud

    def forward(self, pattern: str = "", by: str | Callable[[re.Match[str]], str] = "") -> Response:
        """Returns moto's response, with each match of the pattern replaced."""
        response = self.moto(self.request.data)
        if pattern:
            response.set_data(re.sub(pattern, by, response.get_data(as_text=True), flags=re.DOTALL))
        return response

    def json(self) -> Any:
        return json.loads(self.request.data)

    def xml(self, result: str) -> Response:
        name = self.action
        return Response(f"<{name}Response><{name}Result>{result}</{name}Result></{name}Response>", mimetype="text/xml")


def as_json(value: object, status: int = 200) -> Response:
    return Response(json.dumps(value), status, mimetype="application/json")


def configure() -> None:
    # The modules attach a managed policy, and moto has none by default.
    default_user_config["iam"]["load_aws_managed_policies"] = True
    # A certificate would be pending for a minute.
    settings.ACM_VALIDATION_WAIT = 0
    # Elastic IPs would be loopback addresses, at which a machine would reach itself.
    numbers = itertools.count(1)
    vars(elastic_ip_addresses)["random_ip"] = lambda: f"{network.PUBLIC_PREFIX}{next(numbers)}"


def respond(call: Call) -> Response:
    handler = SERVICES.get(call.service)
    return (handler and handler(call)) or call.forward()


def kms(call: Call) -> Response | None:
    # A replica loses its tags and description, calls itself primary, and shares the aliases of its primary key.
    if call.action != "ReplicateKey":
        return None
    sent, response = call.json(), call.forward()
    key = json.loads(response.data)["ReplicaKeyMetadata"]["KeyId"]
    there = kms_backends[ACCOUNT][sent["ReplicaRegion"]]
    there.tag_resource(key, sent.get("Tags", []))
    replica = there.keys[key]
    replica.description, replica.aliases = sent.get("Description", ""), {}
    replica.multi_region_configuration = {**replica.multi_region_configuration, "MultiRegionKeyType": "REPLICA"}
    return response


def cloudfront(call: Call) -> Response | None:
    request = call.request
    # Response headers policies are missing.
    if "/response-headers-policy" in request.path:
        policy = STORE.setdefault("headers policy", request.data.decode())
        status = 201 if request.method == "POST" else 200
        return Response(f"<ResponseHeadersPolicy><Id>1</Id>{policy}</ResponseHeadersPolicy>", status, {"ETag": "1"})
    # A distribution forgets many of its settings. The provider needs OriginGroups even where it has sent none.
    config = "<DistributionConfig[ >].*(?=</DistributionConfig>)"
    if sent := re.search(config, request.data.decode(), re.DOTALL):
        groups = "" if "<OriginGroups>" in sent[0] else "<OriginGroups><Quantity>0</Quantity></OriginGroups>"
        STORE["distribution"] = sent[0] + groups
    return call.forward(config, lambda _: STORE["distribution"])


def ssm(call: Call) -> Response | None:
    # Associations are missing. Their own status is always Success, as in AWS before the machine has registered.
    sent, known = call.json(), STORE.setdefault("associations", {})
    match call.action:
        case "CreateAssociation":
            name = str(uuid.uuid4())
            known[name] = {**sent, "AssociationId": name, "Overview": {"Status": "Success"}}
            call.cloud.run_setup(call.region, name, sent["Name"])
            return as_json({"AssociationDescription": known[name]})
        case "StartAssociationsOnce":
            for name in sent["AssociationIds"]:
                call.cloud.run_setup(call.region, name, known[name]["Name"])
            return as_json({})
        case "DescribeInstanceAssociationsStatus":
            statuses = [{"AssociationId": name, "Status": status} for name, status in call.cloud.setups.items()]
            return as_json({"InstanceAssociationStatusInfos": statuses})
        case "DescribeAssociation" | "DeleteAssociation":
            found = (known.get if call.action == "DescribeAssociation" else known.pop)(sent["AssociationId"], None)
            return (
                as_json({"AssociationDescription": found})
                if found
                else as_json({"__type": "AssociationDoesNotExist"}, 400)
            )
        case "ListTagsForResource" if sent["ResourceType"] == "Association":
            return as_json({"TagList": known[sent["ResourceId"]].get("Tags", [])})
    return None


def prometheus(call: Call) -> Response | None:
    method, path = call.request.method, call.request.path
    # The Alertmanager is missing.
    if path.endswith("/alertmanager/definition"):
        active = {"status": {"statusCode": "ACTIVE"}}
        if method in ("POST", "PUT"):
            STORE[path] = call.json()["data"]
            return as_json(active, 202)
        if path not in STORE:
            return as_json({"__type": "ResourceNotFoundException"}, 404)
        if method == "DELETE":
            del STORE[path]
            return as_json({}, 202)
        return as_json({"alertManagerDefinition": {"data": STORE[path], **active}})
    return None


def cloudwatch(call: Call) -> Response | None:
    # The provider speaks CBOR, and moto does not.
    if "/operation/" not in call.request.path:
        return None
    sent, alarms, result = cbor2.loads(call.request.data), STORE.setdefault("alarms", {}), {}
    prefix = f"arn:aws:cloudwatch:{call.region}:{ACCOUNT}:alarm:"
    named = [prefix + name for name in sent.get("AlarmNames", []) if prefix + name in alarms]
    match call.request.path.rpartition("/")[2]:
        case "PutMetricAlarm":
            alarms[prefix + sent["AlarmName"]] = {**sent, "AlarmArn": prefix + sent["AlarmName"]}
        case "DescribeAlarms":
            result = {"MetricAlarms": [alarms[arn] for arn in named]}
        case "ListTagsForResource":
            result = {"Tags": alarms[sent["ResourceARN"]].get("Tags", [])}
        case "DeleteAlarms":
            for arn in named:
                del alarms[arn]
    return Response(cbor2.dumps(result), 200, {"Smithy-Protocol": "rpc-v2-cbor"}, mimetype="application/cbor")


def balancers(call: Call) -> Response | None:
    form, addresses = call.request.form, call.cloud.subnet_addresses
    match call.action:
        # A balancer forgets its Elastic IPs.
        case "CreateLoadBalancer":
            for key in (key for key in form if re.fullmatch(r"SubnetMappings.*AllocationId", key)):
                addresses[form[key.replace("AllocationId", "SubnetId")]] = form[key]
        case "DescribeLoadBalancers":
            member = "<LoadBalancerAddresses><member><AllocationId>{}</AllocationId></member></LoadBalancerAddresses>"
            return call.forward(
                "<SubnetId>(.*?)</SubnetId>",
                lambda m: m[0] + (member.format(addresses[m[1]]) if m[1] in addresses else ""),
            )
        # Every target is healthy. That stays so in the regions whose machines do not boot.
        case "DescribeTargetHealth" if call.region == call.cloud.region:
            targets = "".join(
                f"<member><Target><Id>{machine.id}</Id></Target>"
                f"<TargetHealth><State>{'healthy' if healthy else 'unhealthy'}</State></TargetHealth></member>"
                for machine, healthy in call.cloud.targets.get(form["TargetGroupArn"], [])
            )
            return call.xml(f"<TargetHealthDescriptions>{targets}</TargetHealthDescriptions>")
    return None


def ec2(call: Call) -> Response | None:
    form, backend = call.request.form, ec2_backends[ACCOUNT][call.region]
    match call.action:
        # A rule that names a group forgets its description.
        case "AuthorizeSecurityGroupIngress" | "AuthorizeSecurityGroupEgress":
            response = call.forward()
            about = form.get("IpPermissions.1.Groups.1.Description")
            if about and (rule := re.search(r"sgr-\w+", response.get_data(as_text=True))):
                backend.get_security_group_from_id(form["GroupId"]).get_rule(rule[0]).ip_range["Description"] = about
            return response
        # Maintenance options are missing.
        case "ModifyInstanceMaintenanceOptions":
            return call.xml("")
        case "DescribeInstances":
            recovery = "<maintenanceOptions><autoRecovery>default</autoRecovery></maintenanceOptions>"
            return call.forward("<hypervisor>", recovery + "<hypervisor>")
        # A new version keeps its user data in a type that moto's own instances refuse.
        case "CreateLaunchTemplateVersion":
            response = call.forward()
            data = backend.get_launch_template(form["LaunchTemplateId"]).latest_version().data
            data["UserData"] = parse_user_data(data["UserData"])
            return response
        # The template's own tags appear among those of its instances.
        case "DescribeLaunchTemplateVersions":
            return call.forward("<item><resourceType>launch-template</resourceType>.*?</tagSet></item>")
        # A terminated instance keeps its network interface, which then cannot be deleted.
        case "DescribeNetworkInterfaces":
            for eni in backend.enis.values():
                if eni.instance and eni.instance.state == "terminated":
                    eni.instance, eni.attachment_id, eni.device_index, eni.status = None, None, None, "available"
    return None


def autoscaling(call: Call) -> Response | None:
    form, cloud = call.request.form, call.cloud
    group = form.get("AutoScalingGroupName", "")
    match call.action:
        # A group forgets its warm-up, and a grace period of 0.
        case "CreateAutoScalingGroup":
            STORE[group] = form
        case "DescribeAutoScalingGroups":
            return call.forward(
                r"(<AutoScalingGroupName>([^<]*)<.*?)<HealthCheckGracePeriod>\d+</HealthCheckGracePeriod>", timing
            )
        # A policy forgets that it is enabled, and gains a predictive configuration.
        case "DescribePolicies":
            return call.forward(
                "<PredictiveScalingConfiguration(?:/>|>.*?</PredictiveScalingConfiguration>)|(</PolicyName>)",
                lambda m: m[1] + "<Enabled>true</Enabled>" if m[1] else "",
            )
        # Lifecycle actions and instance refreshes are missing.
        case "PutLifecycleHook":
            cloud.hooks[group] = form["LifecycleHookName"]
        case "CompleteLifecycleAction":
            if cloud.hooks.get(group) != form["LifecycleHookName"] or form["LifecycleActionResult"] != "CONTINUE":
                return Response(status=400)
            cloud.in_service.add(form["InstanceId"])
            return call.xml("")
        case "StartInstanceRefresh":
            cloud.start_refresh(group, form["DesiredConfiguration.LaunchTemplate.Version"])
            return call.xml("<InstanceRefreshId>1</InstanceRefreshId>")
        case "DescribeInstanceRefreshes":
            status = cloud.refreshes.get(group)
            refresh = f"<member><InstanceRefreshId>1</InstanceRefreshId><Status>{status}</Status></member>"
            return call.xml(f"<InstanceRefreshes>{refresh if status else ''}</InstanceRefreshes>")
    return None


def timing(group: re.Match[str]) -> str:
    sent = STORE[group[2]]
    names = ("HealthCheckGracePeriod", "DefaultInstanceWarmup")
    return group[1] + "".join(f"<{name}>{escape(sent[name])}</{name}>" for name in names if name in sent)


def s3(call: Call) -> Response | None:
    request = call.request
    # Replication forgets its keys.
    if "replication" in request.args and request.method == "PUT":
        STORE["replication"] = request.data
    if "replication" in request.args and request.method == "DELETE":
        STORE.pop("replication", None)
    if "replication" in request.args and request.method == "GET" and "replication" in STORE:
        return Response(STORE["replication"], mimetype="text/xml")
    # A bucket forgets the tags with which it is created.
    if request.method == "PUT" and request.path.count("/") == 1 and not request.args and b"<Tags>" in request.data:
        response = call.forward()
        tags = dict(re.findall("<Key>(.*?)</Key><Value>(.*?)</Value>", request.data.decode()))
        s3_backends[ACCOUNT]["aws"].put_bucket_tagging(request.path[1:], tags)
        return response
    return None


def route53(call: Call) -> Response | None:
    # A record that was deleted cannot be created again. A record that exists must still be refused.
    body = call.request.data
    if b"<Action>CREATE<" not in body:
        return None
    sent = dict(re.findall("<(Name|Type|SetIdentifier)>(.*?)<", body.decode()))
    key = (sent["Name"].rstrip("."), sent["Type"], sent.get("SetIdentifier"))
    records = route53_backends[ACCOUNT]["aws"].get_hosted_zone(call.request.path.split("/")[3]).rrsets
    if any((record.name.rstrip("."), record.type_, record.set_identifier) == key for record in records):
        return None
    return call.moto(body.replace(b"<Action>CREATE<", b"<Action>UPSERT<"))


SERVICES: dict[str, Callable[[Call], Response | None]] = {
    "aps": prometheus,
    "autoscaling": autoscaling,
    "cloudfront": cloudfront,
    "ec2": ec2,
    "elasticloadbalancing": balancers,
    "kms": kms,
    "monitoring": cloudwatch,
    "route53": route53,
    "s3": s3,
    "ssm": ssm,
}
