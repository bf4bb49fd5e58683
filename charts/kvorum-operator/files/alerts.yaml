# Alerts on the metrics in docs/reference/metrics.md and operator-settings.md. RUNBOOKS becomes prometheusRule.runbooks.
groups:
- name: kvorum-clusters
  rules:
  - alert: KvorumUnavailable
    expr: |-
      kvorum_cluster_condition{condition="Available"} == 0
      unless on (namespace, cluster) max_over_time(kvorum_cluster_condition{condition="Asleep"}[10m]) == 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: a shard has too few replicas available to read or write'
      runbook_url: RUNBOOKS/KvorumUnavailable.md
  - alert: KvorumDegraded
    expr: 'kvorum_cluster_condition{condition="Degraded"} == 1'
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }} is degraded; the condition Degraded in kubectl describe kvc says why'
      runbook_url: RUNBOOKS/KvorumDegraded.md
  - alert: KvorumBackupOld
    expr: |-
      (kvorum_cluster_backup_overdue_timestamp_seconds > 0) < time()
      unless on (namespace, cluster) kvorum_cluster_condition{condition="Asleep"} == 1
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: scheduled backups are not completing'
      runbook_url: RUNBOOKS/KvorumBackupOld.md
  - alert: KvorumRehearsalFailed
    expr: kvorum_cluster_rehearsal_failed == 1
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: a backup failed its restore test (rehearsal)'
      runbook_url: RUNBOOKS/KvorumRehearsalFailed.md
  # The operator knows the interval, and keeps Archiving true for three of them.
  - alert: KvorumRecoveryPointOld
    expr: |-
      min by (namespace, cluster) (kvorum_change_log_point_age_seconds > 0 and kvorum_change_log_enabled == 1) > 120
      unless on (namespace, cluster) kvorum_cluster_condition{condition="Archiving"} == 1
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: the newest recovery point is {{ $value | humanizeDuration }} old'
      runbook_url: RUNBOOKS/KvorumRecoveryPointOld.md
  - alert: KvorumNotArchiving
    expr: |-
      kvorum_cluster_condition{condition="Archiving"} == 0
      unless on (namespace, cluster) kvorum_cluster_condition{condition="Asleep"} == 1
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }} has had no current recovery point for half an hour'
      runbook_url: RUNBOOKS/KvorumNotArchiving.md
  # Each node reports the cluster's count, so increase() would take a node's restart for a gap.
  - alert: KvorumChangeLogGap
    expr: |-
      max by (namespace, cluster) (kvorum_change_log_gaps_total)
      > max by (namespace, cluster) (max_over_time(kvorum_change_log_gaps_total[30m] offset 30m))
      unless on (namespace, cluster) max_over_time(kvorum_cluster_condition{condition="Asleep"}[1h]) == 1
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: the change log has a gap, whose times cannot be restored'
      runbook_url: RUNBOOKS/KvorumChangeLogGap.md
  - alert: KvorumChangeLogBacklog
    expr: |-
      kvorum_change_log_backlog_bytes / (kvorum_change_log_backlog_limit_bytes > 0) > 0.5
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }}: the change log that waits for the backup store has {{ $value | humanizePercentage }} of its limit'
      runbook_url: RUNBOOKS/KvorumChangeLogBacklog.md
  - alert: KvorumNotReady
    expr: |-
      kvorum_cluster_condition{condition="Ready"} == 0
      unless on (namespace, cluster) max_over_time(kvorum_cluster_condition{condition="Asleep"}[10m]) == 1
      unless on (namespace, cluster) changes(kvorum_cluster_remaining_moves[15m]) > 0
    for: 30m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }} has not been Ready for half an hour'
      runbook_url: RUNBOOKS/KvorumNotReady.md
  - alert: KvorumNodesMissing
    expr: kvorum_cluster_ready_nodes < kvorum_cluster_nodes
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: some nodes are not ready'
      runbook_url: RUNBOOKS/KvorumNodesMissing.md
- name: kvorum-nodes
  rules:
  - alert: KvorumRingsDiffer
    expr: |-
      max by (namespace, cluster) (kvorum_ring_epoch) != min by (namespace, cluster) (kvorum_ring_epoch)
      unless on (namespace, cluster) changes(kvorum_cluster_remaining_moves[2m]) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: nodes disagree on the version of the shard assignment (ring epoch)'
      runbook_url: RUNBOOKS/KvorumRingsDiffer.md
  - alert: KvorumCertificateEnds
    expr: min by (namespace, cluster) (kvorum_certificate_end_timestamp_seconds > 0) - time() < 14 * 86400
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: the TLS certificate expires within 14 days, or has expired'
      runbook_url: RUNBOOKS/KvorumCertificateEnds.md
  - alert: KvorumRequestsFail
    expr: |-
      sum by (namespace, cluster) (rate(kvorum_requests_total{outcome=~"not_applied|unknown"}[5m]))
      / sum by (namespace, cluster) (rate(kvorum_requests_total[5m])) > 0.01
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: {{ $value | humanizePercentage }} of the requests fail'
      runbook_url: RUNBOOKS/KvorumRequestsFail.md
  - alert: KvorumOutcomesUnknown
    expr: |-
      sum by (namespace, cluster) (rate(kvorum_requests_total{outcome="unknown"}[10m]))
      / sum by (namespace, cluster) (rate(kvorum_requests_total[10m])) > 0.001
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: {{ $value | humanizePercentage }} of the requests have an unknown outcome'
      runbook_url: RUNBOOKS/KvorumOutcomesUnknown.md
  - alert: KvorumRequestsSlow
    expr: |-
      histogram_quantile(0.99, sum by (namespace, cluster, operation, le) (rate(kvorum_request_duration_seconds_bucket[5m]))) > 0.5
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: the p99 latency of {{ $labels.operation }} is above 500 ms'
      runbook_url: RUNBOOKS/KvorumRequestsSlow.md
  - alert: KvorumDiskFillsUp
    expr: kvorum_storage_free_bytes / kvorum_storage_volume_bytes < 0.15
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }}: {{ $value | humanizePercentage }} of the volume is free'
      runbook_url: RUNBOOKS/KvorumDiskFillsUp.md
  - alert: KvorumDiskFull
    expr: |-
      kvorum_storage_free_bytes < kvorum_storage_reserve_bytes
      or kvorum_storage_free_bytes < 268435456
      or kvorum_storage_free_bytes / kvorum_storage_volume_bytes < 0.05 unless kvorum_storage_reserve_bytes
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }} refuses writes: its volume is full'
      runbook_url: RUNBOOKS/KvorumDiskFull.md
  - alert: KvorumShardTooLarge
    expr: max by (namespace, cluster, bucket) (max_over_time(kvorum_single_shard_bytes[1h])) > 1e9
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: bucket {{ $labels.bucket }} has reached about {{ $value | humanize }}B in a single shard, which suits 1 GB; move its keys to a sharded Redis (shardedRedis: true)'
      runbook_url: RUNBOOKS/KvorumShardTooLarge.md
  - alert: KvorumSyncsSlow
    expr: rate(kvorum_storage_sync_us_total[5m]) / rate(kvorum_storage_syncs_total[5m]) > 50000
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }}: a disk sync takes {{ $value | humanize }} µs on average'
      runbook_url: RUNBOOKS/KvorumSyncsSlow.md
  - alert: KvorumNodeSlow
    expr: kvorum_node_score_percent < 80
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }} is slow; its health score is {{ $value }} of 100'
      runbook_url: RUNBOOKS/KvorumNodeSlow.md
  - alert: KvorumNodeSteppedBack
    expr: kvorum_node_stepped_back == 1
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }} is much slower than its peers; cause: {{ $labels.cause }}'
      runbook_url: RUNBOOKS/KvorumNodeSteppedBack.md
  - alert: KvorumLoopsLate
    expr: kvorum_loop_lag_ms > 500
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }}: event loop {{ $labels.loop }} is {{ $value }} ms late'
      runbook_url: RUNBOOKS/KvorumLoopsLate.md
  - alert: KvorumMessagesDropped
    expr: rate(kvorum_peer_messages_dropped_total[5m]) > 0
    for: 5m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }} is dropping messages because other nodes read them too slowly'
      runbook_url: RUNBOOKS/KvorumMessagesDropped.md
  - alert: KvorumClocksDiffer
    expr: abs(kvorum_clock_offset_ms) >= 1000
    for: 1m
    labels: {severity: warning}
    annotations:
      summary: 'The clock of {{ $labels.namespace }}/{{ $labels.pod }} differs from that of its cluster'
      runbook_url: RUNBOOKS/KvorumClocksDiffer.md
  - alert: KvorumDnsFails
    expr: max by (namespace, cluster) (kvorum_dns_names_failing) > 0
    for: 2m
    labels: {severity: warning}
    annotations:
      summary: 'DNS fails for the nodes of {{ $labels.namespace }}/{{ $labels.cluster }}'
      runbook_url: RUNBOOKS/KvorumDnsFails.md
  - alert: KvorumFewDescriptors
    expr: |-
      process_files_open_files / process_files_max_files > 0.8
      and on (namespace, pod) kvorum_node_score_percent
    for: 10m
    labels: {severity: warning}
    annotations:
      summary: '{{ $labels.namespace }}/{{ $labels.pod }} has used {{ $value | humanizePercentage }} of its file descriptors'
      runbook_url: RUNBOOKS/KvorumFewDescriptors.md
- name: kvorum-operator
  rules:
  - alert: KvorumOperatorGone
    expr: absent(kvorum_operator_leading == 1)
    for: 5m
    labels: {severity: critical}
    annotations:
      summary: 'no Kvorum operator is running as the leader'
      runbook_url: RUNBOOKS/KvorumOperatorGone.md
  - alert: KvorumOperatorsTwice
    expr: sum by (namespace) (kvorum_operator_leading) > 1
    for: 1m
    labels: {severity: critical}
    annotations:
      summary: '{{ $value }} operators act as the leader at the same time in {{ $labels.namespace }}'
      runbook_url: RUNBOOKS/KvorumOperatorsTwice.md
  - alert: KvorumPassesFail
    expr: 'rate(kvorum_operator_reconcile_passes_total{outcome="failed"}[10m]) > 0'
    for: 15m
    labels: {severity: warning}
    annotations:
      summary: 'reconciling a KVCluster keeps failing'
      runbook_url: RUNBOOKS/KvorumPassesFail.md
  # The status of a cluster with continuous backup follows its newest recovery point, at most twice a minute.
  - alert: KvorumOperatorRestless
    expr: |-
      rate(kvorum_operator_writes_total[30m])
      > 0.1 + scalar(count(kvorum_cluster_condition{condition="Archiving"}) or vector(0)) / 30
      unless on () kvorum_cluster_remaining_moves > 0
    for: 1h
    labels: {severity: warning}
    annotations:
      summary: 'the operator has written to the API server {{ $value | humanize }} times per second for an hour'
      runbook_url: RUNBOOKS/KvorumOperatorRestless.md
