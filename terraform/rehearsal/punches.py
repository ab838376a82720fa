"""The main job: punches go by the region's name to booted nodes, and each is stored once."""

import json
import re
from pathlib import Path

import boto3

import mail
from checkout import SIGN_IN, Checkout
from cloud import Cloud, dns_records
from issuer import Issuer
from machine import Machine
from shell import expect, run, say, until

COMPANY = "cafe"


def trace_name(cloud: Cloud, name: str) -> None:
    """Follows the name through AWS's API, which does not depend on how balancers.py has read the same resources."""
    ec2, elb, scaling = (boto3.client(service) for service in ("ec2", "elbv2", "autoscaling"))
    addresses = {
        value["Value"]
        for record in dns_records(private=False)
        if (record["Name"], record["Type"]) == (name + ".", "A")
        for value in record["ResourceRecords"]
    }
    [balancer] = [lb for lb in elb.describe_load_balancers()["LoadBalancers"] if lb.get("Scheme") != "internal"]
    allocations = [zone["LoadBalancerAddresses"][0]["AllocationId"] for zone in balancer["AvailabilityZones"]]
    own = {address["PublicIp"] for address in ec2.describe_addresses(AllocationIds=allocations)["Addresses"]}
    expect(addresses == own, f"{name} leads to {addresses}, and the balancer has {own}")

    [listener] = elb.describe_listeners(LoadBalancerArn=balancer["LoadBalancerArn"])["Listeners"]
    certificate = boto3.client("acm").describe_certificate(CertificateArn=listener["Certificates"][0]["CertificateArn"])
    expect(name in certificate["Certificate"]["SubjectAlternativeNames"], f"the balancer's certificate lacks {name}")
    target = listener["DefaultActions"][0]["TargetGroupArn"]
    [targets] = elb.describe_target_groups(TargetGroupArns=[target])["TargetGroups"]
    [group] = [g for g in scaling.describe_auto_scaling_groups()["AutoScalingGroups"] if target in g["TargetGroupARNs"]]
    expect(group["Instances"], "the balancer's group has no machines")
    for instance in group["Instances"]:
        listening = cloud.machines[instance["InstanceId"]].run(f"ss -Hltnp sport = {targets['Port']}")
        expect('"punchclock"' in listening, f"no node listens on port {targets['Port']} of {instance['InstanceId']}")

    [template] = ec2.describe_launch_template_versions(
        LaunchTemplateId=group["LaunchTemplate"]["LaunchTemplateId"], Versions=[group["LaunchTemplate"]["Version"]]
    )["LaunchTemplateVersions"]
    [front], [nodes] = balancer["SecurityGroups"], template["LaunchTemplateData"]["SecurityGroupIds"]
    rules = {
        (
            rule["GroupId"],
            rule["IsEgress"],
            rule.get("FromPort"),
            rule.get("CidrIpv4") or rule["ReferencedGroupInfo"]["GroupId"],
        )
        for rule in ec2.describe_security_group_rules()["SecurityGroupRules"]
        if rule["IpProtocol"] == "tcp"
    }
    needed = {(front, False, listener["Port"], "0.0.0.0/0"), (nodes, True, mail.PORT, "0.0.0.0/0")}
    for port in (targets["Port"], int(targets["HealthCheckPort"])):
        needed |= {(front, True, port, nodes), (nodes, False, port, front)}
    expect(needed <= rules, f"security groups lack these rules (group, egress, port, other end): {needed - rules}")
    say(f"  {name} leads to the balancer's port {listener['Port']}, and on to port {targets['Port']} of the nodes")


def send_and_audit(cloud: Cloud, checkout: Checkout, issuer: Issuer, server: Machine) -> None:
    domain = checkout.deployment["domain"]
    name = f"{cloud.region}.{domain}"
    trace_name(cloud, name)
    state, ledger = cloud.host.work / "cluster.json", cloud.host.logs / "ledger.jsonl"
    nodes = [{"region": cloud.region, "public_url": f"https://{host}"} for host in (name, domain)]
    company = {"id": COMPANY, "home": cloud.region, "token": issuer.manager_token(COMPANY)}
    state.write_text(json.dumps({"regions": [cloud.region], "nodes": nodes, "companies": [company]}))
    with cloud.host.network.inside():
        page = run("curl", "-fsS", "--cacert", issuer.certificate, f"https://{name}/")
        expect(SIGN_IN["client_id"] in page, "the clock-in page does not offer the identity provider")
        rush = "--client=reference --steady --rate=50 --duration=10s --cross-region=0 --repeats=0.1"
        files = [f"--cluster={state}", f"--ledger={ledger}", f"--ca-file={issuer.certificate}"]
        run("punchclock-lab", "load", *rush.split(), *files)
        url = checkout.database_url(f"db1.{cloud.region}.internal.{domain}")
        audit = json.loads(run("punchclock-lab", "audit", ledger, f"--database-url={url}", "--json"))
    expect(audit["sent"] == audit["acknowledged"] == audit["rows"], f"not every punch was stored: {audit}")
    say(f"  {audit['sent']} punches in {audit['requests']} requests: the audit found each one stored once")


def await_collector(cloud: Cloud) -> None:
    built, failed = cloud.host.collector, cloud.host.logs / "collector-build.failed"
    if not built.exists():
        say("Waiting for the collector's first build")
    until("the collector is built", lambda: built.exists() or failed.exists(), 1800)
    expect(built.exists(), "the collector could not be built: see collector-build.log")
    [collector] = cloud.running("collector")
    until("the collector listens", lambda: collector.run("ss -Hltn sport = 8888"))


def expect_telemetry(cloud: Cloud) -> None:
    [collector] = cloud.running("collector")

    def counted(metric: str, receiver: str) -> float:
        metrics = collector.run("curl -s http://127.0.0.1:8888/metrics", check=False)
        return sum(
            map(
                float, re.findall(rf'(?m)^otelcol_receiver_accepted_{metric}\S*receiver="{receiver}"\S* (\S+)', metrics)
            )
        )

    until("the collector receives the nodes' spans", lambda: counted("spans", "otlp"), 60)
    # A failed scrape yields five samples, and a node has hundreds.
    before = counted("metric_points", "prometheus/nodes")
    until("the collector scrapes the nodes", lambda: counted("metric_points", "prometheus/nodes") > before + 500, 90)
    expect(Path(collector.root, "var/lib/private/grafana/started").exists(), "Grafana's unit did not start")
    say("  the collector received the nodes' spans, and found and scraped the nodes")
