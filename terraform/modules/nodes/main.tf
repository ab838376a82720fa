# The nodes of one region. A node has no state: a broken node is replaced.

data "aws_caller_identity" "me" {}

locals {
  prefix  = "${var.deployment}-${var.name}"
  group   = "${local.prefix}-nodes" # known before the group is, which names itself to its machines
  logs    = "/${var.deployment}/nodes"
  account = data.aws_caller_identity.me.account_id
  zones   = sort(keys(var.private_subnets))
  secrets = ["${var.name}/node", "gossip", "database/node"]

  # The balancer takes a node out after two failed checks, five seconds apart. A punch may take as
  # long as its deadline. systemd waits longer than both.
  drain_delay  = 15
  deadline     = 15
  stop_timeout = 35
  kill_after   = tonumber(regex("TimeoutStopSec=([0-9]+)", local.unit)[0])

  settings = templatefile("${path.module}/files/node.yaml.tftpl", {
    deployment           = var.deployment, region = var.name, domain = var.domain, tokens = var.tokens
    hosts                = concat([var.domain], [for r in var.regions : "${r}.${var.domain}"]) # where pages come from
    seeds                = [for r in var.regions : "seeds.${r}.${var.internal_zone.name}:7946"]
    database_url         = length(var.database_hosts) == 0 ? "" : "postgres://punchclock_node@${join(",", var.database_hosts)}/clock?sslmode=verify-full&sslrootcert=/run/punchclock/secrets/database-ca.crt&sslcert=/run/punchclock/secrets/client.punchclock_node.crt&sslkey=/run/punchclock/secrets/client.punchclock_node.key"
    connections_per_home = var.connections_per_home
    identity_providers   = var.identity_providers
    settings             = var.settings
    sign_in              = var.sign_in == null ? {} : tomap(var.sign_in)
    drain_delay          = local.drain_delay, deadline = local.deadline, stop_timeout = local.stop_timeout
  })
  unit = file("${path.module}/files/punchclock.service") # the packages have the same file
  unit_aws = templatefile("${path.module}/files/aws.conf", {
    deployment = var.deployment, region = var.name, trace_ratio = var.trace_ratio
    collector  = "http://collector.${var.name}.${var.internal_zone.name}:4318"
  })
  artifact = "punchclock/${var.release.version}/punchclock-linux-arm64"
  user_data = join("\n", ["#cloud-config", jsonencode({
    users = ["default", { name = "punchclock", system = true, no_create_home = true, shell = "/sbin/nologin" }]
    write_files = concat(module.logs.write_files, [
      { path = "/usr/local/bin/fetch-artifact", permissions = "0755", content = file("${path.module}/../../machine/fetch-artifact") },
      { path = "/usr/local/bin/fetch-secrets", permissions = "0755", content = file("${path.module}/../../machine/fetch-secrets") },
      { path = "/usr/local/bin/node-prepare", permissions = "0755", content = file("${path.module}/files/node-prepare") },
      { path = "/usr/local/bin/node-secrets", permissions = "0755", content = templatefile("${path.module}/files/node-secrets", {
        region = var.name, secrets = join(" ", [for s in local.secrets : "${var.deployment}/${s}"])
      }) },
      { path = "/usr/local/bin/node-started", permissions = "0755", content = templatefile("${path.module}/files/node-started", {
        region = var.name, group = local.group, url = "https://${var.name}.${var.domain}"
      }) },
      { path = "/etc/punchclock/node.yaml", permissions = "0644", content = local.settings },
      { path = "/etc/systemd/system/punchclock.service", content = local.unit },
      { path = "/etc/systemd/system/punchclock.service.d/aws.conf", content = local.unit_aws },
      { path = "/etc/systemd/system/node-secrets.service", content = file("${path.module}/files/node-secrets.service") },
      { path = "/etc/systemd/system/node-secrets.timer", content = file("${path.module}/files/node-secrets.timer") },
    ])
    runcmd = [
      "systemctl start --no-block ship-logs.service",
      "ARTIFACTS='${var.artifacts}' AWS_DEFAULT_REGION='${var.name}' /usr/local/bin/fetch-artifact '${local.artifact}' '${var.release.sha256}' /usr/bin/punchclock",
      "chmod 755 /usr/bin/punchclock",
      "systemctl daemon-reload",
      "systemctl enable --now --no-block punchclock.service node-secrets.timer",
      "/usr/local/bin/node-started",
    ]
  })])
}

resource "aws_launch_template" "node" {
  name                   = local.group
  image_id               = var.image
  instance_type          = var.instance_type
  vpc_security_group_ids = [var.security_groups["nodes"]]
  user_data              = base64gzip(local.user_data)
  update_default_version = true

  iam_instance_profile {
    arn = aws_iam_instance_profile.node.arn
  }

  metadata_options {
    http_endpoint               = "enabled"
    http_tokens                 = "required"
    http_put_response_hop_limit = 1
  }

  block_device_mappings {
    device_name = "/dev/xvda"
    ebs {
      volume_type = "gp3"
      volume_size = 10
      encrypted   = true # by AWS's own key: there is nothing of ours on it
    }
  }

  monitoring {
    enabled = true # target tracking by the minute
  }

  tag_specifications {
    resource_type = "instance"
    tags          = { Name = local.group, "punchclock:deployment" = var.deployment, "punchclock:role" = "node" }
  }
}

resource "aws_autoscaling_group" "node" {
  name                = local.group
  min_size            = var.size.least
  max_size            = var.size.most
  vpc_zone_identifier = [for zone in local.zones : var.private_subnets[zone]]
  target_group_arns   = [aws_lb_target_group.public.arn, aws_lb_target_group.seeds.arn, aws_lb_target_group.operations.arn]
  # EC2's view, not the balancer's. A region that is evacuated, or whose database is away, has only
  # nodes that are not ready. Replacing them all helps no one.
  health_check_type         = "EC2"
  health_check_grace_period = 0
  default_instance_warmup   = 60
  wait_for_capacity_timeout = "0" # terraform_data.healthy waits, and says more when it fails
  capacity_rebalance        = false
  metrics_granularity       = "1Minute"
  enabled_metrics           = ["GroupInServiceInstances", "GroupDesiredCapacity", "GroupMinSize"]

  launch_template {
    id      = aws_launch_template.node.id
    version = aws_launch_template.node.latest_version
  }

  # Made in the same step as the group: the first machines would start without it.
  initial_lifecycle_hook {
    name                 = "started"
    lifecycle_transition = "autoscaling:EC2_INSTANCE_LAUNCHING"
    heartbeat_timeout    = 900
    default_result       = "ABANDON"
  }

  lifecycle {
    # The peaks and the load set the sizes. The group takes a new template only from files/roll-out.
    ignore_changes = [min_size, desired_capacity, launch_template]
    precondition {
      condition     = length(local.actions) <= 125
      error_message = "peaks: they need ${length(local.actions)} scheduled actions, and AWS takes 125 for a group. Let peaks that are alike share their times."
    }
  }

  depends_on = [aws_iam_role_policy.node, aws_iam_role_policy_attachment.ssm]
}

# The provider would write the new template into the group before it replaces a node. Then AWS has nothing to roll back
# to, and each morning's new nodes would start a release that does not work.
resource "terraform_data" "roll_out" {
  triggers_replace = { version = aws_launch_template.node.latest_version, least = var.size.least }

  provisioner "local-exec" {
    command = "${path.module}/files/roll-out"
    environment = {
      REGION    = var.name, GROUP = aws_autoscaling_group.node.name, TEMPLATE = aws_launch_template.node.id, VERSION = aws_launch_template.node.latest_version
      LEAST     = var.size.least, PEAKS = length(local.actions)
      WORKSPACE = local.prefix # by its alias: the workspace is made after the nodes
    }
  }
}

# A failure taints this resource, so the next apply waits again.
resource "terraform_data" "healthy" {
  triggers_replace = { roll_out = terraform_data.roll_out.id, group = aws_autoscaling_group.node.arn }

  provisioner "local-exec" {
    command = "${path.module}/files/await-nodes"
    environment = {
      REGION = var.name, GROUP = local.group, TARGETS = aws_lb_target_group.public.arn, LEAST = var.size.least, LOGS = local.logs
    }
  }

  depends_on = [aws_lb_listener.public] # a balancer checks only the targets of a listener
}

resource "aws_iam_role" "node" {
  name = local.group
  assume_role_policy = jsonencode({
    Version   = "2012-10-17"
    Statement = [{ Effect = "Allow", Action = "sts:AssumeRole", Principal = { Service = "ec2.amazonaws.com" } }]
  })
}

resource "aws_iam_instance_profile" "node" {
  name = local.group
  role = aws_iam_role.node.name
}

resource "aws_iam_role_policy_attachment" "ssm" {
  role       = aws_iam_role.node.name
  policy_arn = "arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"
}

resource "aws_iam_role_policy" "node" {
  name = "node"
  role = aws_iam_role.node.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      { Sid = "Artifact", Effect = "Allow", Action = ["s3:GetObject"], Resource = ["arn:aws:s3:::${var.artifacts}/punchclock/*"] },
      # Secrets Manager ends each name with six characters of its own.
      { Sid = "Secrets", Effect = "Allow", Action = ["secretsmanager:GetSecretValue"], Resource = [for s in local.secrets : "arn:aws:secretsmanager:${var.name}:${local.account}:secret:${var.deployment}/${s}-??????"] },
      { Sid = "Key", Effect = "Allow", Action = ["kms:Decrypt"], Resource = [var.key_arn] },
      { Sid = "Started", Effect = "Allow", Action = ["autoscaling:CompleteLifecycleAction"], Resource = ["arn:aws:autoscaling:${var.name}:${local.account}:autoScalingGroup:*:autoScalingGroupName/${local.group}"] },
    ]
  })
}

module "logs" {
  source = "../observability/logs"
  group  = local.logs
  role   = aws_iam_role.node.id
}
