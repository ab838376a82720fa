# Logs of one kind of machine in CloudWatch Logs. They outlive the machine: AWS terminates a node that does not start.

variable "group" {
  description = "Name of the log group."
  type        = string
}

variable "role" {
  description = "Role of the machines."
  type        = string
}

variable "files" {
  description = "Files to send besides the journal and the output of the first boot."
  type        = list(string)
  default     = []
}

resource "aws_cloudwatch_log_group" "main" {
  name              = var.group
  retention_in_days = 30 # errors name companies and employees, and an erasure does not reach logs
}

# A machine can add lines, and can neither read nor delete any.
resource "aws_iam_role_policy" "logs" {
  name = "logs"
  role = var.role
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect = "Allow", Action = ["logs:CreateLogStream", "logs:PutLogEvents", "logs:DescribeLogStreams"], Resource = ["${aws_cloudwatch_log_group.main.arn}:*"]
    }]
  })
}

output "write_files" {
  description = "Files for cloud-init. The machine must start ship-logs.service."
  value = [
    { path = "/etc/systemd/system/ship-logs.service", content = file("${path.module}/ship-logs.service") },
    { path = "/etc/ship-logs.json", content = jsonencode({ logs = { logs_collected = { files = { collect_list = [
      for path in concat(["/var/log/messages", "/var/log/cloud-init-output.log"], var.files) :
      { file_path = path, log_group_name = var.group, log_stream_name = "{instance_id}/${basename(path)}" }
    ] } } } }) },
  ]
  depends_on = [aws_iam_role_policy.logs] # so that a machine whose first boot fails can already report why
}
