# Recording rules for the alerts and the dashboard. Each job is one cluster and may include followers.
#
# This file also defines the two objectives: which submissions count as refused, and
# that a value should be in a block within one second. To change the latter, replace
# 1|1.0 with another bucket of abad_commit_latency_seconds. (Prometheus 3 writes 1.0.)

groups:
  - name: abad
    rules:
      # Which targets are followers. A target that is down keeps its last known role.
      - record: instance:abad_follower:info
        expr: max by (job, instance) (abad_follower_info or (instance:abad_follower:info and on (job, instance) up == 0))
      - record: job:abad_ready:sum
        expr: sum by (job) (abad_ready unless on (job, instance) instance:abad_follower:info)
      - record: job:abad_nodes_needed:max
        expr: max by (job) (abad_nodes_needed)
      # Each node counts all blocks and values, so take the highest count.
      - record: job:abad_values:rate5m
        expr: max by (job) (rate(abad_values_total[5m]))
      - record: job:abad_blocks:rate5m
        expr: max by (job) (rate(abad_blocks_total[5m]))
      - record: job:abad_committed_bytes:rate5m
        expr: max by (job) (rate(abad_committed_bytes_total[5m]))
      - record: job:abad_commit_latency_seconds:p50_5m
        expr: histogram_quantile(0.5, sum by (job, le) (rate(abad_commit_latency_seconds_bucket[5m])))
      - record: job:abad_commit_latency_seconds:p99_5m
        expr: histogram_quantile(0.99, sum by (job, le) (rate(abad_commit_latency_seconds_bucket[5m])))

  # Availability: the share of valid submissions that were refused, by the node (busy,
  # stopped) or by a limit of its API.
  - name: abad-availability
    rules:
      - record: job:abad_refused:ratio_rate5m
        expr: |
          (
              sum by (job) (rate(abad_submissions_total{outcome=~"busy|stopped"}[5m]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[5m]) unless on (job, instance) instance:abad_follower:info)
          ) / (
              sum by (job) (rate(abad_submissions_total{outcome=~"accepted|busy|stopped"}[5m]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[5m]) unless on (job, instance) instance:abad_follower:info)
          )
      - record: job:abad_refused:ratio_rate30m
        expr: |
          (
              sum by (job) (rate(abad_submissions_total{outcome=~"busy|stopped"}[30m]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[30m]) unless on (job, instance) instance:abad_follower:info)
          ) / (
              sum by (job) (rate(abad_submissions_total{outcome=~"accepted|busy|stopped"}[30m]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[30m]) unless on (job, instance) instance:abad_follower:info)
          )
      - record: job:abad_refused:ratio_rate1h
        expr: |
          (
              sum by (job) (rate(abad_submissions_total{outcome=~"busy|stopped"}[1h]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[1h]) unless on (job, instance) instance:abad_follower:info)
          ) / (
              sum by (job) (rate(abad_submissions_total{outcome=~"accepted|busy|stopped"}[1h]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[1h]) unless on (job, instance) instance:abad_follower:info)
          )
      - record: job:abad_refused:ratio_rate6h
        expr: |
          (
              sum by (job) (rate(abad_submissions_total{outcome=~"busy|stopped"}[6h]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[6h]) unless on (job, instance) instance:abad_follower:info)
          ) / (
              sum by (job) (rate(abad_submissions_total{outcome=~"accepted|busy|stopped"}[6h]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[6h]) unless on (job, instance) instance:abad_follower:info)
          )
      - record: job:abad_refused:ratio_rate3d
        expr: |
          (
              sum by (job) (rate(abad_submissions_total{outcome=~"busy|stopped"}[3d]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[3d]) unless on (job, instance) instance:abad_follower:info)
          ) / (
              sum by (job) (rate(abad_submissions_total{outcome=~"accepted|busy|stopped"}[3d]))
            + sum by (job) (rate(abad_api_refused_total{limit=~"waiting|bodies"}[3d]) unless on (job, instance) instance:abad_follower:info)
          )

  # Latency: the share of committed values that took longer than one second.
  - name: abad-latency
    rules:
      - record: job:abad_slow:ratio_rate5m
        expr: |
          1 - sum by (job) (rate(abad_commit_latency_seconds_bucket{le=~"1|1.0"}[5m]))
            / sum by (job) (rate(abad_commit_latency_seconds_count[5m]))
      - record: job:abad_slow:ratio_rate30m
        expr: |
          1 - sum by (job) (rate(abad_commit_latency_seconds_bucket{le=~"1|1.0"}[30m]))
            / sum by (job) (rate(abad_commit_latency_seconds_count[30m]))
      - record: job:abad_slow:ratio_rate1h
        expr: |
          1 - sum by (job) (rate(abad_commit_latency_seconds_bucket{le=~"1|1.0"}[1h]))
            / sum by (job) (rate(abad_commit_latency_seconds_count[1h]))
      - record: job:abad_slow:ratio_rate6h
        expr: |
          1 - sum by (job) (rate(abad_commit_latency_seconds_bucket{le=~"1|1.0"}[6h]))
            / sum by (job) (rate(abad_commit_latency_seconds_count[6h]))
      - record: job:abad_slow:ratio_rate3d
        expr: |
          1 - sum by (job) (rate(abad_commit_latency_seconds_bucket{le=~"1|1.0"}[3d]))
            / sum by (job) (rate(abad_commit_latency_seconds_count[3d]))
