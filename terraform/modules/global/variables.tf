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

variable "domain" {
  description = "Public zone of the deployment, such as clock.example.com. Its parent must delegate to the zone's name servers."
  type        = string
  validation {
    condition     = can(regex("^([a-z0-9]([a-z0-9-]*[a-z0-9])?\\.)+[a-z]{2,}$", var.domain))
    error_message = "domain: must be a domain name in lower case, without a dot at its end."
  }
  validation {
    condition     = length(var.domain) <= 49
    error_message = "domain: must have at most 49 characters, not ${length(var.domain)}. A certificate's name takes 64, and a region such as ap-southeast-1 comes before the domain."
  }
}

variable "primary" {
  description = "Region of what exists only once: the key from which the other regions' keys are made, uploaded artifacts, static files. It changes only when the region is lost for good: docs/operations/regions.md#replace-a-lost-primary-region."
  type        = string
  validation {
    condition     = contains(var.regions, var.primary)
    error_message = "primary: ${var.primary} is none of the regions ${join(", ", var.regions)}."
  }
}

variable "lost_key" {
  description = "ARN of the first key, when its region is lost for good. The other regions' keys work without it."
  type        = string
  default     = ""
}

variable "regions" {
  description = "All regions, in any order."
  type        = list(string)
  validation {
    condition     = length(var.regions) > 0 && length(distinct(var.regions)) == length(var.regions)
    error_message = "regions: must name at least one region, and none twice."
  }
}

variable "retired" {
  description = "Regions that were removed and whose backups are still kept: their buckets, and the key that reads them."
  type        = list(string)
  default     = []
  validation {
    condition     = length(setintersection(var.retired, var.regions)) == 0
    error_message = "retired: a region is either in service or retired."
  }
}

variable "backup_days" {
  description = "For how many days only an administrator can delete a backup."
  type        = number
  default     = 35
  validation {
    condition     = var.backup_days >= 7
    error_message = "backup_days: must be at least 7: a full backup and all that build on it."
  }
  validation {
    condition     = var.backup_days <= 36500 && floor(var.backup_days) == var.backup_days
    error_message = "backup_days: must be a whole number up to 36500, the longest lock that S3 takes."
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
