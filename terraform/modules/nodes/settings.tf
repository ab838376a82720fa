# Node settings that the module has no variable for, including e-mail. Only what the user gives is written, because a
# node refuses a setting that its release does not know.

variable "settings" {
  description = "Further keys of the nodes' settings file, with values as on the command line. User data is readable, so put no secret here. With mail-user, nodes read the file mail-password that scripts/aws-secrets stores."
  type        = map(string)
  default     = {}
  nullable    = false
  validation {
    condition     = alltrue([for name, value in var.settings : can(regex("^[a-z][a-z0-9-]*$", name)) && value != null])
    error_message = "settings: each needs a name such as log-level and a value, unlike ${jsonencode([for name, value in var.settings : name if !can(regex("^[a-z][a-z0-9-]*$", name)) || value == null])}."
  }
  validation {
    condition     = length(setintersection(keys(var.settings), local.own_settings)) == 0
    error_message = "settings: remove ${join(", ", setintersection(keys(var.settings), local.own_settings))}, which the module sets itself. See terraform/deploy.md, \"E-mail and other settings\"."
  }
  validation {
    condition     = !anytrue([for name in keys(var.settings) : startswith(name, "mail-")]) || length(setsubtract(["mail-server", "mail-from"], keys(var.settings))) == 0
    error_message = "settings: e-mail needs both mail-server and mail-from."
  }
  validation {
    condition     = lookup(var.settings, "seal-key-file", local.seal_key_file) == local.seal_key_file
    error_message = "settings: seal-key-file must be ${local.seal_key_file}, where nodes get the file seal.key that scripts/aws-secrets stores."
  }
}

locals {
  seal_key_file = "/run/punchclock/secrets/seal.key"
  own_settings = concat(
    flatten(regexall("(?m)^([a-z-]+):", file("${path.module}/files/node.yaml.tftpl"))),
    ["sign-in-client-id", "sign-in-authorize-url", "sign-in-token-url", "sign-in-scope"],
    ["peer-advertise", "gossip-advertise"], # by files/node-prepare
  )
}
