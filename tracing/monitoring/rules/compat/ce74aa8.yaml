# Records the metric names of release ce74aa8 from today's metrics. Load it only while your own dashboards or alerts use
# these names, because it doubles their series. See docs/reference/compatibility.md.
groups:
  - name: punchclock-ce74aa8
    rules:
      - record: punchclock_http_duration_seconds_bucket
        expr: label_join(http_server_request_duration_seconds_bucket{job="punchclock"}, "route", " ", "http_request_method", "http_route")
      - record: punchclock_http_duration_seconds_sum
        expr: label_join(http_server_request_duration_seconds_sum{job="punchclock"}, "route", " ", "http_request_method", "http_route")
      - record: punchclock_http_duration_seconds_count
        expr: label_join(http_server_request_duration_seconds_count{job="punchclock"}, "route", " ", "http_request_method", "http_route")
      - record: punchclock_lane_wait_seconds_bucket
        expr: punchclock_queue_wait_duration_seconds_bucket
      - record: punchclock_lane_wait_seconds_sum
        expr: punchclock_queue_wait_duration_seconds_sum
      - record: punchclock_lane_wait_seconds_count
        expr: punchclock_queue_wait_duration_seconds_count
      - record: punchclock_lane_flush_seconds_bucket
        expr: punchclock_batch_write_duration_seconds_bucket
      - record: punchclock_lane_flush_seconds_sum
        expr: punchclock_batch_write_duration_seconds_sum
      - record: punchclock_lane_flush_seconds_count
        expr: punchclock_batch_write_duration_seconds_count
      - record: punchclock_lane_batch_bucket
        expr: punchclock_batch_size_bucket
      - record: punchclock_lane_batch_sum
        expr: punchclock_batch_size_sum
      - record: punchclock_lane_batch_count
        expr: punchclock_batch_size_count
      - record: punchclock_lane_refused_total
        expr: punchclock_queue_rejected_total
      - record: punchclock_lane_depth
        expr: punchclock_queue_length
      - record: punchclock_lane_memory_bytes
        expr: punchclock_queue_size_bytes
      - record: punchclock_lane_circuit_open
        expr: punchclock_batch_circuit_open
      - record: punchclock_dispatch_hops_total
        expr: punchclock_peer_forwarded_total
      - record: punchclock_dispatch_not_home_total
        expr: punchclock_dispatch_stale_home_total
      - record: punchclock_database_punches_arriving_total
        expr: punchclock_database_punches_in_transit_total
      - record: punchclock_node_switches_age_seconds
        expr: punchclock_database_last_success_age_seconds
      - record: punchclock_move_differing_total
        expr: punchclock_move_conflicts_total
      - record: punchclock_certificate_refused_total
        expr: punchclock_tls_handshake_failures_total
      - record: punchclock_certificate_rejected_total
        expr: punchclock_certificate_reload_failures_total
      - record: punchclock_gossip_health
        expr: punchclock_gossip_awareness
      - record: punchclock_gossip_keyring_differing
        expr: punchclock_gossip_keys_mismatch
      - record: punchclock_gossip_keyring_readings_total
        expr: punchclock_gossip_keys_reloads_total
      - record: punchclock:lane_wait_seconds:p99
        expr: punchclock:queue_wait_seconds:p99
