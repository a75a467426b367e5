# Alerts. critical: act now, even at night; warning: act today; info: when you have time.
# Each links to its entry in the runbook, which says what to do: in the directory where the
# packages put the docs, or below the URL in the external label abad_docs. To test them:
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
          summary: "Prometheus reaches no node of {{ $labels.job }}"
          description: "All nodes are down, or Prometheus is cut off, or it has no job whose name begins with abad."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadunseen'
      - alert: AbadCannotDecide
        expr: job:abad_ready:sum < job:abad_nodes_needed:max
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} cannot decide"
          description: "Only {{ $value }} nodes are ready, fewer than n-f. The log does not grow until more are."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadcannotdecide'
      - alert: AbadNoSpare
        expr: job:abad_ready:sum == job:abad_nodes_needed:max unless job:abad_nodes_needed:max == max by (job) (abad_nodes)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} has no node to spare"
          description: "Exactly n-f nodes are ready. If one more fails, the log stops."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadnospare'
      - alert: AbadNodeDown
        expr: up{job=~"abad.*"} == 0 unless on (job, instance) instance:abad_follower:info
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus does not reach {{ $labels.instance }}"
          description: "The node or its API is down, or the network between."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadnodedown'
      - alert: AbadNotReady
        expr: abad_ready == 0 unless on (job, instance) instance:abad_follower:info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} runs but is not ready"
          description: "GET /readyz on that node says why."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadnotready'
      - alert: AbadStalled
        expr: abad_own_oldest_seconds > 60
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "values wait for a block on {{ $labels.instance }}"
          description: "The oldest one has been waiting for {{ $value | humanizeDuration }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstalled'
      - alert: AbadCertificatesLag
        expr: abad_height - abad_certified_height > 128 unless on (job, instance) instance:abad_follower:info
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} lacks certificates"
          description: "{{ $value }} blocks have no certificate. At 256, the node stops opening epochs."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadcertificateslag'
      - alert: AbadSealedValuesWait
        expr: abad_unsealed_height < abad_height offset 2m and changes(abad_unsealed_height[2m]) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} opens no sealed values"
          description: "Streams of its log stand after block {{ $value }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadsealedvalueswait'
      - alert: AbadVersionsDiffer
        expr: count by (job) (count by (job, version) (abad_build_info unless on (job, instance) instance:abad_follower:info)) > 1
        for: 1d
        labels:
          severity: info
        annotations:
          summary: "nodes of {{ $labels.job }} run different versions"
          description: "An upgrade is not finished."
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
          summary: "{{ $labels.job }} refuses submissions"
          description: "{{ $value | humanizePercentage }} of the submissions are refused; the objective is 99.9 % accepted in 30 days."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadrefusesmuch'
      - alert: AbadRefusesSome
        expr: job:abad_refused:ratio_rate3d > 0.001 and job:abad_refused:ratio_rate6h > 0.001
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} spends its error budget too fast"
          description: "{{ $value | humanizePercentage }} of the submissions in three days were refused."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadrefusessome'
      - alert: AbadSlowMuch
        expr: |
          (job:abad_slow:ratio_rate1h > 14.4 * 0.01 and job:abad_slow:ratio_rate5m > 14.4 * 0.01)
          or (job:abad_slow:ratio_rate6h > 6 * 0.01 and job:abad_slow:ratio_rate30m > 6 * 0.01)
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} commits slowly"
          description: "{{ $value | humanizePercentage }} of the values take longer than a second; the objective is 99 % within a second in 30 days."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadslowmuch'
      - alert: AbadSlowSome
        expr: job:abad_slow:ratio_rate3d > 0.01 and job:abad_slow:ratio_rate6h > 0.01
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.job }} spends its latency budget too fast"
          description: "{{ $value | humanizePercentage }} of the values in three days took longer than a second."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadslowsome'
  - name: abad-peers
    rules:
      - alert: AbadPeerUnlinked
        expr: count by (job, peer) (abad_peer_up == 0) > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "other nodes of {{ $labels.job }} do not see node {{ $labels.peer }}"
          description: "{{ $value }} nodes have had no link to it for ten minutes."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadpeerunlinked'
      - alert: AbadLinkFlaps
        expr: increase(abad_peer_links_total[15m]) > 5
        labels:
          severity: warning
        annotations:
          summary: "the link from {{ $labels.instance }} to node {{ $labels.peer }} keeps breaking"
          description: "It was set up {{ $value | humanize }} times in 15 minutes."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadlinkflaps'
      - alert: AbadPeerLies
        expr: sum by (job, peer, kind) (increase(abad_peer_faults_total[10m])) > 0
        labels:
          severity: critical
        annotations:
          summary: "node {{ $labels.peer }} of {{ $labels.job }} breaks the protocol"
          description: "It sent what no correct node sends ({{ $labels.kind }}). Count it as faulty until you know why."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadpeerlies'
      - alert: AbadStrangers
        expr: sum by (job, instance, cause) (rate(abad_connections_refused_total[5m])) > 1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} refuses connections"
          description: "{{ $value | humanize }} per second, cause: {{ $labels.cause }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstrangers'
      - alert: AbadProposerOut
        expr: |
          sum by (job, proposer) (increase(abad_slots_total{outcome="rejected"}[30m]))
          / sum by (job, proposer) (increase(abad_slots_total[30m])) > 0.5
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "blocks of {{ $labels.job }} leave out node {{ $labels.proposer }}"
          description: "{{ $value | humanizePercentage }} of its proposals were left out in half an hour."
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
          description: "Its main loop does not answer. Usually the disk hangs."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddriversilent'
      - alert: AbadRestarts
        expr: changes(process_start_time_seconds{job=~"abad.*"}[1h]) > 3
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} keeps restarting"
          description: "{{ $value }} times in an hour."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadrestarts'
      - alert: AbadBehind
        expr: abad_behind_blocks > 16 unless on (job, instance) instance:abad_follower:info
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not catch up"
          description: "It is {{ $value }} blocks behind its peers."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadbehind'
      - alert: AbadSilent
        expr: abad_silent_epochs > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has lost its store"
          description: "{{ if gt $value 1e18 }}So have more nodes than may fail. They stay silent until you run abad reopen.{{ else }}It stays silent for {{ $value }} more epochs, so that it does not contradict itself.{{ end }}"
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadsilent'
      - alert: AbadBackpressure
        expr: abad_own_bytes / abad_own_limit_bytes > 0.8
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} will soon refuse values"
          description: "Its queue is {{ $value | humanizePercentage }} full."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadbackpressure'
      - alert: AbadOrphans
        expr: abad_batches_orphaned > 0
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has to propose values of other nodes"
          description: "{{ $value }} batches wait because their own nodes are down or cut off."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadorphans'
      - alert: AbadClockOff
        expr: |
          min_over_time(abs(abad_block_committed_timestamp_seconds - abad_block_timestamp_seconds)[10m:1m]) > 30
          and increase(abad_blocks_total[10m]) > 0 and abad_behind_blocks == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the clock of {{ $labels.instance }} is off"
          description: "It is {{ $value | humanizeDuration }} away from the median of the nodes."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadclockoff'
      - alert: AbadFilesOut
        expr: process_open_fds{job=~"abad.*"} / process_max_fds{job=~"abad.*"} > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} is running out of file descriptors"
          description: "{{ $value | humanizePercentage }} of them are open."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfilesout'
      - alert: AbadCertificateExpires
        expr: abad_api_certificate_expiry_timestamp_seconds > 0 and abad_api_certificate_expiry_timestamp_seconds - time() < 14 * 24 * 3600
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "the API certificate of {{ $labels.instance }} expires soon"
          description: "Within two weeks, clients will refuse it. Links between nodes are not affected."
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
          description: "{{ $value | humanize1024 }}B are free. At 256 MiB a node stops voting, and a follower stops copying."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddiskfull'
      # The first hours of a node say nothing about its days.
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
          description: "{{ $value | humanize1024 }}B are free."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddiskfills'
      - alert: AbadHalted
        expr: abad_halted > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has halted: {{ $labels.cause }}"
          description: "It runs, and its status says what it waits for."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadhalted'
      - alert: AbadStoreCorrupt
        expr: abad_store_corrupt_records > 0
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has corrupt records, and finds no good copy"
          description: "{{ $value }} records cannot be read. Its status names the blocks."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstorecorrupt'
      - alert: AbadStoreRepaired
        expr: increase(abad_store_repairs_total[6h]) > 0
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} has damaged its store"
          description: "The node has repaired that. The disk may be failing."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadstorerepaired'
      - alert: AbadDiskSlow
        expr: histogram_quantile(0.99, sum by (job, instance, le) (rate(abad_journal_sync_seconds_bucket[5m]))) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "the disk of {{ $labels.instance }} is slow"
          description: "One in a hundred disk syncs takes {{ $value | humanizeDuration }} or more, and every vote waits for one."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abaddiskslow'
  # The alerts about restarts, files, certificates, sealed values and the disk are for followers too.
  - name: abad-followers
    rules:
      - alert: AbadFollowerDown
        expr: up == 0 and on (job, instance) instance:abad_follower:info
        for: 3m
        labels:
          severity: warning
        annotations:
          summary: "Prometheus does not reach the follower {{ $labels.instance }}"
          description: "The follower or its API is down, or the network between. The cluster does not need it."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfollowerdown'
      - alert: AbadFollowerNotReady
        expr: abad_ready == 0 and on (job, instance) instance:abad_follower:info
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "the copy of the follower {{ $labels.instance }} is not up to date"
          description: "It is cut off or behind, and its readers get an old log. abad status on it says why."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfollowernotready'
      - alert: AbadFollowerSourceDown
        expr: abad_follower_source_up == 0 and on (job, instance) abad_ready == 1
        for: 30m
        labels:
          severity: info
        annotations:
          summary: "the follower {{ $labels.instance }} cannot use {{ $labels.source }}"
          description: "It has the log from others. abad status on it says what is wrong with this one."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadfollowersourcedown'
      - alert: AbadTlogEvidence
        expr: abad_tlog_evidence_files > 0
        labels:
          severity: critical
        annotations:
          summary: "a member has signed a false checkpoint"
          description: "{{ $labels.instance }} keeps {{ $value }} of them in tlog/evidence of its home."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadtlogevidence'
      # If the policy needs a witness with a --witness-interval of minutes, put three of these in place of 10m.
      - alert: AbadTlogNoCheckpoint
        expr: abad_tlog_checkpoint_size < abad_tlog_tree_size offset 10m and changes(abad_tlog_checkpoint_size[10m]) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} publishes no new checkpoint"
          description: "Too few witnesses cosign. Values after the first {{ $value }} have no proof in the transparency log."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadtlognocheckpoint'
      - alert: AbadTlogStalled
        expr: abad_tlog_height < abad_height offset 10m and changes(abad_tlog_height[10m]) == 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} signs no new tree"
          description: "Its copy of the log has grown, and its transparency log stands after block {{ $value }}."
          runbook_url: '{{ or $externalLabels.abad_docs "file:///usr/share/doc/abad/docs" }}/runbook.md#abadtlogstalled'
