# Queries that were written for release ce74aa8 find today's series.
rule_files:
  - ../compat/ce74aa8.yaml
tests:
  - interval: 1m
    input_series:
      - series: http_server_request_duration_seconds_count{job="punchclock",http_request_method="POST",http_route="/v1/punches"}
        values: "7"
      - series: punchclock_queue_length{home_region="eu-west"}
        values: "3"
    promql_expr_test:
      - expr: sum(punchclock_http_duration_seconds_count{route="POST /v1/punches"})
        exp_samples: [{value: 7}]
      - expr: sum(punchclock_lane_depth{home_region="eu-west"})
        exp_samples: [{value: 3}]
