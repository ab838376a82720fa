variable "deployment" {
  description = "Name of the deployment."
  type        = string
}

variable "name" {
  description = "This region."
  type        = string
}

variable "internal_zone" {
  description = "The private zone."
  type        = object({ name = string, id = string })
}

variable "vpc_id" {
  type = string
}

variable "subnets" {
  description = "Private subnet of each zone."
  type        = map(string)
}

variable "security_group" {
  description = "Group of the collector."
  type        = string
}

variable "internal_balancer" {
  description = "Balancer inside the region, at which nodes find the collector."
  type        = object({ arn = string, dns_name = string, zone_id = string })
}

variable "balancer" {
  description = "The public balancer and its group of nodes, as CloudWatch names them."
  type        = object({ balancer = string, target_group = string })
}

variable "servers" {
  description = "Instance and volume of each server of the database."
  type        = map(object({ instance = string, volume = string, zone = string }))
}

variable "nodes" {
  description = "The nodes' autoscaling group, and how many of them are always there: fewer nodes raise an alarm."
  type        = object({ group = string, least = number })
}

variable "key_arn" {
  description = "The deployment's key in this region."
  type        = string
}

variable "artifacts" {
  description = "Bucket of the artifacts in this region."
  type        = string
}

variable "release" {
  description = "Version of the collector, and the SHA-256 of its artifact."
  type        = object({ version = string, sha256 = string })
  validation {
    condition     = can(regex("^[0-9a-f]{64}$", var.release.sha256))
    error_message = "release: sha256 must be 64 hexadecimal digits."
  }
}

variable "grafana" {
  description = "Version of Grafana, and the SHA-256 of its archive."
  type        = object({ version = string, sha256 = string })
}

variable "image" {
  description = "Amazon Linux 2023 for arm64. Another image replaces the collector."
  type        = string
}

variable "instance_type" {
  description = "Machine of the collector. It holds the spans of some ten seconds until it decides which traces to keep."
  type        = string
  default     = "m7g.medium"
  validation {
    condition     = can(regex("^[a-z]+[0-9]+g[a-z]*\\.", var.instance_type))
    error_message = "instance_type: must have Graviton processors: the artifacts are built for arm64."
  }
}

variable "trace_endpoint" {
  description = "OTLP endpoint of the trace store, https and port 443. Empty: AWS X-Ray."
  type        = string
  default     = ""
  validation {
    condition     = var.trace_endpoint == "" || can(regex("^https://[^/]+", var.trace_endpoint))
    error_message = "trace_endpoint: must be an https URL."
  }
}

variable "subscribers" {
  description = "Addresses that are told, by urgency: page wakes a person, ticket waits for working hours."
  type        = map(list(string))
  default     = {}
  validation {
    condition     = length(setsubtract(keys(var.subscribers), ["page", "ticket"])) == 0
    error_message = "subscribers: the keys are page and ticket."
  }
  validation {
    condition     = alltrue([for list in values(var.subscribers) : length(distinct(list)) == length(list) && alltrue([for a in list : can(regex("^(https://\\S+|[^@:\\s]+@[^@\\s]+)$", a))])])
    error_message = "subscribers: each must be an email address or an https URL, and none may appear twice for one urgency."
  }
}

variable "runbook" {
  description = "Address of your copy of RUNBOOK.md, to which alerts link."
  type        = string
  default     = "RUNBOOK.md"
}

variable "verifies_backups" {
  description = "Whether the weekly check of backups runs in this region."
  type        = bool
  default     = true
}
