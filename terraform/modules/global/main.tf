# Everything that all regions share and that must outlive a region: names, keys, secrets, artifacts
# and backups. No punch passes here.

data "aws_caller_identity" "me" {}

locals {
  account = data.aws_caller_identity.me.account_id
  primary = var.primary # where this module keeps what exists only once
  others  = sort(setsubtract(var.regions, [var.primary]))
  # CloudFront's certificates and Route 53's metrics live here, wherever the
  # deployment is.
  us_east_1 = "us-east-1"
}

# The plans of this module can destroy the names, the key and the secrets of all regions. So prevent_destroy
# stands at what must never go, and a guard at what goes with its region.
resource "aws_route53_zone" "public" {
  name = var.domain
  lifecycle {
    prevent_destroy = true # a new zone has other name servers: no device would find it
  }
}

# Only AWS's own CA may issue certificates for the names that devices trust.
resource "aws_route53_record" "caa" {
  zone_id = aws_route53_zone.public.zone_id
  name    = var.domain
  type    = "CAA"
  ttl     = 3600
  records = ["0 issue \"amazon.com\""]
}

# Every region's VPC sees the names of the private zone; each region adds its own. A private zone
# cannot be made without a VPC: this VPC is empty and costs nothing.
resource "aws_vpc" "anchor" {
  region     = local.primary
  cidr_block = "192.168.255.0/28"
  tags       = { Name = "${var.deployment}-anchor" }
}

resource "aws_route53_zone" "internal" {
  name = "internal.${var.domain}"
  vpc {
    vpc_id     = aws_vpc.anchor.id
    vpc_region = local.primary
  }
  lifecycle {
    ignore_changes  = [vpc] # the regions associate theirs
    prevent_destroy = true  # machines find each other by it
  }
}

# Refuses to take a region out of the list while machines run there. They would lose their secrets, artifacts and key.
module "guard" {
  for_each = toset(var.regions)
  source   = "../region/guard"
  guarded  = each.key
  command  = <<-SH
    machines=$(aws ec2 describe-instances --region "$GUARDED" --query 'Reservations[].Instances[].InstanceId' --output text \
      --filters 'Name=tag:punchclock:deployment,Values=${var.deployment}' Name=instance-state-name,Values=pending,running,stopping,stopped) || exit
    [ -z "$machines" ] || { echo "$GUARDED still has machines: $machines. Destroy the region's folder first." >&2; exit 1; }
  SH
  depends_on = [
    aws_secretsmanager_secret.shared, aws_secretsmanager_secret.regional, aws_s3_bucket.main, aws_kms_alias.main, aws_kms_replica_key.other,
  ]
}

# Two topics for everything global, page and ticket. Each region has its own two.
resource "aws_sns_topic" "urgency" {
  for_each = toset(["page", "ticket"])
  region   = local.us_east_1
  name     = "${var.deployment}-global-${each.key}"
}

resource "aws_sns_topic_subscription" "address" {
  for_each  = merge([for urgency, list in var.subscribers : { for address in list : "${urgency} ${address}" => { urgency = urgency, address = address } }]...)
  region    = local.us_east_1
  topic_arn = aws_sns_topic.urgency[each.value.urgency].arn
  protocol  = startswith(each.value.address, "https://") ? "https" : "email"
  endpoint  = each.value.address
}
