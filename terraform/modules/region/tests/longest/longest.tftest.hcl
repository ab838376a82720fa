mock_provider "aws" {
  source = "../../../../testing"
}

run "a_first_apply" {}

override_data {
  target = module.region.data.terraform_remote_state.global
  values = {
    outputs = {
      global = {
        zone_id       = "Z0PUBLIC"
        internal_zone = { name = "internal.a-domain-of-forty-nine-characters.abc.example.com", id = "Z0INTERNAL" }
        keys          = { ap-southeast-1 = "arn:aws:kms:ap-southeast-1:123456789012:key/mrk-00000000000000000000000000000000" }
        artifacts     = { ap-southeast-1 = "punchclock-artifacts-123456789012-ap-southeast-1" }
        topics        = { page = "arn:aws:sns:us-east-1:123456789012:page", ticket = "arn:aws:sns:us-east-1:123456789012:ticket" }
        backups = {
          ap-northeast-1 = "punchclock-backup-123456789012-ap-northeast-1"
          ap-southeast-1 = "punchclock-backup-123456789012-ap-southeast-1"
          ap-northeast-2 = "punchclock-backup-123456789012-ap-northeast-2"
          aa-southeast-1 = "punchclock-backup-123456789012-aa-southeast-1"
          ab-southeast-1 = "punchclock-backup-123456789012-ab-southeast-1"
          ac-southeast-1 = "punchclock-backup-123456789012-ac-southeast-1"
          ad-southeast-1 = "punchclock-backup-123456789012-ad-southeast-1"
          ae-southeast-1 = "punchclock-backup-123456789012-ae-southeast-1"
          af-southeast-1 = "punchclock-backup-123456789012-af-southeast-1"
          ag-southeast-1 = "punchclock-backup-123456789012-ag-southeast-1"
          ah-southeast-1 = "punchclock-backup-123456789012-ah-southeast-1"
          ai-southeast-1 = "punchclock-backup-123456789012-ai-southeast-1"
          aj-southeast-1 = "punchclock-backup-123456789012-aj-southeast-1"
          ak-southeast-1 = "punchclock-backup-123456789012-ak-southeast-1"
          al-southeast-1 = "punchclock-backup-123456789012-al-southeast-1"
          am-southeast-1 = "punchclock-backup-123456789012-am-southeast-1"
        }
      }
    }
  }
}

override_data {
  target = module.region.module.network.data.aws_vpcs.peer
  values = { ids = ["vpc-0000000000000000a"] }
}

override_resource {
  target = module.global.aws_acm_certificate.static
  values = {
    arn = "arn:aws:acm:us-east-1:123456789012:certificate/00000000-0000-0000-0000-000000000000"
    domain_validation_options = [
      { domain_name = "static.a-domain-of-forty-nine-characters.abc.example.com", resource_record_name = "_0.static.a-domain-of-forty-nine-characters.abc.example.com", resource_record_type = "CNAME", resource_record_value = "_0.acm-validations.aws" },
      { domain_name = "a-domain-of-forty-nine-characters.abc.example.com", resource_record_name = "_0.a-domain-of-forty-nine-characters.abc.example.com", resource_record_type = "CNAME", resource_record_value = "_0.acm-validations.aws" },
    ]
  }
}

override_resource {
  target = module.region.module.nodes.aws_acm_certificate.public
  values = {
    arn = "arn:aws:acm:us-east-1:123456789012:certificate/00000000-0000-0000-0000-000000000000"
    domain_validation_options = [
      { domain_name = "ap-southeast-1.a-domain-of-forty-nine-characters.abc.example.com", resource_record_name = "_0.ap-southeast-1.a-domain-of-forty-nine-characters.abc.example.com", resource_record_type = "CNAME", resource_record_value = "_0.acm-validations.aws" },
    ]
  }
}

# The shared mocks give all resources of a type one ARN, so a policy that names the wrong one would pass.

override_resource {
  target = module.global.aws_kms_replica_key.other["ap-southeast-1"]
  values = { arn = "arn:aws:kms:ap-southeast-1:123456789012:key/mrk-00000000000000000000000000000000" }
}

override_resource {
  target = module.global.aws_s3_bucket.main["artifacts ap-northeast-1"]
  values = { arn = "arn:aws:s3:::punchclock-artifacts-123456789012-ap-northeast-1" }
}

override_resource {
  target = module.global.aws_s3_bucket.main["artifacts ap-southeast-1"]
  values = { arn = "arn:aws:s3:::punchclock-artifacts-123456789012-ap-southeast-1" }
}

override_resource {
  target = module.region.module.observability.aws_sns_topic.urgency["page"]
  values = { arn = "arn:aws:sns:ap-southeast-1:123456789012:page" }
}

override_resource {
  target = module.region.module.observability.aws_sns_topic.urgency["ticket"]
  values = { arn = "arn:aws:sns:ap-southeast-1:123456789012:ticket" }
}
