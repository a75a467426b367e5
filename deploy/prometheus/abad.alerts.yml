# Alerting rules. Severities: critical (act now, even at night), warning (act today), info (act
# when convenient). Each alert links to its runbook entry, either in the directory where the
# packages install the docs or under the URL in the external label abad_docs. To test the rules:
# promtool test rules abad.alerts.test.yml

groups:
  - name: abad-cluster
    rules:
      - alert: AbadUnseen
        expr: max by (job) (up{job=~"abad.*"} unless on (job, instance) instance:abad_follower:info) == 0 or absent(up{job=~"abad.*"})
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Prometheus cannot reach any node of {{ $labels.job }}"
          description: "All nodes are down, Prometheus is cut off from them, or it has no job whose name begins with abad."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadunseen'
      - alert: AbadCannotDecide
        expr: job:abad_ready:sum < job:abad_nodes_needed:max
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has lost its quorum"
          description: "Only {{ $value }} nodes are ready, fewer than the quorum of n-f. No blocks are committed until more nodes are ready."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadcannotdecide'
      - alert: AbadNoSpare
        expr: job:abad_ready:sum == job:abad_nodes_needed:max unless job:abad_nodes_needed:max == max by (job) (abad_nodes)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} cannot tolerate another node failure"
          description: "Exactly n-f nodes are ready. If one more fails, the cluster stops committing blocks."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadnospare'
      - alert: AbadNodeDown
        expr: up{job=~"abad.*"} == 0 unless on (job, instance) instance:abad_follower:info
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot reach {{ $labels.instance }}"
          description: "The node or its API is down, or the network path to it has failed."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadnodedown'
      - alert: AbadNotReady
        expr: abad_ready == 0 unless on (job, instance) instance:abad_follower:info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running but not ready"
          description: "GET /readyz on that node reports the reason."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadnotready'
      - alert: AbadStalled
        expr: abad_own_oldest_seconds > 60
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "values submitted to {{ $labels.instance }} are not being committed"
          description: "The oldest pending value has been waiting for {{ $value | humanizeDuration }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstalled'
      - alert: AbadCertificatesLag
        expr: abad_height - abad_certified_height > 128 unless on (job, instance) instance:abad_follower:info
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is missing block certificates"
          description: "{{ $value }} blocks have no block certificate. At 256, the node stops starting new epochs."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadcertificateslag'
      - alert: AbadSealedValuesWait
        expr: abad_unsealed_height < abad_height offset 2m and changes(abad_unsealed_height[2m]) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not decrypting sealed values"
          description: "The node lacks the opening of a sealed (threshold-encrypted) value. Its log streams are stalled after block {{ $value }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadsealedvalueswait'
      - alert: AbadVersionsDiffer
        expr: count by (job) (count by (job, version) (abad_build_info unless on (job, instance) instance:abad_follower:info)) > 1
        for: 1d
        labels:
          severity: info
        annotations:
          summary: "nodes of {{ $labels.job }} run different versions"
          description: "A rolling upgrade has not been completed."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadversionsdiffer'
  - name: abad-objectives
    rules:
      - alert: AbadRefusesMuch
        expr: |
          (job:abad_refused:ratio_rate1h > 14.4 * 0.001 and job:abad_refused:ratio_rate5m > 14.4 * 0.001)
          or (job:abad_refused:ratio_rate6h > 6 * 0.001 and job:abad_refused:ratio_rate30m > 6 * 0.001)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} is refusing many submissions"
          description: "{{ $value | humanizePercentage }} of submissions are being refused. The objective is 99.9% accepted over 30 days."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadrefusesmuch'
      - alert: AbadRefusesSome
        expr: job:abad_refused:ratio_rate3d > 0.001 and job:abad_refused:ratio_rate6h > 0.001
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} is burning its error budget too fast"
          description: "{{ $value | humanizePercentage }} of submissions were refused in the last three days."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadrefusessome'
      - alert: AbadSlowMuch
        expr: |
          (job:abad_slow:ratio_rate1h > 14.4 * 0.01 and job:abad_slow:ratio_rate5m > 14.4 * 0.01)
          or (job:abad_slow:ratio_rate6h > 6 * 0.01 and job:abad_slow:ratio_rate30m > 6 * 0.01)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has high commit latency"
          description: "{{ $value | humanizePercentage }} of values take longer than one second to commit. The objective is 99% within one second over 30 days."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadslowmuch'
      - alert: AbadSlowSome
        expr: job:abad_slow:ratio_rate3d > 0.01 and job:abad_slow:ratio_rate6h > 0.01
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} is burning its latency budget too fast"
          description: "{{ $value | humanizePercentage }} of values took longer than one second to commit in the last three days."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadslowsome'
  - name: abad-peers
    rules:
      - alert: AbadPeerUnlinked
        expr: count by (job, peer) (abad_peer_up == 0) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "node {{ $labels.peer }}{{ range printf `topk(1, count by (name) (abad_member_info{job=%q,node=%q,name!=''}))` $labels.job $labels.peer | query }} ({{ .Labels.name }}){{ end }} of {{ $labels.job }} is disconnected from peers"
          description: "{{ $value }} nodes have had no connection to it for ten minutes."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadpeerunlinked'
      - alert: AbadLinkFlaps
        expr: increase(abad_peer_links_total[15m]) > 5
        labels:
          severity: warning
        annotations:
          summary: "the connection from {{ $labels.instance }} to node {{ $labels.peer }}{{ range printf `topk(1, count by (name) (abad_member_info{job=%q,node=%q,name!=''}))` $labels.job $labels.peer | query }} ({{ .Labels.name }}){{ end }} is flapping"
          description: "The peer connection was established {{ $value | humanize }} times in 15 minutes."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadlinkflaps'
      - alert: AbadPeerLies
        expr: sum by (job, peer, kind) (increase(abad_peer_faults_total[10m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "node {{ $labels.peer }}{{ range printf `topk(1, count by (name) (abad_member_info{job=%q,node=%q,name!=''}))` $labels.job $labels.peer | query }} ({{ .Labels.name }}){{ end }} of {{ $labels.job }} is violating the protocol"
          description: "It sent a message that no correct node sends ({{ $labels.kind }}). Treat it as faulty until you know the cause."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadpeerlies'
      - alert: AbadStrangers
        expr: sum by (job, instance, cause) (rate(abad_connections_refused_total[5m])) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is refusing peer connections"
          description: "{{ $value | humanize }} connections per second are refused, with the cause {{ $labels.cause }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstrangers'
      - alert: AbadProposerOut
        expr: |
          sum by (job, proposer) (increase(abad_slots_total{outcome="rejected"}[30m]))
          / sum by (job, proposer) (increase(abad_slots_total[30m])) > 0.5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "blocks of {{ $labels.job }} omit the proposals of node {{ $labels.proposer }}"
          description: "{{ $value | humanizePercentage }} of its proposals were rejected in the last 30 minutes."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadproposerout'
  - name: abad-node
    rules:
      - alert: AbadDriverSilent
        expr: abad_driver_answers == 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} is stuck"
          description: "The node's main loop is not responding. The usual cause is a hung disk."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddriversilent'
      - alert: AbadRestarts
        expr: changes(process_start_time_seconds{job=~"abad.*"}[1h]) > 3
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} keeps restarting"
          description: "The process restarted {{ $value }} times in the last hour."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadrestarts'
      - alert: AbadBehind
        expr: abad_behind_blocks > 16 unless on (job, instance) instance:abad_follower:info
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not catching up"
          description: "The node is {{ $value }} blocks behind its peers."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadbehind'
      - alert: AbadSilent
        expr: abad_silent_epochs > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has lost its store and is not voting"
          description: "{{ if gt $value 1e18 }}More nodes have lost their stores than the cluster tolerates. They will not vote until you force a restart with abad reopen.{{ else }}The node is recovering. It will not vote for {{ $value }} more epochs, so that it cannot contradict its earlier votes.{{ end }}"
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadsilent'
      - alert: AbadBackpressure
        expr: abad_own_bytes / abad_own_limit_bytes > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} will soon refuse submissions"
          description: "Its queue of submitted values is {{ $value | humanizePercentage }} full."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadbackpressure'
      - alert: AbadOrphans
        expr: abad_batches_orphaned > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is proposing values on behalf of other nodes"
          description: "{{ $value }} batches are waiting because the nodes that created them are down or cut off."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadorphans'
      - alert: AbadClockOff
        expr: |
          min_over_time(abs(abad_block_committed_timestamp_seconds - abad_block_timestamp_seconds)[10m:1m]) > 30
          and increase(abad_blocks_total[10m]) > 0 and abad_behind_blocks == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the clock of {{ $labels.instance }} is skewed"
          description: "It differs from the median of the nodes' clocks by {{ $value | humanizeDuration }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadclockoff'
      - alert: AbadFilesOut
        expr: process_open_fds{job=~"abad.*"} / process_max_fds{job=~"abad.*"} > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running out of file descriptors"
          description: "{{ $value | humanizePercentage }} of its file descriptors are in use."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfilesout'
      - alert: AbadCertificateExpires
        expr: abad_api_certificate_expiry_timestamp_seconds > 0 and abad_api_certificate_expiry_timestamp_seconds - time() < 14 * 24 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "the API's TLS certificate on {{ $labels.instance }} expires soon"
          description: "It expires within two weeks, and clients will then reject it. Peer connections are not affected."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadcertificateexpires'
  - name: abad-disk
    rules:
      - alert: AbadDiskFull
        expr: abad_store_free_bytes > 0 and abad_store_free_bytes < 2 * abad_store_min_free_bytes
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "the disk of {{ $labels.instance }} is nearly full"
          description: "Free space is {{ $value | humanize1024 }}B. At 256 MiB, a node stops voting and a follower stops copying."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddiskfull'
      - alert: AbadInodesLow
        expr: abad_store_free_inodes > 0 and abad_store_free_inodes < 1024
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "the disk of {{ $labels.instance }} is nearly out of inodes"
          description: "{{ $value }} inodes are free. Below 512, a node stops voting and a follower stops copying."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadinodeslow'
      # A node's first hours do not predict its long-term disk usage.
      - alert: AbadDiskFills
        expr: |
          abad_store_free_bytes > 0
          and predict_linear(abad_store_free_bytes[6h], 4 * 24 * 3600) < abad_store_min_free_bytes
          and present_over_time(abad_store_free_bytes[1h] offset 5h)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} will be full within four days"
          description: "Free space is {{ $value | humanize1024 }}B."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddiskfills'
      - alert: AbadHalted
        expr: abad_halted > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has halted: {{ $labels.cause }}"
          description: "The process is running but not voting or, on a follower, not copying. abad status reports what it is waiting for."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadhalted'
      - alert: AbadStoreCorrupt
        expr: abad_store_corrupt_records > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has corrupt records and cannot find an intact copy"
          description: "{{ $value }} records cannot be read. abad status lists the affected blocks."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstorecorrupt'
      - alert: AbadStoreRepaired
        expr: increase(abad_store_repairs_total[6h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has repaired disk corruption"
          description: "The store was damaged and has been repaired. The disk may be failing."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstorerepaired'
      - alert: AbadTopicsUnavailable
        expr: abad_topics_unavailable > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has no topics"
          description: "Its topics cannot be read or written, even if it is ready. abad status says why. Keep its data."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadtopicsunavailable'
      - alert: AbadDiskSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(abad_journal_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} is slow"
          description: "The 99th percentile of journal fsync latency is {{ $value | humanizeDuration }}. Every vote waits for an fsync."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddiskslow'
  # The alerts about restarts, file descriptors, TLS certificates, sealed values and the disk also apply to followers.
  - name: abad-followers
    rules:
      - alert: AbadFollowerDown
        expr: up == 0 and on (job, instance) instance:abad_follower:info
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus cannot reach the follower {{ $labels.instance }}"
          description: "The follower or its API is down, or the network path to it has failed. The cluster does not depend on it."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfollowerdown'
      - alert: AbadFollowerNotReady
        expr: abad_ready == 0 and on (job, instance) instance:abad_follower:info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the follower {{ $labels.instance }} is out of date"
          description: "It is cut off or behind, so its clients read a stale log. abad status on the follower reports the reason."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfollowernotready'
      - alert: AbadFollowerSourceDown
        expr: abad_follower_source_up == 0 and on (job, instance) abad_ready == 1
        for: 30m
        labels:
          severity: info
        annotations:
          summary: "the follower {{ $labels.instance }} cannot use its source {{ $labels.source }}"
          description: "It is copying the log from other sources. abad status on the follower reports what is wrong with this one."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfollowersourcedown'
      - alert: AbadTlogEvidence
        expr: abad_tlog_evidence_files > 0
        labels:
          severity: critical
        annotations:
          summary: "a member has signed a conflicting checkpoint"
          description: "{{ $labels.instance }} has stored {{ $value }} such checkpoints in tlog/evidence in its home directory."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadtlogevidence'
      # If the policy requires a witness whose --witness-interval is several minutes, replace 10m with three intervals.
      - alert: AbadTlogNoCheckpoint
        expr: abad_tlog_checkpoint_size < abad_tlog_tree_size offset 10m and changes(abad_tlog_checkpoint_size[10m]) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not publishing new checkpoints"
          description: "Too few witnesses are cosigning. Values after the first {{ $value }} have no inclusion proof in the transparency log."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadtlognocheckpoint'
      - alert: AbadTlogStalled
        expr: abad_tlog_height < abad_height offset 10m and changes(abad_tlog_height[10m]) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is not signing new Merkle trees"
          description: "Its copy of the log has grown, but its transparency log is stalled after block {{ $value }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadtlogstalled'
