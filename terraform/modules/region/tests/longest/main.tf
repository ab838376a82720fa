# What is global and one region, with the longest values that their variables accept. limits_test.go and rights_test.go
# check the state after a mocked apply.

terraform {
  required_providers {
    aws = { source = "hashicorp/aws" }
  }
}

locals {
  name   = "punchclock"
  domain = "a-domain-of-forty-nine-characters.abc.example.com"
  # A /12 has room for sixteen regions. User data and policies grow with their number.
  regions = concat(["ap-northeast-1", "ap-southeast-1", "ap-northeast-2"], [for i in range(13) : "a${substr("abcdefghijklm", i, 1)}-southeast-1"])
  release = { version = "v100.100.100-rc.10", sha256 = sha256("any") }
  told    = { page = ["oncall@example.com", "https://pager.example.com/hook"], ticket = ["oncall@example.com"] }
}

module "global" {
  source      = "../../../global"
  deployment  = local.name
  domain      = local.domain
  primary     = local.regions[0]
  regions     = slice(local.regions, 0, 2) # each further region only repeats the second
  retired     = [local.regions[2]]
  backup_days = 36500
  subscribers = local.told
}

module "region" {
  source = "../.."
  name   = "ap-southeast-1"
  deployment = {
    name    = local.name
    domain  = local.domain
    network = "10.64.0.0/12"
    state   = { bucket = "example-punchclock-terraform", region = "us-east-1" }
    primary = "ap-southeast-1"
    regions = [for i, r in local.regions : {
      name = r, cidr = "10.${64 + i}.0.0/16", zones = ["${r}a", "${r}b", "${r}c"], image = "ami-0123456789abcdef0"
    }]
    tokens       = { jwks = "https://id.${local.domain}/jwks.json", issuer = "https://id.${local.domain}/", audience = "punchclock" }
    organisation = "Müller & Söhne (Zürich) AG"
    licence      = 1
    restore      = { from = "20261128-100000.00" }
    subscribers  = local.told
    release      = { for part in ["punchclock", "cockroach", "collector", "grafana"] : part => local.release }
  }
  peaks = [
    { zone = "America/Argentina/Buenos_Aires", utc_offsets = [-180], days = ["MON", "SUN"], from = "07:45", to = "10:00", nodes = 12 },
    { zone = "America/Port-au-Prince", utc_offsets = [-300, -240], days = ["MON"], from = "06:45", to = "09:00", nodes = 6 },
  ]
}
