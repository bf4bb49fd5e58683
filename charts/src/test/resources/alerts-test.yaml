# For each alert: series with which it fires, and a calmer set with which it does not.
rule_files: [../../../kvorum-operator/files/alerts.yaml]
evaluation_interval: 1m
tests:
- name: KvorumUnavailable fires
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Available"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumUnavailable
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', condition: 'Available', severity: 'critical'}
      exp_annotations:
        summary: 'shop/orders: a shard has too few replicas available to read or write'
        runbook_url: RUNBOOKS/KvorumUnavailable.md
- name: KvorumUnavailable is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Available"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumUnavailable
    eval_time: 3m
    exp_alerts: []
- name: a sleeping cluster is silent until it fails to wake
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Available"}', values: '0x60'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Ready"}', values: '0x60'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Asleep"}', values: '1x40 0x19'}
  alert_rule_test:
  - {alertname: KvorumNotReady, eval_time: 45m, exp_alerts: []}
  - {alertname: KvorumUnavailable, eval_time: 45m, exp_alerts: []}
  - alertname: KvorumUnavailable
    eval_time: 55m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', condition: 'Available', severity: 'critical'}
      exp_annotations:
        summary: 'shop/orders: a shard has too few replicas available to read or write'
        runbook_url: RUNBOOKS/KvorumUnavailable.md
- name: KvorumDegraded fires
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Degraded"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumDegraded
    eval_time: 7m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', condition: 'Degraded', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders is degraded; the condition Degraded in kubectl describe kvc says why'
        runbook_url: RUNBOOKS/KvorumDegraded.md
- name: KvorumDegraded is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Degraded"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumDegraded
    eval_time: 7m
    exp_alerts: []
- name: KvorumNotReady fires
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Ready"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumNotReady
    eval_time: 35m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', condition: 'Ready', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders has not been Ready for half an hour'
        runbook_url: RUNBOOKS/KvorumNotReady.md
- name: KvorumNotReady is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="orders", condition="Ready"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumNotReady
    eval_time: 35m
    exp_alerts: []
- name: KvorumNodesMissing fires
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_nodes{namespace="shop", cluster="orders"}', values: '3x60'}
  - {series: 'kvorum_cluster_ready_nodes{namespace="shop", cluster="orders"}', values: '2x60'}
  alert_rule_test:
  - alertname: KvorumNodesMissing
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders: some nodes are not ready'
        runbook_url: RUNBOOKS/KvorumNodesMissing.md
- name: KvorumNodesMissing is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_nodes{namespace="shop", cluster="orders"}', values: '3x60'}
  - {series: 'kvorum_cluster_ready_nodes{namespace="shop", cluster="orders"}', values: '3x60'}
  alert_rule_test:
  - alertname: KvorumNodesMissing
    eval_time: 15m
    exp_alerts: []
- name: KvorumRingsDiffer fires
  interval: 1m
  input_series:
  - {series: 'kvorum_ring_epoch{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '4x60'}
  - {series: 'kvorum_ring_epoch{namespace="shop", cluster="orders", pod="orders-zone-a-1", zone="zone-a"}', values: '3x60'}
  alert_rule_test:
  - alertname: KvorumRingsDiffer
    eval_time: 10m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders: nodes disagree on the version of the shard assignment (ring epoch)'
        runbook_url: RUNBOOKS/KvorumRingsDiffer.md
- name: KvorumRingsDiffer is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_ring_epoch{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '4x60'}
  - {series: 'kvorum_ring_epoch{namespace="shop", cluster="orders", pod="orders-zone-a-1", zone="zone-a"}', values: '4x60'}
  alert_rule_test:
  - alertname: KvorumRingsDiffer
    eval_time: 10m
    exp_alerts: []
- name: KvorumRequestsFail fires
  interval: 1m
  input_series:
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="ok"}', values: '0+100x60'}
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="not_applied"}', values: '0+10x60'}
  alert_rule_test:
  - alertname: KvorumRequestsFail
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', severity: 'critical'}
      exp_annotations:
        summary: 'shop/orders: 9.091% of the requests fail'
        runbook_url: RUNBOOKS/KvorumRequestsFail.md
- name: KvorumRequestsFail is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="ok"}', values: '0+1000x60'}
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="not_applied"}', values: '0+1x60'}
  alert_rule_test:
  - alertname: KvorumRequestsFail
    eval_time: 15m
    exp_alerts: []
- name: KvorumOutcomesUnknown fires
  interval: 1m
  input_series:
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="ok"}', values: '0+1000x60'}
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="unknown"}', values: '0+20x60'}
  alert_rule_test:
  - alertname: KvorumOutcomesUnknown
    eval_time: 25m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders: 1.961% of the requests have an unknown outcome'
        runbook_url: RUNBOOKS/KvorumOutcomesUnknown.md
- name: KvorumOutcomesUnknown is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="ok"}', values: '0+100000x60'}
  - {series: 'kvorum_requests_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="put", outcome="unknown"}', values: '0+1x60'}
  alert_rule_test:
  - alertname: KvorumOutcomesUnknown
    eval_time: 25m
    exp_alerts: []
- name: KvorumRequestsSlow fires
  interval: 1m
  input_series:
  - {series: 'kvorum_request_duration_seconds_bucket{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="get", le="0.5"}', values: '0+50x60'}
  - {series: 'kvorum_request_duration_seconds_bucket{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="get", le="2.5"}', values: '0+100x60'}
  - {series: 'kvorum_request_duration_seconds_bucket{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="get", le="+Inf"}', values: '0+100x60'}
  alert_rule_test:
  - alertname: KvorumRequestsSlow
    eval_time: 20m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', operation: 'get', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders: the p99 latency of get is above 500 ms'
        runbook_url: RUNBOOKS/KvorumRequestsSlow.md
- name: KvorumRequestsSlow is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_request_duration_seconds_bucket{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="get", le="0.5"}', values: '0+100x60'}
  - {series: 'kvorum_request_duration_seconds_bucket{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="get", le="2.5"}', values: '0+100x60'}
  - {series: 'kvorum_request_duration_seconds_bucket{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", protocol="http", operation="get", le="+Inf"}', values: '0+100x60'}
  alert_rule_test:
  - alertname: KvorumRequestsSlow
    eval_time: 20m
    exp_alerts: []
- name: KvorumDiskFillsUp fires
  interval: 1m
  input_series:
  - {series: 'kvorum_storage_free_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '1000000000x60'}
  - {series: 'kvorum_storage_volume_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '10000000000x60'}
  alert_rule_test:
  - alertname: KvorumDiskFillsUp
    eval_time: 20m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0: 10% of the volume is free'
        runbook_url: RUNBOOKS/KvorumDiskFillsUp.md
- name: KvorumDiskFillsUp is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_storage_free_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '2000000000x60'}
  - {series: 'kvorum_storage_volume_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '10000000000x60'}
  alert_rule_test:
  - alertname: KvorumDiskFillsUp
    eval_time: 20m
    exp_alerts: []
- name: KvorumDiskFull fires
  interval: 1m
  input_series:
  - {series: 'kvorum_storage_free_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '400000000x60'}
  - {series: 'kvorum_storage_volume_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '10000000000x60'}
  alert_rule_test:
  - alertname: KvorumDiskFull
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', severity: 'critical'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0 refuses writes: its volume is full'
        runbook_url: RUNBOOKS/KvorumDiskFull.md
- name: KvorumDiskFull is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_storage_free_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-1", zone="zone-a"}', values: '30000000000x60'}
  - {series: 'kvorum_storage_volume_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-1", zone="zone-a"}', values: '1000000000000x60'}
  - {series: 'kvorum_storage_reserve_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-1", zone="zone-a"}', values: '2147483648x60'}
  - {series: 'kvorum_storage_free_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '1000000000x60'}
  - {series: 'kvorum_storage_volume_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '10000000000x60'}
  alert_rule_test:
  - alertname: KvorumDiskFull
    eval_time: 3m
    exp_alerts: []
- name: KvorumShardTooLarge fires
  interval: 1m
  input_series:
  - {series: 'kvorum_single_shard_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", bucket="redis"}', values: '1200000000x9 990000000x80'}
  - {series: 'kvorum_single_shard_bytes{namespace="shop", cluster="orders", pod="orders-zone-b-0", zone="zone-b", bucket="redis"}', values: '1100000000x9 stale'}
  - {series: 'kvorum_single_shard_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", bucket="small"}', values: '5000000x90'}
  alert_rule_test:
  - alertname: KvorumShardTooLarge
    eval_time: 6m
    exp_alerts: &tooLarge
    - exp_labels: {namespace: 'shop', cluster: 'orders', bucket: 'redis', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders: bucket redis has reached about 1.2GB in a single shard, which suits 1 GB; move its keys to a sharded Redis (shardedRedis: true)'
        runbook_url: RUNBOOKS/KvorumShardTooLarge.md
  # A dip below the limit does not end it, but an hour there does.
  - alertname: KvorumShardTooLarge
    eval_time: 60m
    exp_alerts: *tooLarge
  - alertname: KvorumShardTooLarge
    eval_time: 75m
    exp_alerts: []
- name: KvorumShardTooLarge is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_single_shard_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", bucket="redis"}', values: '990000000x60'}
  - {series: 'kvorum_single_shard_bytes{namespace="shop", cluster="orders", pod="orders-zone-b-0", zone="zone-b", bucket="redis"}', values: '990000000x60'}
  - {series: 'kvorum_single_shard_bytes{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", bucket="other"}', values: '990000000x60'}
  alert_rule_test:
  - alertname: KvorumShardTooLarge
    eval_time: 30m
    exp_alerts: []
- name: KvorumSyncsSlow fires
  interval: 1m
  input_series:
  - {series: 'kvorum_storage_sync_us_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '0+1000000x60'}
  - {series: 'kvorum_storage_syncs_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '0+10x60'}
  alert_rule_test:
  - alertname: KvorumSyncsSlow
    eval_time: 20m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0: a disk sync takes 100k µs on average'
        runbook_url: RUNBOOKS/KvorumSyncsSlow.md
- name: KvorumSyncsSlow is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_storage_sync_us_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '0+10000x60'}
  - {series: 'kvorum_storage_syncs_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '0+10x60'}
  alert_rule_test:
  - alertname: KvorumSyncsSlow
    eval_time: 20m
    exp_alerts: []
- name: KvorumNodeSlow fires
  interval: 1m
  input_series:
  - {series: 'kvorum_node_score_percent{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '60x60'}
  alert_rule_test:
  - alertname: KvorumNodeSlow
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0 is slow; its health score is 60 of 100'
        runbook_url: RUNBOOKS/KvorumNodeSlow.md
- name: KvorumNodeSlow is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_node_score_percent{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '100x60'}
  alert_rule_test:
  - alertname: KvorumNodeSlow
    eval_time: 15m
    exp_alerts: []
- name: KvorumNodeSteppedBack fires
  interval: 1m
  input_series:
  - {series: 'kvorum_node_stepped_back{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", cause="disk"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumNodeSteppedBack
    eval_time: 5m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', cause: 'disk', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0 is much slower than its peers; cause: disk'
        runbook_url: RUNBOOKS/KvorumNodeSteppedBack.md
- name: KvorumNodeSteppedBack is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_node_stepped_back{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", cause="disk"}', values: '0x3 1 1 0x54'}
  alert_rule_test:
  - alertname: KvorumNodeSteppedBack
    eval_time: 5m
    exp_alerts: []
- name: KvorumLoopsLate fires
  interval: 1m
  input_series:
  - {series: 'kvorum_loop_lag_ms{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", loop="0"}', values: '900x60'}
  alert_rule_test:
  - alertname: KvorumLoopsLate
    eval_time: 5m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', loop: '0', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0: event loop 0 is 900 ms late'
        runbook_url: RUNBOOKS/KvorumLoopsLate.md
- name: KvorumLoopsLate is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_loop_lag_ms{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a", loop="0"}', values: '20x60'}
  alert_rule_test:
  - alertname: KvorumLoopsLate
    eval_time: 5m
    exp_alerts: []
- name: KvorumMessagesDropped fires
  interval: 1m
  input_series:
  - {series: 'kvorum_peer_messages_dropped_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '0+5x60'}
  alert_rule_test:
  - alertname: KvorumMessagesDropped
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0 is dropping messages because other nodes read them too slowly'
        runbook_url: RUNBOOKS/KvorumMessagesDropped.md
- name: KvorumMessagesDropped is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_peer_messages_dropped_total{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '5x60'}
  alert_rule_test:
  - alertname: KvorumMessagesDropped
    eval_time: 15m
    exp_alerts: []
- name: KvorumClocksDiffer fires
  interval: 1m
  input_series:
  - {series: 'kvorum_clock_offset_ms{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '-45000x60'}
  alert_rule_test:
  - alertname: KvorumClocksDiffer
    eval_time: 2m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', severity: 'warning'}
      exp_annotations:
        summary: 'The clock of shop/orders-zone-a-0 differs from that of its cluster'
        runbook_url: RUNBOOKS/KvorumClocksDiffer.md
- name: KvorumClocksDiffer is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_clock_offset_ms{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '200x60'}
  alert_rule_test:
  - alertname: KvorumClocksDiffer
    eval_time: 2m
    exp_alerts: []
- name: KvorumDnsFails fires
  interval: 1m
  input_series:
  - {series: 'kvorum_dns_names_failing{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '3x60'}
  alert_rule_test:
  - alertname: KvorumDnsFails
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', severity: 'warning'}
      exp_annotations:
        summary: 'DNS fails for the nodes of shop/orders'
        runbook_url: RUNBOOKS/KvorumDnsFails.md
- name: KvorumDnsFails is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_dns_names_failing{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '0 0 1 1 0'}
  alert_rule_test:
  - alertname: KvorumDnsFails
    eval_time: 3m
    exp_alerts: []
- name: KvorumFewDescriptors fires
  interval: 1m
  input_series:
  - {series: 'process_files_open_files{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '900x60'}
  - {series: 'process_files_max_files{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '1000x60'}
  - {series: 'kvorum_node_score_percent{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '100x60'}
  alert_rule_test:
  - alertname: KvorumFewDescriptors
    eval_time: 15m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'orders', pod: 'orders-zone-a-0', zone: 'zone-a', severity: 'warning'}
      exp_annotations:
        summary: 'shop/orders-zone-a-0 has used 90% of its file descriptors'
        runbook_url: RUNBOOKS/KvorumFewDescriptors.md
- name: KvorumFewDescriptors is silent
  interval: 1m
  input_series:
  - {series: 'process_files_open_files{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '100x60'}
  - {series: 'process_files_max_files{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '1000x60'}
  - {series: 'kvorum_node_score_percent{namespace="shop", cluster="orders", pod="orders-zone-a-0", zone="zone-a"}', values: '100x60'}
  alert_rule_test:
  - alertname: KvorumFewDescriptors
    eval_time: 15m
    exp_alerts: []
- name: KvorumOperatorGone fires
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-a"}', values: '0x60'}
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-b"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumOperatorGone
    eval_time: 10m
    exp_alerts:
    - exp_labels: {severity: 'critical'}
      exp_annotations:
        summary: 'no Kvorum operator is running as the leader'
        runbook_url: RUNBOOKS/KvorumOperatorGone.md
- name: KvorumOperatorGone is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-a"}', values: '1x60'}
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-b"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumOperatorGone
    eval_time: 10m
    exp_alerts: []
- name: KvorumOperatorsTwice fires
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-a"}', values: '1x60'}
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-b"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumOperatorsTwice
    eval_time: 3m
    exp_alerts:
    - exp_labels: {namespace: 'kvorum-system', severity: 'critical'}
      exp_annotations:
        summary: '2 operators act as the leader at the same time in kvorum-system'
        runbook_url: RUNBOOKS/KvorumOperatorsTwice.md
- name: KvorumOperatorsTwice is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-a"}', values: '1x60'}
  - {series: 'kvorum_operator_leading{namespace="kvorum-system", pod="kvorum-operator-b"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumOperatorsTwice
    eval_time: 3m
    exp_alerts: []
- name: KvorumPassesFail fires
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_reconcile_passes_total{namespace="kvorum-system", pod="kvorum-operator-a", outcome="failed"}', values: '0+2x60'}
  alert_rule_test:
  - alertname: KvorumPassesFail
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: 'kvorum-system', pod: 'kvorum-operator-a', outcome: 'failed', severity: 'warning'}
      exp_annotations:
        summary: 'reconciling a KVCluster keeps failing'
        runbook_url: RUNBOOKS/KvorumPassesFail.md
- name: KvorumPassesFail is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_reconcile_passes_total{namespace="kvorum-system", pod="kvorum-operator-a", outcome="failed"}', values: '2x60'}
  alert_rule_test:
  - alertname: KvorumPassesFail
    eval_time: 30m
    exp_alerts: []
- name: KvorumOperatorRestless fires
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_writes_total{namespace="kvorum-system", pod="kvorum-operator-a"}', values: '0+60x120'}
  alert_rule_test:
  - alertname: KvorumOperatorRestless
    eval_time: 100m
    exp_alerts:
    - exp_labels: {namespace: 'kvorum-system', pod: 'kvorum-operator-a', severity: 'warning'}
      exp_annotations:
        summary: 'the operator has written to the API server 1 times per second for an hour'
        runbook_url: RUNBOOKS/KvorumOperatorRestless.md
- name: KvorumOperatorRestless is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_writes_total{namespace="kvorum-system", pod="kvorum-operator-a"}', values: '0+1x120'}
  alert_rule_test:
  - alertname: KvorumOperatorRestless
    eval_time: 100m
    exp_alerts: []
- name: KvorumCertificateEnds fires
  interval: 1m
  input_series:
  - {series: 'kvorum_certificate_end_timestamp_seconds{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '1123200x60'}
  - {series: 'kvorum_certificate_end_timestamp_seconds{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '25920000x60'}
  alert_rule_test:
  - alertname: KvorumCertificateEnds
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'demo', severity: 'warning'}
      exp_annotations:
        summary: 'shop/demo: the TLS certificate expires within 14 days, or has expired'
        runbook_url: RUNBOOKS/KvorumCertificateEnds.md
- name: KvorumCertificateEnds is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_certificate_end_timestamp_seconds{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '1296000x60'}
  - {series: 'kvorum_certificate_end_timestamp_seconds{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumCertificateEnds
    eval_time: 30m
    exp_alerts: []
- name: KvorumBackupOld fires
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_backup_overdue_timestamp_seconds{namespace="shop", cluster="demo"}', values: '600x60'}
  alert_rule_test:
  - alertname: KvorumBackupOld
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'demo', severity: 'warning'}
      exp_annotations:
        summary: 'shop/demo: scheduled backups are not completing'
        runbook_url: RUNBOOKS/KvorumBackupOld.md
- name: KvorumBackupOld is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_backup_overdue_timestamp_seconds{namespace="shop", cluster="demo"}', values: '7200x60'}
  - {series: 'kvorum_cluster_backup_overdue_timestamp_seconds{namespace="shop", cluster="unscheduled"}', values: '0x60'}
  - {series: 'kvorum_cluster_backup_overdue_timestamp_seconds{namespace="shop", cluster="asleep"}', values: '600x60'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="asleep", condition="Asleep"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumBackupOld
    eval_time: 30m
    exp_alerts: []
- name: KvorumRecoveryPointOld fires
  interval: 1m
  input_series:
  - {series: 'kvorum_change_log_point_age_seconds{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '0+60x60'}
  - {series: 'kvorum_change_log_enabled{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '1x60'}
  - {series: 'kvorum_change_log_point_age_seconds{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '0x60'}
  - {series: 'kvorum_change_log_enabled{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '1x60'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="demo", condition="Archiving"}', values: '1x2 0x58'}
  alert_rule_test:
  - alertname: KvorumRecoveryPointOld
    eval_time: 5m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'demo', severity: 'warning'}
      exp_annotations:
        summary: 'shop/demo: the newest recovery point is 5m 0s old'
        runbook_url: RUNBOOKS/KvorumRecoveryPointOld.md
- name: KvorumRecoveryPointOld is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_change_log_point_age_seconds{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '61x60'}
  - {series: 'kvorum_change_log_enabled{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '1x60'}
  - {series: 'kvorum_change_log_point_age_seconds{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '0+60x60'}
  - {series: 'kvorum_change_log_enabled{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '1x60'}
  - {series: 'kvorum_change_log_point_age_seconds{namespace="shop", cluster="off", pod="demo-zone-a-0"}', values: '0+60x60'}
  - {series: 'kvorum_change_log_enabled{namespace="shop", cluster="off", pod="demo-zone-a-0"}', values: '0x60'}
  - {series: 'kvorum_change_log_point_age_seconds{namespace="shop", cluster="seldom", pod="demo-zone-a-0"}', values: '500x60'}
  - {series: 'kvorum_change_log_enabled{namespace="shop", cluster="seldom", pod="demo-zone-a-0"}', values: '1x60'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="seldom", condition="Archiving"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumRecoveryPointOld
    eval_time: 30m
    exp_alerts: []
- name: KvorumNotArchiving fires
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="demo", condition="Archiving"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumNotArchiving
    eval_time: 31m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'demo', condition: 'Archiving', severity: 'warning'}
      exp_annotations:
        summary: 'shop/demo has had no current recovery point for half an hour'
        runbook_url: RUNBOOKS/KvorumNotArchiving.md
- name: KvorumNotArchiving is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="demo", condition="Archiving"}', values: '0x20 1x40'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="asleep", condition="Archiving"}', values: '0x60'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="asleep", condition="Asleep"}', values: '1x60'}
  alert_rule_test:
  - alertname: KvorumNotArchiving
    eval_time: 40m
    exp_alerts: []
- name: KvorumChangeLogGap fires
  interval: 1m
  input_series:
  - {series: 'kvorum_change_log_gaps_total{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '0x70 1x50'}
  alert_rule_test:
  - alertname: KvorumChangeLogGap
    eval_time: 75m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'demo', severity: 'warning'}
      exp_annotations:
        summary: 'shop/demo: the change log has a gap, whose times cannot be restored'
        runbook_url: RUNBOOKS/KvorumChangeLogGap.md
- name: KvorumChangeLogGap is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_change_log_gaps_total{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '2x70 0 2x50'}
  - {series: 'kvorum_change_log_gaps_total{namespace="shop", cluster="long-ago"}', values: '0x10 1x110'}
  - {series: 'kvorum_change_log_gaps_total{namespace="shop", cluster="woken"}', values: '0x50 _x20 1x50'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="woken", condition="Asleep"}', values: '0x50 1x20 0x50'}
  alert_rule_test:
  - alertname: KvorumChangeLogGap
    eval_time: 75m
    exp_alerts: []
- name: KvorumChangeLogBacklog fires
  interval: 1m
  input_series:
  - {series: 'kvorum_change_log_backlog_bytes{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '0+10x60'}
  - {series: 'kvorum_change_log_backlog_limit_bytes{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '100x60'}
  alert_rule_test:
  - alertname: KvorumChangeLogBacklog
    eval_time: 8m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'demo', pod: 'demo-zone-a-0', severity: 'warning'}
      exp_annotations:
        summary: 'shop/demo-zone-a-0: the change log that waits for the backup store has 80% of its limit'
        runbook_url: RUNBOOKS/KvorumChangeLogBacklog.md
- name: KvorumChangeLogBacklog is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_change_log_backlog_bytes{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '40x60'}
  - {series: 'kvorum_change_log_backlog_limit_bytes{namespace="shop", cluster="demo", pod="demo-zone-a-0"}', values: '100x60'}
  - {series: 'kvorum_change_log_backlog_bytes{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '1x60'}
  - {series: 'kvorum_change_log_backlog_limit_bytes{namespace="shop", cluster="demo", pod="demo-zone-b-0"}', values: '0x60'}
  alert_rule_test:
  - alertname: KvorumChangeLogBacklog
    eval_time: 30m
    exp_alerts: []
- name: KvorumOperatorRestless allows for the recovery points in the status
  interval: 1m
  input_series:
  - {series: 'kvorum_operator_writes_total', values: '0+9x120'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="demo", condition="Archiving"}', values: '1x120'}
  - {series: 'kvorum_cluster_condition{namespace="shop", cluster="other", condition="Archiving"}', values: '1x120'}
  alert_rule_test:
  - alertname: KvorumOperatorRestless
    eval_time: 110m
    exp_alerts: []
- name: KvorumRehearsalFailed fires
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_rehearsal_failed{namespace="shop", cluster="demo"}', values: '0x20 1x40'}
  alert_rule_test:
  - alertname: KvorumRehearsalFailed
    eval_time: 30m
    exp_alerts:
    - exp_labels: {namespace: 'shop', cluster: 'demo', severity: 'warning'}
      exp_annotations:
        summary: 'shop/demo: a backup failed its restore test (rehearsal)'
        runbook_url: RUNBOOKS/KvorumRehearsalFailed.md
- name: KvorumRehearsalFailed is silent
  interval: 1m
  input_series:
  - {series: 'kvorum_cluster_rehearsal_failed{namespace="shop", cluster="demo"}', values: '1x20 0x40'}
  alert_rule_test:
  - alertname: KvorumRehearsalFailed
    eval_time: 30m
    exp_alerts: []
