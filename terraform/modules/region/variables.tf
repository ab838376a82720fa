variable "name" {
  description = "AWS region, which is also the region's name in Punchclock and in DNS. It must stand in the deployment's list."
  type        = string
  validation {
    condition     = contains([for r in var.deployment.regions : r.name], var.name)
    error_message = "name: ${var.name} does not stand in the regions of live/deployment.json. Add it there, with the next free address, and apply _global first."
  }
}

variable "deployment" {
  description = "What all folders share: live/deployment.json."
  type = object({
    name    = string
    domain  = string
    network = string
    # The bucket of the states, where _global's outputs are read.
    state = object({ bucket = string, region = string })
    # The database's primary region. `punchclock region promote` changes it in the database first.
    primary = string
    # zones and image are fixed here, so that no apply replaces disks or machines because AWS has news. The other regions
    # drop their connections to a region that is leaving, because AWS destroys no VPC with a connection. The primary
    # region takes the database's system ranges off it.
    regions = list(object({ name = string, cidr = string, zones = list(string), image = string, leaving = optional(bool, false) }))
    tokens  = object({ jwks = string, issuer = string, audience = string, employee_claim = optional(string, "sub") })
    sign_in = optional(object({ client_id = string, authorize_url = string, token_url = string, scope = optional(string, "openid") }))

    identity_providers = optional(any)
    # Any other settings of the nodes, including e-mail: see modules/nodes/settings.tf.
    settings = optional(map(string), {})

    organisation = string
    # Raise it whenever another licence of CockroachDB is put into its secret.
    licence     = optional(number, 0)
    release     = map(object({ version = string, sha256 = string }))
    subscribers = optional(map(list(string)), {})
    # Address of your copy of RUNBOOK.md, to which alerts link.
    runbook = optional(string, "RUNBOOK.md")
    # The addresses of a database that is not made here, such as 10.9.0.0/16. The file database-url in the secret
    # database/node then leads there.
    own_database = optional(string, "")
    # The backup with which the first region begins after the loss of the whole database.
    restore = optional(object({ from = string, name = optional(string, "LATEST") }))
  })
  validation {
    condition     = length(distinct([for r in var.deployment.regions : r.cidr])) == length(var.deployment.regions)
    error_message = "deployment: regions must have a cidr each."
  }
  validation {
    condition     = contains([for r in var.deployment.regions : r.name if !r.leaving], var.deployment.primary)
    error_message = "deployment: primary is ${var.deployment.primary}, which must be one of the regions and must not be leaving. Another region takes over by punchclock region promote."
  }
}

variable "peaks" {
  description = "This region's peaks of live/peaks.json, as modules/nodes explains them."
  type        = list(object({ zone = string, utc_offsets = list(number), days = list(string), from = string, to = string, nodes = number }))
}

variable "nodes" {
  description = "Machines of the nodes. With least = 0 and most = 0 the region is a witness: it has a part of the database and takes no punches."
  type = object({
    instance_type = optional(string, "c7g.large")
    least         = optional(number, 3)
    most          = optional(number, 12)
    trace_ratio   = optional(number, 1)

    connections_per_home = optional(number)
  })
  default = {}
}

variable "database" {
  description = "Machines and disks of the database."
  type = object({
    instance_type = optional(string, "m7g.xlarge")
    servers       = optional(number, 3)
    disk          = optional(object({ size = number, iops = number, throughput = number }), { size = 200, iops = 3000, throughput = 125 })
    telemetry     = optional(bool, true)

    global_lead_ms = optional(number) # only the primary region's counts
  })
  default = {}
}

variable "collector" {
  description = "Machine of the collector, and the trace store."
  type = object({
    instance_type  = optional(string, "m7g.medium")
    trace_endpoint = optional(string, "")
  })
  default = {}
}

variable "nat_gateways" {
  description = "1 to 3. With 3 a region needs 6 Elastic IPs, and AWS gives a new account 5."
  type        = number
  default     = 2
}

variable "general" {
  description = "Whether the general name leads here, too. Say false while a new region is tried out by its own name."
  type        = bool
  default     = true
}

variable "destroy_check" {
  description = "What must succeed before anything of the region is destroyed."
  type        = string
  default     = "punchclock region remove --check \"$GUARDED\""
}
