variable "deployment" {
  description = "Name of the deployment; the first part of every name."
  type        = string
  validation {
    condition     = can(regex("^[a-z][a-z0-9-]{1,9}$", var.deployment))
    error_message = "deployment: 2 to 10 lower-case letters, digits and hyphens, a letter first: balancers' names, which begin with it, take no more."
  }
  # Systems Manager reserves aws, amazon, amzn and ssm; balancers internal-; security groups sg-; S3 sthree- and xn--.
  validation {
    condition     = !can(regex("^(aws|amazon|amzn|ssm|(internal|sg|sthree)(-|$)|xn--)|-$", var.deployment))
    error_message = "deployment: AWS refuses names that begin with ${var.deployment}-. Avoid aws, amazon, amzn, ssm, internal, sg, sthree and xn-- at the start, and a hyphen at the end."
  }
}

variable "name" {
  description = "AWS region, which is also the region's name in Punchclock and in DNS."
  type        = string
  validation {
    condition     = can(regex("^[a-z]{2}(-[a-z]+)+-[0-9]$", var.name))
    error_message = "name: must be an AWS region such as eu-west-1."
  }
  validation {
    condition     = length("${var.deployment}-${var.name}-public") <= 32
    error_message = "name: AWS takes 32 characters for the name of a target group, and ${var.deployment}-${var.name}-public has more. Choose a shorter name for the deployment."
  }
}

variable "zones" {
  description = "The three availability zones, such as eu-west-1a. They never change. scripts/aws-preflight proposes them."
  type        = list(string)
  validation {
    condition     = length(distinct(var.zones)) == 3 && length(var.zones) == 3 && alltrue([for z in var.zones : startswith(z, var.name)])
    error_message = "zones: must be three zones of ${var.name}, not ${jsonencode(var.zones)}."
  }
}

variable "cidr" {
  description = "Addresses of this region, a /16 inside network that no other region has."
  type        = string
  validation {
    condition     = can(cidrhost(var.cidr, 0)) && endswith(var.cidr, "/16")
    error_message = "cidr: must be a /16 such as 10.64.0.0/16; subnets are cut from it."
  }
}

variable "network" {
  description = "Addresses of the whole deployment, now and with regions to come. What regions open to each other they open to these."
  type        = string
  validation {
    condition     = can(cidrhost(var.network, 0))
    error_message = "network: must be an IPv4 range such as 10.64.0.0/12."
  }
}

variable "peers" {
  description = "Regions with lower addresses. The region with the higher address makes the connection, and owns both ends of it."
  type        = map(object({ cidr = string }))
  default     = {}
}

variable "nat_gateways" {
  description = "1 to 3. Nodes need them for key sets and AWS's own services, not for a punch. The loss of a gateway's zone delays new machines in the zones that use it. Each needs an Elastic IP, and so does each of the balancer's three zones: AWS gives a new account 5 in a region."
  type        = number
  default     = 2
  validation {
    condition     = contains([1, 2, 3], var.nat_gateways)
    error_message = "nat_gateways: must be 1, 2 or 3."
  }
}

variable "database_cidr" {
  description = "Addresses of a database that is not made here. Empty: there is none."
  type        = string
  default     = ""
  validation {
    condition     = var.database_cidr == "" || can(cidrhost(var.database_cidr, 0))
    error_message = "own_database: must be a network such as 10.9.0.0/16, is ${var.database_cidr}."
  }
}

variable "mail_server" {
  description = "host:port of the nodes' SMTP server. Its port is opened to all addresses, because a security group cannot name a host. Null: there is none."
  type        = string
  default     = null
  validation {
    condition     = var.mail_server == null || try(tonumber(regex("^[^/ ]+:([1-9][0-9]*)$", var.mail_server)[0]) <= 65535, false)
    error_message = "settings: mail-server must be host:port, such as smtp.example.com:587, is ${jsonencode(var.mail_server)}."
  }
}
