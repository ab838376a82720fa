# One whole region: a folder of live/ is this module and nothing else.

data "terraform_remote_state" "global" {
  backend = "s3"
  config = {
    bucket = var.deployment.state.bucket
    region = var.deployment.state.region
    key    = "_global/terraform.tfstate"
  }
}

locals {
  global = data.terraform_remote_state.global.outputs.global
  # By address, which never changes: the order of the list means nothing.
  by_address = { for r in var.deployment.regions : join(".", [for part in slice(split(".", r.cidr), 0, 2) : format("%03d", tonumber(part))]) => r }
  regions    = [for r in values(local.by_address) : r.name]
  me         = one([for r in var.deployment.regions : r if r.name == var.name])
}

module "network" {
  source       = "../network"
  deployment   = var.deployment.name
  name         = var.name
  network      = var.deployment.network
  zones        = local.me.zones
  cidr         = local.me.cidr
  nat_gateways = var.nat_gateways
  # The regions with lower addresses: see peering.tf.
  peers         = { for i, r in values(local.by_address) : r.name => { cidr = r.cidr } if i < index(local.regions, var.name) && !r.leaving }
  database_cidr = var.deployment.own_database
  mail_server   = lookup(var.deployment.settings, "mail-server", null)
}

# The private zone's names, seen from here.
resource "aws_route53_zone_association" "internal" {
  zone_id = local.global.internal_zone.id
  vpc_id  = module.network.vpc_id
}

locals {
  # By way of the association, so that names resolve before a machine asks for them.
  internal_zone = { name = local.global.internal_zone.name, id = aws_route53_zone_association.internal.zone_id }
}

module "cockroachdb" {
  count          = var.deployment.own_database == "" ? 1 : 0
  source         = "../cockroachdb"
  deployment     = var.deployment.name
  name           = var.name
  regions        = local.regions
  primary        = var.deployment.primary
  staying        = concat([var.deployment.primary], [for r in values(local.by_address) : r.name if !r.leaving && r.name != var.deployment.primary])
  zones          = module.network.zones
  subnets        = module.network.private_subnets
  security_group = module.network.security_groups["database"]
  servers        = var.database.servers
  image          = local.me.image
  instance_type  = var.database.instance_type
  disk           = var.database.disk
  key_arn        = local.global.keys[var.name]
  internal_zone  = local.internal_zone
  artifacts      = local.global.artifacts[var.name]
  backups        = local.global.backups
  restore        = var.deployment.restore
  release        = { for part in ["cockroach", "punchclock"] : part => var.deployment.release[part] }
  licence        = var.deployment.licence
  organisation   = var.deployment.organisation
  telemetry      = var.database.telemetry
  global_lead_ms = var.database.global_lead_ms
}

module "nodes" {
  source          = "../nodes"
  deployment      = var.deployment.name
  name            = var.name
  domain          = var.deployment.domain
  zone_id         = local.global.zone_id
  internal_zone   = local.internal_zone
  regions         = local.regions
  vpc_id          = module.network.vpc_id
  public_subnets  = module.network.public_subnets
  private_subnets = module.network.private_subnets
  security_groups = module.network.security_groups
  database_hosts  = flatten(module.cockroachdb[*].hosts) # which comes when the database has the region and the schema
  key_arn         = local.global.keys[var.name]
  artifacts       = local.global.artifacts[var.name]
  release         = var.deployment.release["punchclock"]
  image           = local.me.image
  instance_type   = var.nodes.instance_type
  size            = { least = var.nodes.least, most = var.nodes.most }
  trace_ratio     = var.nodes.trace_ratio
  peaks           = var.peaks
  tokens          = var.deployment.tokens
  sign_in         = var.deployment.sign_in

  identity_providers   = var.deployment.identity_providers
  settings             = var.deployment.settings
  connections_per_home = var.nodes.connections_per_home
}

module "observability" {
  source            = "../observability"
  deployment        = var.deployment.name
  name              = var.name
  internal_zone     = local.internal_zone
  vpc_id            = module.network.vpc_id
  subnets           = module.network.private_subnets
  security_group    = module.network.security_groups["collector"]
  internal_balancer = module.nodes.internal_balancer
  balancer          = module.nodes.balancer
  servers           = merge(module.cockroachdb[*].servers...)
  nodes             = { group = module.nodes.group, least = var.nodes.least }
  key_arn           = local.global.keys[var.name]
  artifacts         = local.global.artifacts[var.name]
  release           = var.deployment.release["collector"]
  grafana           = var.deployment.release["grafana"]
  image             = local.me.image
  instance_type     = var.collector.instance_type
  trace_endpoint    = var.collector.trace_endpoint
  subscribers       = var.deployment.subscribers
  runbook           = var.deployment.runbook
  verifies_backups  = var.name == var.deployment.primary
}

module "dns" {
  source     = "../dns"
  deployment = var.deployment.name
  name       = var.name
  domain     = var.deployment.domain
  zone_id    = local.global.zone_id
  addresses  = var.nodes.least > 0 ? module.nodes.addresses : {}
  general    = var.general
  topics     = local.global.topics

  depends_on = [module.nodes] # names come when there is something to lead to
}

module "guard" {
  source  = "./guard"
  guarded = var.name
  command = var.destroy_check

  # Made last, and so destroyed first.
  depends_on = [
    module.network, module.cockroachdb, module.nodes, module.observability, module.dns,
    aws_route53_zone_association.internal,
  ]
}
