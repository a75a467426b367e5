# Every alert fires when it should, and not when it should not.
#     promtool test rules abad.alerts.test.yml abad.slow.test.yml

rule_files:
  - abad.rules.yml
  - abad.alerts.yml

evaluation_interval: 1m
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
  - interval: 1m
    input_series:
      - series: 'up{job="abad",instance="a:1"}'
        values: '1x5 0x10'
      - series: 'up{job="abad",instance="b:1"}'
        values: '1x5 0x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadUnseen
        exp_alerts: []
      - eval_time: 9m
        alertname: AbadUnseen
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "Prometheus cannot reach any node of abad"
              description: "All nodes are down, Prometheus is cut off from them, or it has no job whose name begins with abad."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadunseen
  # There is no such job at all.
  - interval: 1m
    input_series:
      - series: 'up{job="other",instance="a:1"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadUnseen
        exp_alerts:
          - exp_labels:
              severity: "critical"
            exp_annotations:
              summary: "Prometheus cannot reach any node of "
              description: "All nodes are down, Prometheus is cut off from them, or it has no job whose name begins with abad."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadunseen
  # One is enough.
  - interval: 1m
    input_series:
      - series: 'up{job="abad",instance="a:1"}'
        values: '1x10'
      - series: 'up{job="abad",instance="b:1"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 9m
        alertname: AbadUnseen
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_ready{job="abad",instance="a:1"}'
        values: '1x60'
      - series: 'abad_ready{job="abad",instance="b:1"}'
        values: '1x60'
      - series: 'abad_ready{job="abad",instance="c:1"}'
        values: '1x5 0x55'
      - series: 'abad_ready{job="abad",instance="d:1"}'
        values: '1x20 0x40'
      - series: 'abad_nodes_needed{job="abad",instance="a:1"}'
        values: '3x60'
      - series: 'abad_nodes{job="abad",instance="a:1"}'
        values: '4x60'
    alert_rule_test:
      - eval_time: 4m
        alertname: AbadCannotDecide
        exp_alerts: []
      - eval_time: 15m
        alertname: AbadCannotDecide
        exp_alerts: []
      - eval_time: 25m
        alertname: AbadCannotDecide
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "abad has lost its quorum"
              description: "Only 2 nodes are ready, fewer than the quorum of n-f. No blocks are committed until more nodes are ready."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadcannotdecide
  - interval: 1m
    input_series:
      - series: 'abad_ready{job="abad",instance="a:1"}'
        values: '1x60'
      - series: 'abad_ready{job="abad",instance="b:1"}'
        values: '1x60'
      - series: 'abad_ready{job="abad",instance="c:1"}'
        values: '1x60'
      - series: 'abad_ready{job="abad",instance="d:1"}'
        values: '1x5 0x55'
      - series: 'abad_nodes_needed{job="abad",instance="a:1"}'
        values: '3x60'
      - series: 'abad_nodes{job="abad",instance="a:1"}'
        values: '4x60'
    alert_rule_test:
      - eval_time: 4m
        alertname: AbadNoSpare
        exp_alerts: []
      - eval_time: 8m
        alertname: AbadNoSpare
        exp_alerts: []
      - eval_time: 15m
        alertname: AbadNoSpare
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
            exp_annotations:
              summary: "abad cannot tolerate another node failure"
              description: "Exactly n-f nodes are ready. If one more fails, the cluster stops committing blocks."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadnospare
  # A cluster of three never had one to spare.
  - interval: 1m
    input_series:
      - series: 'abad_ready{job="abad",instance="a:1"}'
        values: '1x60'
      - series: 'abad_ready{job="abad",instance="b:1"}'
        values: '1x60'
      - series: 'abad_ready{job="abad",instance="c:1"}'
        values: '1x60'
      - series: 'abad_nodes_needed{job="abad",instance="a:1"}'
        values: '3x60'
      - series: 'abad_nodes{job="abad",instance="a:1"}'
        values: '3x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: AbadNoSpare
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'up{job="abad",instance="a:1"}'
        values: '1x5 0x20'
      - series: 'up{job="abad",instance="b:1"}'
        values: '1x30'
    alert_rule_test:
      - eval_time: 6m
        alertname: AbadNodeDown
        exp_alerts: []
      - eval_time: 12m
        alertname: AbadNodeDown
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "Prometheus cannot reach a:1"
              description: "The node or its API is down, or the network path to it has failed."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadnodedown
  - interval: 1m
    input_series:
      - series: 'abad_ready{job="abad",instance="a:1"}'
        values: '1x5 0x20'
    alert_rule_test:
      - eval_time: 8m
        alertname: AbadNotReady
        exp_alerts: []
      - eval_time: 15m
        alertname: AbadNotReady
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 is running but not ready"
              description: "GET /readyz on that node reports the reason."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadnotready
  - interval: 1m
    input_series:
      - series: 'abad_own_oldest_seconds{job="abad",instance="a:1"}'
        values: '0x5 60 120 180 240 300 0x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: AbadStalled
        exp_alerts: []
      - eval_time: 9m
        alertname: AbadStalled
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "values submitted to a:1 are not being committed"
              description: "The oldest pending value has been waiting for 4m 0s."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadstalled
      - eval_time: 15m
        alertname: AbadStalled
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_height{job="abad",instance="a:1"}'
        values: '0+20x30'
      - series: 'abad_certified_height{job="abad",instance="a:1"}'
        values: '0+20x3 60x30'
    alert_rule_test:
      - eval_time: 8m
        alertname: AbadCertificatesLag
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadCertificatesLag
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 is missing block certificates"
              description: "340 blocks have no block certificate. At 256, the node stops starting new epochs."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadcertificateslag
  # A certificate comes after its block.
  - interval: 1m
    input_series:
      - series: 'abad_height{job="abad",instance="a:1"}'
        values: '0+20x30'
      - series: 'abad_certified_height{job="abad",instance="a:1"}'
        values: '0 0+20x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: AbadCertificatesLag
        exp_alerts: []
  # a stands, b catches up, and c is idle.
  - interval: 1m
    input_series:
      - series: 'abad_height{job="abad",instance="a:1"}'
        values: '0+20x30'
      - series: 'abad_unsealed_height{job="abad",instance="a:1"}'
        values: '0+20x3 60x30'
      - series: 'abad_height{job="abad",instance="b:1"}'
        values: '1000+20x30'
      - series: 'abad_unsealed_height{job="abad",instance="b:1"}'
        values: '0+30x30'
      - series: 'abad_height{job="abad",instance="c:1"}'
        values: '7x30'
      - series: 'abad_unsealed_height{job="abad",instance="c:1"}'
        values: '7x30'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadSealedValuesWait
        exp_alerts: []
      - eval_time: 10m
        alertname: AbadSealedValuesWait
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 is not decrypting sealed values"
              description: "The node lacks the opening of a sealed (threshold-encrypted) value. Its log streams are stalled after block 60."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadsealedvalueswait
  # One in twenty: the month's budget would be gone in 14 hours.
  - interval: 1m
    input_series:
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="accepted"}'
        values: '0+95x120'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="busy"}'
        values: '0+5x120'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="stopped"}'
        values: '0x120'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="too_large"}'
        values: '0+100x120'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="waiting"}'
        values: '0x120'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="bodies"}'
        values: '0x120'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="readers"}'
        values: '0+100x120'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadRefusesMuch
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "abad is refusing many submissions"
              description: "5% of submissions are being refused. The objective is 99.9% accepted over 30 days."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadrefusesmuch
  # What the objective allows; and what clients do wrong does not count.
  - interval: 1m
    input_series:
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="accepted"}'
        values: '0+1000x120'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="busy"}'
        values: '0+1x120'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="stopped"}'
        values: '0x120'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="too_large"}'
        values: '0+100x120'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="waiting"}'
        values: '0x120'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="bodies"}'
        values: '0x120'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="readers"}'
        values: '0+100x120'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadRefusesMuch
        exp_alerts: []
  # The limits of the API count too.
  - interval: 1m
    input_series:
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="accepted"}'
        values: '0+10x120'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="busy"}'
        values: '0x120'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="waiting"}'
        values: '0+10x120'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadRefusesMuch
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "abad is refusing many submissions"
              description: "50% of submissions are being refused. The objective is 99.9% accepted over 30 days."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadrefusesmuch
  - interval: 1m
    input_series:
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="1"}'
        values: '0+75x120'
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+100x120'
      - series: 'abad_commit_latency_seconds_count{job="abad",instance="a:1"}'
        values: '0+100x120'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadSlowMuch
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "abad has high commit latency"
              description: "25% of values take longer than one second to commit. The objective is 99% within one second over 30 days."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadslowmuch
  # The bound as Prometheus 3 spells it.
  - interval: 1m
    input_series:
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="1.0"}'
        values: '0+75x120'
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+100x120'
      - series: 'abad_commit_latency_seconds_count{job="abad",instance="a:1"}'
        values: '0+100x120'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadSlowMuch
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "abad has high commit latency"
              description: "25% of values take longer than one second to commit. The objective is 99% within one second over 30 days."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadslowmuch
  - interval: 1m
    input_series:
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="1"}'
        values: '0+99x120'
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+100x120'
      - series: 'abad_commit_latency_seconds_count{job="abad",instance="a:1"}'
        values: '0+100x120'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadSlowMuch
        exp_alerts: []
  # Nothing is slow where nothing happens.
  - interval: 1m
    input_series:
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="1"}'
        values: '0+0x120'
      - series: 'abad_commit_latency_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+0x120'
      - series: 'abad_commit_latency_seconds_count{job="abad",instance="a:1"}'
        values: '0+0x120'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadSlowMuch
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_peer_up{job="abad",instance="a:1",peer="3"}'
        values: '1x5 0x30'
      - series: 'abad_peer_up{job="abad",instance="b:1",peer="3"}'
        values: '1x5 0x30'
      - series: 'abad_member_info{job="abad",instance="a:1",node="3",name="dave"}'
        values: '1x40'
      - series: 'abad_member_info{job="abad",instance="b:1",node="3",name="dave"}'
        values: '1x40'
      - series: 'abad_member_info{job="abad",instance="c:1",node="3",name="alice"}'
        values: '1x40'
      - series: 'abad_peer_up{job="abad",instance="b:1",peer="0"}'
        values: '1x40'
    alert_rule_test:
      - eval_time: 10m
        alertname: AbadPeerUnlinked
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadPeerUnlinked
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              peer: "3"
            exp_annotations:
              summary: "node 3 (dave) of abad is disconnected from peers"
              description: "2 nodes have had no connection to it for ten minutes."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadpeerunlinked
  - interval: 1m
    input_series:
      - series: 'abad_peer_links_total{job="abad",instance="a:1",peer="3"}'
        values: '1x5 1+1x30'
      - series: 'abad_peer_links_total{job="abad",instance="a:1",peer="2"}'
        values: '1x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadLinkFlaps
        exp_alerts: []
      - eval_time: 30m
        alertname: AbadLinkFlaps
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
              peer: "3"
            exp_annotations:
              summary: "the connection from a:1 to node 3 is flapping"
              description: "The peer connection was established 15 times in 15 minutes."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadlinkflaps
  - interval: 1m
    input_series:
      - series: 'abad_peer_faults_total{job="abad",instance="a:1",peer="3",kind="conflict"}'
        values: '0x5 2x30'
      - series: 'abad_peer_faults_total{job="abad",instance="a:1",peer="2",kind="conflict"}'
        values: '0x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadPeerLies
        exp_alerts: []
      - eval_time: 10m
        alertname: AbadPeerLies
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              peer: "3"
              kind: "conflict"
            exp_annotations:
              summary: "node 3 of abad is violating the protocol"
              description: "It sent a message that no correct node sends (conflict). Treat it as faulty until you know the cause."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadpeerlies
      - eval_time: 30m
        alertname: AbadPeerLies
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_connections_refused_total{job="abad",instance="a:1",cause="key"}'
        values: '0+180x40'
      - series: 'abad_connections_refused_total{job="abad",instance="a:1",cause="busy"}'
        values: '0+6x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadStrangers
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadStrangers
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
              cause: "key"
            exp_annotations:
              summary: "a:1 is refusing peer connections"
              description: "3 connections per second are refused, with the cause key."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadstrangers
  - interval: 1m
    input_series:
      - series: 'abad_slots_total{job="abad",instance="a:1",proposer="0",outcome="accepted"}'
        values: '0+8x90'
      - series: 'abad_slots_total{job="abad",instance="a:1",proposer="0",outcome="rejected"}'
        values: '0+2x90'
      - series: 'abad_slots_total{job="abad",instance="a:1",proposer="3",outcome="accepted"}'
        values: '0+2x90'
      - series: 'abad_slots_total{job="abad",instance="a:1",proposer="3",outcome="rejected"}'
        values: '0+8x90'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadProposerOut
        exp_alerts: []
      - eval_time: 60m
        alertname: AbadProposerOut
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              proposer: "3"
            exp_annotations:
              summary: "blocks of abad omit the proposals of node 3"
              description: "80% of its proposals were rejected in the last 30 minutes."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadproposerout
  # No blocks, no blame.
  - interval: 1m
    input_series:
      - series: 'abad_slots_total{job="abad",instance="a:1",proposer="0",outcome="accepted"}'
        values: '0+0x90'
      - series: 'abad_slots_total{job="abad",instance="a:1",proposer="0",outcome="rejected"}'
        values: '0+0x90'
    alert_rule_test:
      - eval_time: 60m
        alertname: AbadProposerOut
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_driver_answers{job="abad",instance="a:1"}'
        values: '1x5 0x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: AbadDriverSilent
        exp_alerts: []
      - eval_time: 10m
        alertname: AbadDriverSilent
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 is stuck"
              description: "The node's main loop is not responding. The usual cause is a hung disk."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abaddriversilent
  - interval: 1m
    input_series:
      - series: 'process_start_time_seconds{job="abad",instance="a:1"}'
        values: '100x10 200x5 300x5 400x5 500x90'
    alert_rule_test:
      - eval_time: 20m
        alertname: AbadRestarts
        exp_alerts: []
      - eval_time: 30m
        alertname: AbadRestarts
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 keeps restarting"
              description: "The process restarted 4 times in the last hour."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadrestarts
      - eval_time: 100m
        alertname: AbadRestarts
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_behind_blocks{job="abad",instance="a:1"}'
        values: '0x5 500x30'
    alert_rule_test:
      - eval_time: 15m
        alertname: AbadBehind
        exp_alerts: []
      - eval_time: 25m
        alertname: AbadBehind
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 is not catching up"
              description: "The node is 500 blocks behind its peers."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadbehind
  # It does catch up.
  - interval: 1m
    input_series:
      - series: 'abad_behind_blocks{job="abad",instance="a:1"}'
        values: '5000-1000x5 0x30'
    alert_rule_test:
      - eval_time: 25m
        alertname: AbadBehind
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_silent_epochs{job="abad",instance="a:1"}'
        values: '0x5 12x60'
    alert_rule_test:
      - eval_time: 20m
        alertname: AbadSilent
        exp_alerts: []
      - eval_time: 45m
        alertname: AbadSilent
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 has lost its store and is not voting"
              description: "The node is recovering. It will not vote for 12 more epochs, so that it cannot contradict its earlier votes."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadsilent
  - interval: 1m
    input_series:
      - series: 'abad_silent_epochs{job="abad",instance="a:1"}'
        values: '1e300x60' # and so with Inf, which cannot be written here
    alert_rule_test:
      - eval_time: 45m
        alertname: AbadSilent
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 has lost its store and is not voting"
              description: "More nodes have lost their stores than the cluster tolerates. They will not vote until you force a restart with abad reopen."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadsilent
  - interval: 1m
    input_series:
      - series: 'abad_own_bytes{job="abad",instance="a:1"}'
        values: '0x5 90x30'
      - series: 'abad_own_limit_bytes{job="abad",instance="a:1"}'
        values: '100x40'
    alert_rule_test:
      - eval_time: 8m
        alertname: AbadBackpressure
        exp_alerts: []
      - eval_time: 15m
        alertname: AbadBackpressure
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 will soon refuse submissions"
              description: "Its queue of submitted values is 90% full."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadbackpressure
  - interval: 1m
    input_series:
      - series: 'abad_batches_orphaned{job="abad",instance="a:1"}'
        values: '0x5 3x30'
    alert_rule_test:
      - eval_time: 10m
        alertname: AbadOrphans
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadOrphans
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 is proposing values on behalf of other nodes"
              description: "3 batches are waiting because the nodes that created them are down or cut off."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadorphans
  - interval: 1m
    input_series:
      - series: 'abad_block_committed_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1060+60x60'
      - series: 'abad_block_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1000+60x60'
      - series: 'abad_blocks_total{job="abad",instance="a:1"}'
        values: '0+5x60'
      - series: 'abad_behind_blocks{job="abad",instance="a:1"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: AbadClockOff
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "the clock of a:1 is skewed"
              description: "It differs from the median of the nodes' clocks by 1m 0s."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadclockoff
  # Behind is as wrong as ahead.
  - interval: 1m
    input_series:
      - series: 'abad_block_committed_timestamp_seconds{job="abad",instance="a:1"}'
        values: '940+60x60'
      - series: 'abad_block_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1000+60x60'
      - series: 'abad_blocks_total{job="abad",instance="a:1"}'
        values: '0+5x60'
      - series: 'abad_behind_blocks{job="abad",instance="a:1"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: AbadClockOff
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "the clock of a:1 is skewed"
              description: "It differs from the median of the nodes' clocks by 1m 0s."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadclockoff
  - interval: 1m
    input_series:
      - series: 'abad_block_committed_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1002+60x60'
      - series: 'abad_block_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1000+60x60'
      - series: 'abad_blocks_total{job="abad",instance="a:1"}'
        values: '0+5x60'
      - series: 'abad_behind_blocks{job="abad",instance="a:1"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: AbadClockOff
        exp_alerts: []
  # An old block says nothing about the clock.
  - interval: 1m
    input_series:
      - series: 'abad_block_committed_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1060+60x60'
      - series: 'abad_block_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1000+60x60'
      - series: 'abad_blocks_total{job="abad",instance="a:1"}'
        values: '0+0x60'
      - series: 'abad_behind_blocks{job="abad",instance="a:1"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: AbadClockOff
        exp_alerts: []
  # Nor does one that is fetched later.
  - interval: 1m
    input_series:
      - series: 'abad_block_committed_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1060+60x60'
      - series: 'abad_block_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1000+60x60'
      - series: 'abad_blocks_total{job="abad",instance="a:1"}'
        values: '0+5x60'
      - series: 'abad_behind_blocks{job="abad",instance="a:1"}'
        values: '9x60'
    alert_rule_test:
      - eval_time: 30m
        alertname: AbadClockOff
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'process_open_fds{job="abad",instance="a:1"}'
        values: '10x5 900x30'
      - series: 'process_max_fds{job="abad",instance="a:1"}'
        values: '1000x40'
    alert_rule_test:
      - eval_time: 10m
        alertname: AbadFilesOut
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadFilesOut
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 is running out of file descriptors"
              description: "90% of its file descriptors are in use."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadfilesout
  - interval: 1m
    input_series:
      - series: 'abad_api_certificate_expiry_timestamp_seconds{job="abad",instance="a:1"}'
        values: '1209900x90'
    alert_rule_test:
      - eval_time: 4m
        alertname: AbadCertificateExpires
        exp_alerts: []
      - eval_time: 80m
        alertname: AbadCertificateExpires
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "the API's TLS certificate on a:1 expires soon"
              description: "It expires within two weeks, and clients will then reject it. Peer connections are not affected."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadcertificateexpires
  # There is none.
  - interval: 1m
    input_series:
      - series: 'abad_api_certificate_expiry_timestamp_seconds{job="abad",instance="a:1"}'
        values: '0x90'
    alert_rule_test:
      - eval_time: 80m
        alertname: AbadCertificateExpires
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_store_free_bytes{job="abad",instance="a:1"}'
        values: '1073741824x5 402653184x10'
      - series: 'abad_store_min_free_bytes{job="abad",instance="a:1"}'
        values: '268435456x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadDiskFull
        exp_alerts: []
      - eval_time: 10m
        alertname: AbadDiskFull
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "the disk of a:1 is nearly full"
              description: "Free space is 384MiB. At 256 MiB, a node stops voting and a follower stops copying."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abaddiskfull
  # The file system of b:1 counts no inodes.
  - interval: 1m
    input_series:
      - series: 'abad_store_free_inodes{job="abad",instance="a:1"}'
        values: '1024x5 1023x10'
      - series: 'abad_store_free_inodes{job="abad",instance="b:1"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadInodesLow
        exp_alerts: []
      - eval_time: 10m
        alertname: AbadInodesLow
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "the disk of a:1 is nearly out of inodes"
              description: "1023 inodes are free. Below 512, a node stops voting and a follower stops copying."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadinodeslow
  - interval: 1m
    input_series:
      - series: 'abad_halted{job="abad",instance="a:1",cause="disk_full"}'
        values: '0x5 1x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadHalted
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadHalted
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
              cause: "disk_full"
            exp_annotations:
              summary: "a:1 has halted: disk_full"
              description: "The process is running but not voting or, on a follower, not copying. abad status reports what it is waiting for."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadhalted
  - interval: 1m
    input_series:
      - series: 'abad_store_corrupt_records{job="abad",instance="a:1"}'
        values: '0 3 0x4 2x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadStoreCorrupt
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadStoreCorrupt
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 has corrupt records and cannot find an intact copy"
              description: "2 records cannot be read. abad status lists the affected blocks."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadstorecorrupt
  - interval: 1m
    input_series:
      - series: 'abad_store_repairs_total{job="abad",instance="a:1"}'
        values: '4x5 5x20'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadStoreRepaired
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadStoreRepaired
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 has repaired disk corruption"
              description: "The store was damaged and has been repaired. The disk may be failing."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadstorerepaired
  # The first time is a short rebuild.
  - interval: 1m
    input_series:
      - series: 'abad_topics_unavailable{job="abad",instance="a:1"}'
        values: '1x3 0x5 1x20'
    alert_rule_test:
      - eval_time: 3m
        alertname: AbadTopicsUnavailable
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadTopicsUnavailable
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "a:1 has no topics"
              description: "Its topics cannot be read or written, even if it is ready. abad status says why. Keep its data."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadtopicsunavailable
  # 0 is what a system says that does not know.
  - interval: 1m
    input_series:
      - series: 'abad_store_free_bytes{job="abad",instance="a:1"}'
        values: '0x20'
      - series: 'abad_store_min_free_bytes{job="abad",instance="a:1"}'
        values: '268435456x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: AbadDiskFull
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_journal_sync_seconds_bucket{job="abad",instance="a:1",le="0.1"}'
        values: '0+90x30'
      - series: 'abad_journal_sync_seconds_bucket{job="abad",instance="a:1",le="0.25"}'
        values: '0+100x30'
      - series: 'abad_journal_sync_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+100x30'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadDiskSlow
        exp_alerts: []
      - eval_time: 20m
        alertname: AbadDiskSlow
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "a:1"
            exp_annotations:
              summary: "the disk of a:1 is slow"
              description: "The 99th percentile of journal fsync latency is 235ms. Every vote waits for an fsync."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abaddiskslow
  - interval: 1m
    input_series:
      - series: 'abad_journal_sync_seconds_bucket{job="abad",instance="a:1",le="0.1"}'
        values: '0+999x30'
      - series: 'abad_journal_sync_seconds_bucket{job="abad",instance="a:1",le="0.25"}'
        values: '0+1000x30'
      - series: 'abad_journal_sync_seconds_bucket{job="abad",instance="a:1",le="+Inf"}'
        values: '0+1000x30'
    alert_rule_test:
      - eval_time: 20m
        alertname: AbadDiskSlow
        exp_alerts: []
  # A follower is down for longer than its metrics last. It is no node.
  - interval: 1m
    input_series:
      - series: 'up{job="abad",instance="f:1"}'
        values: '1x5 0x30'
      - series: 'abad_follower_info{job="abad",instance="f:1"}'
        values: '1x5 stale'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadFollowerDown
        exp_alerts: []
      - eval_time: 30m
        alertname: AbadFollowerDown
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "f:1"
            exp_annotations:
              summary: "Prometheus cannot reach the follower f:1"
              description: "The follower or its API is down, or the network path to it has failed. The cluster does not depend on it."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadfollowerdown
      - eval_time: 30m
        alertname: AbadNodeDown
        exp_alerts: []
      - eval_time: 30m
        alertname: AbadUnseen
        exp_alerts: []
  # A follower is far behind, and refuses strangers.
  - interval: 1m
    input_series:
      - series: 'abad_follower_info{job="abad",instance="f:1"}'
        values: '1x30'
      - series: 'abad_ready{job="abad",instance="f:1"}'
        values: '1x5 0x25'
      - series: 'abad_behind_blocks{job="abad",instance="f:1"}'
        values: '500x30'
      - series: 'abad_height{job="abad",instance="f:1"}'
        values: '500x30'
      - series: 'abad_certified_height{job="abad",instance="f:1"}'
        values: '100x30'
      - series: 'abad_api_refused_total{job="abad",instance="f:1",limit="bodies"}'
        values: '0+600x30'
      - series: 'abad_api_refused_total{job="abad",instance="a:1",limit="bodies"}'
        values: '0x30'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="accepted"}'
        values: '0+60x30'
      - series: 'abad_submissions_total{job="abad",instance="a:1",outcome="busy"}'
        values: '0x30'
    alert_rule_test:
      - eval_time: 9m
        alertname: AbadFollowerNotReady
        exp_alerts: []
      - eval_time: 12m
        alertname: AbadFollowerNotReady
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "f:1"
            exp_annotations:
              summary: "the follower f:1 is out of date"
              description: "It is cut off or behind, so its clients read a stale log. abad status on the follower reports the reason."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadfollowernotready
      - eval_time: 25m
        alertname: AbadNotReady
        exp_alerts: []
      - eval_time: 25m
        alertname: AbadBehind
        exp_alerts: []
      - eval_time: 25m
        alertname: AbadCertificatesLag
        exp_alerts: []
      - eval_time: 25m
        alertname: AbadRefusesMuch
        exp_alerts: []
  # A follower that is well does not stand in for a node.
  - interval: 1m
    input_series:
      - series: 'abad_follower_info{job="abad",instance="f:1"}'
        values: '1x20'
      - series: 'up{job="abad",instance="f:1"}'
        values: '1x20'
      - series: 'abad_ready{job="abad",instance="f:1"}'
        values: '1x20'
      - series: 'up{job="abad",instance="a:1"}'
        values: '1x10 0x10'
      - series: 'abad_ready{job="abad",instance="a:1"}'
        values: '0x10 stale'
      - series: 'abad_nodes_needed{job="abad",instance="a:1"}'
        values: '1x10 stale'
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadCannotDecide
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "abad has lost its quorum"
              description: "Only 0 nodes are ready, fewer than the quorum of n-f. No blocks are committed until more nodes are ready."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadcannotdecide
      - eval_time: 15m
        alertname: AbadUnseen
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
            exp_annotations:
              summary: "Prometheus cannot reach any node of abad"
              description: "All nodes are down, Prometheus is cut off from them, or it has no job whose name begins with abad."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadunseen
      - eval_time: 15m
        alertname: AbadFollowerDown
        exp_alerts: []
      - eval_time: 15m
        alertname: AbadFollowerNotReady
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'abad_ready{job="abad",instance="f:1"}'
        values: '1x40'
      - series: 'abad_follower_source_up{job="abad",instance="f:1",source="https://a:1"}'
        values: '0x40'
    alert_rule_test:
      - eval_time: 20m
        alertname: AbadFollowerSourceDown
        exp_alerts: []
      - eval_time: 35m
        alertname: AbadFollowerSourceDown
        exp_alerts:
          - exp_labels:
              severity: "info"
              job: "abad"
              instance: "f:1"
              source: "https://a:1"
            exp_annotations:
              summary: "the follower f:1 cannot use its source https://a:1"
              description: "It is copying the log from other sources. abad status on the follower reports what is wrong with this one."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadfollowersourcedown
  # The docs are on a web server.
  - interval: 1m
    input_series:
      - series: 'abad_tlog_evidence_files{job="abad",instance="f:1"}'
        values: '0x5 2x5'
    external_labels:
      abad_docs: https://docs.example/abad
    alert_rule_test:
      - eval_time: 5m
        alertname: AbadTlogEvidence
        exp_alerts: []
      - eval_time: 7m
        alertname: AbadTlogEvidence
        exp_alerts:
          - exp_labels:
              severity: "critical"
              job: "abad"
              instance: "f:1"
            exp_annotations:
              summary: "a member has signed a conflicting checkpoint"
              description: "f:1 has stored 2 such checkpoints in tlog/evidence in its home directory."
              runbook_url: https://docs.example/abad/runbook.md#abadtlogevidence
  # The log grows, rests, and then grows without cosignatures.
  - interval: 1m
    input_series:
      - series: 'abad_tlog_tree_size{job="abad",instance="f:1"}'
        values: '5+5x14 75x19 80x20'
      - series: 'abad_tlog_checkpoint_size{job="abad",instance="f:1"}'
        values: '0+5x14 75x40'
    alert_rule_test:
      - eval_time: 14m
        alertname: AbadTlogNoCheckpoint
        exp_alerts: []
      - eval_time: 40m
        alertname: AbadTlogNoCheckpoint
        exp_alerts: []
      - eval_time: 48m
        alertname: AbadTlogNoCheckpoint
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "f:1"
            exp_annotations:
              summary: "f:1 is not publishing new checkpoints"
              description: "Too few witnesses are cosigning. Values after the first 75 have no inclusion proof in the transparency log."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadtlognocheckpoint
  # The same without new trees.
  - interval: 1m
    input_series:
      - series: 'abad_height{job="abad",instance="f:1"}'
        values: '5+5x14 75x19 80x20'
      - series: 'abad_tlog_height{job="abad",instance="f:1"}'
        values: '0+5x14 75x40'
    alert_rule_test:
      - eval_time: 14m
        alertname: AbadTlogStalled
        exp_alerts: []
      - eval_time: 40m
        alertname: AbadTlogStalled
        exp_alerts: []
      - eval_time: 48m
        alertname: AbadTlogStalled
        exp_alerts:
          - exp_labels:
              severity: "warning"
              job: "abad"
              instance: "f:1"
            exp_annotations:
              summary: "f:1 is not signing new Merkle trees"
              description: "Its copy of the log has grown, but its transparency log is stalled after block 75."
              runbook_url: file:///usr/share/doc/abad/docs/runbook.md#abadtlogstalled
