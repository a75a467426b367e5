# The alerts that look at hours and days, in coarser steps.

rule_files:
  - abad.rules.yml
  - abad.alerts.yml

evaluation_interval: 30m
group_eval_order: # the alerts see what was recorded at the same time
  - abad
  - abad-availability
  - abad-latency
  - abad-cluster
  - abad-objectives
  - abad-peers
  - abad-node
  - abad-disk
  - abad-followers

tests:
  - interval: 30m
    input_series:
      - series: 'abad_build_info{job="abad",instance="a:1",version="1"}'
        values: '1x96'
      - series: 'abad_build_info{job="abad",instance="b:1",version="1"}'
        values: '1x9 _x87'
      - series: 'abad_build_info{job="abad",instance="b:1",version="2"}'
        values: '_x10 1x86'
    alert_rule_test:
      - eval_time: 4h
        alertname: AbadVersionsDiffer
        exp_alerts: []
      - eval_time: 20h
        alertname: AbadVersionsDiffer
        exp_alerts: []
      - eval_time: 40h
        alertname: AbadVersionsDiffer
        exp_alerts:
          - exp_labels:
              severity: "info"
              job: "abad"
            exp_annotations:
              summary: "nodes of abad run different versions"
              description: "A rolling upgrade has not been completed."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadversionsdiffer
  # Eight times the budget, for hours.
  - interval: 30m
    input_series:
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="accepted"}'
        values: '0+992x40'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="busy"}'
        values: '0+8x40'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="stopped"}'
        values: '0x40'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="too_large"}'
        values: '0+100x40'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="waiting"}'
        values: '0x40'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="bodies"}'
        values: '0x40'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="readers"}'
        values: '0+100x40'
    alert_rule_test:
      - eval_time: 16h
        alertname: AbadRefusesMuch
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "abad is refusing many submissions"
              description: "0.8% of submissions are being refused. The objective is 99.9% accepted over 30 days."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadrefusesmuch
  - interval: 30m
    input_series:
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="accepted"}'
        values: '0+998x160'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="busy"}'
        values: '0+2x160'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="stopped"}'
        values: '0x160'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="too_large"}'
        values: '0+100x160'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="waiting"}'
        values: '0x160'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="bodies"}'
        values: '0x160'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="readers"}'
        values: '0+100x160'
    alert_rule_test:
      - eval_time: 79h
        alertname: AbadRefusesSome
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
            exp_annotations:
              summary: "abad is burning its error budget too fast"
              description: "0.2% of submissions were refused in the last three days."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadrefusessome
  - interval: 30m
    input_series:
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="accepted"}'
        values: '0+9995x160'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="busy"}'
        values: '0+5x160'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="stopped"}'
        values: '0x160'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="too_large"}'
        values: '0+100x160'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="waiting"}'
        values: '0x160'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="bodies"}'
        values: '0x160'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="readers"}'
        values: '0+100x160'
    alert_rule_test:
      - eval_time: 79h
        alertname: AbadRefusesSome
        exp_alerts: []
  - interval: 30m
    input_series:
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="1"}'
        values: '0+95x160'
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+100x160'
      - series: 'abad_commit_latency_seconds_count{job="abad",instance="a:1"}'
        values: '0+100x160'
    alert_rule_test:
      - eval_time: 79h
        alertname: AbadSlowSome
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
            exp_annotations:
              summary: "abad is burning its latency budget too fast"
              description: "5% of values took longer than one second to commit in the last three days."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadslowsome
  - interval: 30m
    input_series:
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="1"}'
        values: '0+996x160'
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+1000x160'
      - series: 'abad_commit_latency_seconds_count{job="abad",instance="a:1"}'
        values: '0+1000x160'
    alert_rule_test:
      - eval_time: 79h
        alertname: AbadSlowSome
        exp_alerts: []
  - interval: 30m
    input_series:
      - series: 'abad_store_free_bytes{job="abad",instance="a:1"}'
        values: '10737418240-53687091x100'
      - series: 'abad_store_min_free_bytes{job="abad",instance="a:1"}'
        values: '268435456x100'
    alert_rule_test:
      - eval_time: 30m
        alertname: AbadDiskFills
        exp_alerts: []
      - eval_time: 10h
        alertname: AbadDiskFills
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "the disk of a:1 will be full within four days"
              description: "Free space is 9GiB."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abaddiskfills
  - interval: 30m
    input_series:
      - series: 'abad_store_free_bytes{job="abad",instance="a:1"}'
        values: '1099511627776-26843545x100'
      - series: 'abad_store_min_free_bytes{job="abad",instance="a:1"}'
        values: '268435456x100'
    alert_rule_test:
      - eval_time: 10h
        alertname: AbadDiskFills
        exp_alerts: []
  # A new node fills some GiB in its first hour, and then no more.
  - interval: 30m
    input_series:
      - series: 'abad_store_free_bytes{job="abad",instance="a:1"}'
        values: '42949672960-1073741824x2 40802189312x100'
      - series: 'abad_store_min_free_bytes{job="abad",instance="a:1"}'
        values: '268435456x100'
    alert_rule_test:
      - eval_time: 150m
        alertname: AbadDiskFills
        exp_alerts: []
      - eval_time: 10h
        alertname: AbadDiskFills
        exp_alerts: []
