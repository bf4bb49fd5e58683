---
# Source: kvorum-operator/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kvorum-operator
      app.kubernetes.io/instance: kvorum-operator
  policyTypes: [Ingress, Egress]
  ingress:
  # Health and metrics, for the operator's own namespace and the peers listed in the values.
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: monitoring
      podSelector:
        matchLabels:
          app.kubernetes.io/name: prometheus
    ports:
    - {port: 8090, protocol: TCP}
  egress:
  # The API server. No pod selector can match it, so the rule names only its ports.
  - ports:
    - {port: 443, protocol: TCP}
    - {port: 6443, protocol: TCP}
    - {port: 8443, protocol: TCP}
    - {port: 16443, protocol: TCP}
  # DNS.
  - ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
  # The admin API of the nodes.
  - to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          app.kubernetes.io/managed-by: kvorum-operator
        matchExpressions:
        - {key: kvorum.dev/cluster, operator: Exists}
    ports:
    - {port: 9600, protocol: TCP}
---
# Source: kvorum-operator/templates/poddisruptionbudget.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
spec:
  maxUnavailable: 1
  # An unhealthy operator may always be evicted, so that it never blocks a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: kvorum-operator
      app.kubernetes.io/instance: kvorum-operator
---
# Source: kvorum-operator/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
automountServiceAccountToken: false
---
# Source: kvorum-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kvorum-operator
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
rules:
- apiGroups: [kvorum.dev]
  resources: [kvclusters]
  verbs: [list, watch]
- apiGroups: [kvorum.dev]
  resources: [kvusers]
  verbs: [list, watch, create]
- apiGroups: [kvorum.dev]
  resources: [kvrestores]
  verbs: [list, watch, patch]
- apiGroups: [kvorum.dev]
  resources: [kvbackups]
  verbs: [list, watch, create, delete]
- apiGroups: [kvorum.dev]
  resources: [kvclusters/status, kvusers/status, kvbackups/status, kvrestores/status]
  verbs: [patch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, patch]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors]
  verbs: [list, create, patch, delete]
- apiGroups: [""]
  resources: [configmaps, serviceaccounts]
  verbs: [get, list, watch, create, patch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch, patch, delete]
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list, watch, patch, delete]
- apiGroups: [""]
  resources: [events]
  verbs: [list, create]
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
- apiGroups: [""]
  resources: [resourcequotas]
  verbs: [list]
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]
---
# Source: kvorum-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kvorum-operator
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kvorum-operator
subjects:
- kind: ServiceAccount
  name: kvorum-operator
  namespace: kvorum-system
---
# Source: kvorum-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kvorum-operator-leader
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [kvorum-operator]
  verbs: [get, update]
---
# Source: kvorum-operator/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kvorum-operator-leader
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kvorum-operator-leader
subjects:
- kind: ServiceAccount
  name: kvorum-operator
  namespace: kvorum-system
---
# Source: kvorum-operator/templates/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: kvorum-operator-metrics
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
  ports:
  - {name: http, port: 8090, targetPort: http, protocol: TCP}
---
# Source: kvorum-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
spec:
  replicas: 2
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1, maxSurge: 1}
  selector:
    matchLabels:
      app.kubernetes.io/name: kvorum-operator
      app.kubernetes.io/instance: kvorum-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kvorum-operator
        app.kubernetes.io/instance: kvorum-operator
        app.kubernetes.io/component: operator
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: kvorum-operator
      automountServiceAccountToken: true
      # Otherwise a Service in this namespace could set variables that look like the operator's settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 0
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: kvorum-operator
                  app.kubernetes.io/instance: kvorum-operator
      containers:
      - name: operator
        image: kvorum/operator:0.5.0
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: KVORUM_OPERATOR_NODE_IMAGE
          value: kvorum/kv-node:0.5.0
        - name: KVORUM_OPERATOR_LEADER_ELECTION
          value: "true"
        - name: KVORUM_OPERATOR_LEASE_NAME
          value: kvorum-operator
        - name: KVORUM_OPERATOR_LEASE_DURATION
          value: PT60S
        - name: KVORUM_OPERATOR_LEASE_RENEW_DEADLINE
          value: PT45S
        - name: KVORUM_OPERATOR_LEASE_RETRY_PERIOD
          value: PT2S
        - name: KVORUM_OPERATOR_POLL_WHILE_SETTLING
          value: PT0.2S
        - name: KVORUM_OPERATOR_POLL_AT_REST
          value: PT3S
        ports:
        - {name: http, containerPort: 8090, protocol: TCP}
        startupProbe:
          httpGet: {path: /health/live, port: http}
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 900
        livenessProbe:
          httpGet: {path: /health/live, port: http}
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 18
        readinessProbe:
          httpGet: {path: /health/ready, port: http}
          periodSeconds: 2
          timeoutSeconds: 10
          failureThreshold: 3
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 250m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {}
---
# Source: kvorum-operator/templates/monitors.yaml
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: kvorum-operator-nodes
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: kvorum-operator
    matchExpressions:
    - {key: kvorum.dev/cluster, operator: Exists}
  namespaceSelector:
    any: true
  podMetricsEndpoints:
  - port: admin
    path: /metrics
    interval: 15s
    relabelings:
    - {sourceLabels: [__meta_kubernetes_pod_label_kvorum_dev_cluster], targetLabel: cluster}
    - {sourceLabels: [__meta_kubernetes_pod_label_kvorum_dev_zone], targetLabel: zone}
---
# Source: kvorum-operator/templates/prometheusrule.yaml
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
    release: prometheus
spec:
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
        runbook_url: https://runbooks.example.org/kvorum/KvorumUnavailable.md
    - alert: KvorumDegraded
      expr: 'kvorum_cluster_condition{condition="Degraded"} == 1'
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }} is degraded; the condition Degraded in kubectl describe kvc says why'
        runbook_url: https://runbooks.example.org/kvorum/KvorumDegraded.md
    - alert: KvorumBackupOld
      expr: |-
        (kvorum_cluster_backup_overdue_timestamp_seconds > 0) < time()
        unless on (namespace, cluster) kvorum_cluster_condition{condition="Asleep"} == 1
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: scheduled backups are not completing'
        runbook_url: https://runbooks.example.org/kvorum/KvorumBackupOld.md
    - alert: KvorumRehearsalFailed
      expr: kvorum_cluster_rehearsal_failed == 1
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: a backup failed its restore test (rehearsal)'
        runbook_url: https://runbooks.example.org/kvorum/KvorumRehearsalFailed.md
    # The operator knows the interval, and keeps Archiving true for three of them.
    - alert: KvorumRecoveryPointOld
      expr: |-
        min by (namespace, cluster) (kvorum_change_log_point_age_seconds > 0 and kvorum_change_log_enabled == 1) > 120
        unless on (namespace, cluster) kvorum_cluster_condition{condition="Archiving"} == 1
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: the newest recovery point is {{ $value | humanizeDuration }} old'
        runbook_url: https://runbooks.example.org/kvorum/KvorumRecoveryPointOld.md
    - alert: KvorumNotArchiving
      expr: |-
        kvorum_cluster_condition{condition="Archiving"} == 0
        unless on (namespace, cluster) kvorum_cluster_condition{condition="Asleep"} == 1
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }} has had no current recovery point for half an hour'
        runbook_url: https://runbooks.example.org/kvorum/KvorumNotArchiving.md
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
        runbook_url: https://runbooks.example.org/kvorum/KvorumChangeLogGap.md
    - alert: KvorumChangeLogBacklog
      expr: |-
        kvorum_change_log_backlog_bytes / (kvorum_change_log_backlog_limit_bytes > 0) > 0.5
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }}: the change log that waits for the backup store has {{ $value | humanizePercentage }} of its limit'
        runbook_url: https://runbooks.example.org/kvorum/KvorumChangeLogBacklog.md
    - alert: KvorumNotReady
      expr: |-
        kvorum_cluster_condition{condition="Ready"} == 0
        unless on (namespace, cluster) max_over_time(kvorum_cluster_condition{condition="Asleep"}[10m]) == 1
        unless on (namespace, cluster) changes(kvorum_cluster_remaining_moves[15m]) > 0
      for: 30m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }} has not been Ready for half an hour'
        runbook_url: https://runbooks.example.org/kvorum/KvorumNotReady.md
    - alert: KvorumNodesMissing
      expr: kvorum_cluster_ready_nodes < kvorum_cluster_nodes
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: some nodes are not ready'
        runbook_url: https://runbooks.example.org/kvorum/KvorumNodesMissing.md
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
        runbook_url: https://runbooks.example.org/kvorum/KvorumRingsDiffer.md
    - alert: KvorumCertificateEnds
      expr: min by (namespace, cluster) (kvorum_certificate_end_timestamp_seconds > 0) - time() < 14 * 86400
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: the TLS certificate expires within 14 days, or has expired'
        runbook_url: https://runbooks.example.org/kvorum/KvorumCertificateEnds.md
    - alert: KvorumRequestsFail
      expr: |-
        sum by (namespace, cluster) (rate(kvorum_requests_total{outcome=~"not_applied|unknown"}[5m]))
        / sum by (namespace, cluster) (rate(kvorum_requests_total[5m])) > 0.01
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: {{ $value | humanizePercentage }} of the requests fail'
        runbook_url: https://runbooks.example.org/kvorum/KvorumRequestsFail.md
    - alert: KvorumOutcomesUnknown
      expr: |-
        sum by (namespace, cluster) (rate(kvorum_requests_total{outcome="unknown"}[10m]))
        / sum by (namespace, cluster) (rate(kvorum_requests_total[10m])) > 0.001
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: {{ $value | humanizePercentage }} of the requests have an unknown outcome'
        runbook_url: https://runbooks.example.org/kvorum/KvorumOutcomesUnknown.md
    - alert: KvorumRequestsSlow
      expr: |-
        histogram_quantile(0.99, sum by (namespace, cluster, operation, le) (rate(kvorum_request_duration_seconds_bucket[5m]))) > 0.5
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: the p99 latency of {{ $labels.operation }} is above 500 ms'
        runbook_url: https://runbooks.example.org/kvorum/KvorumRequestsSlow.md
    - alert: KvorumDiskFillsUp
      expr: kvorum_storage_free_bytes / kvorum_storage_volume_bytes < 0.15
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }}: {{ $value | humanizePercentage }} of the volume is free'
        runbook_url: https://runbooks.example.org/kvorum/KvorumDiskFillsUp.md
    - alert: KvorumDiskFull
      expr: |-
        kvorum_storage_free_bytes < kvorum_storage_reserve_bytes
        or kvorum_storage_free_bytes < 268435456
        or kvorum_storage_free_bytes / kvorum_storage_volume_bytes < 0.05 unless kvorum_storage_reserve_bytes
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }} refuses writes: its volume is full'
        runbook_url: https://runbooks.example.org/kvorum/KvorumDiskFull.md
    - alert: KvorumShardTooLarge
      expr: max by (namespace, cluster, bucket) (max_over_time(kvorum_single_shard_bytes[1h])) > 1e9
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.cluster }}: bucket {{ $labels.bucket }} has reached about {{ $value | humanize }}B in a single shard, which suits 1 GB; move its keys to a sharded Redis (shardedRedis: true)'
        runbook_url: https://runbooks.example.org/kvorum/KvorumShardTooLarge.md
    - alert: KvorumSyncsSlow
      expr: rate(kvorum_storage_sync_us_total[5m]) / rate(kvorum_storage_syncs_total[5m]) > 50000
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }}: a disk sync takes {{ $value | humanize }} µs on average'
        runbook_url: https://runbooks.example.org/kvorum/KvorumSyncsSlow.md
    - alert: KvorumNodeSlow
      expr: kvorum_node_score_percent < 80
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }} is slow; its health score is {{ $value }} of 100'
        runbook_url: https://runbooks.example.org/kvorum/KvorumNodeSlow.md
    - alert: KvorumNodeSteppedBack
      expr: kvorum_node_stepped_back == 1
      for: 2m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }} is much slower than its peers; cause: {{ $labels.cause }}'
        runbook_url: https://runbooks.example.org/kvorum/KvorumNodeSteppedBack.md
    - alert: KvorumLoopsLate
      expr: kvorum_loop_lag_ms > 500
      for: 2m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }}: event loop {{ $labels.loop }} is {{ $value }} ms late'
        runbook_url: https://runbooks.example.org/kvorum/KvorumLoopsLate.md
    - alert: KvorumMessagesDropped
      expr: rate(kvorum_peer_messages_dropped_total[5m]) > 0
      for: 5m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }} is dropping messages because other nodes read them too slowly'
        runbook_url: https://runbooks.example.org/kvorum/KvorumMessagesDropped.md
    - alert: KvorumClocksDiffer
      expr: abs(kvorum_clock_offset_ms) >= 1000
      for: 1m
      labels: {severity: warning}
      annotations:
        summary: 'The clock of {{ $labels.namespace }}/{{ $labels.pod }} differs from that of its cluster'
        runbook_url: https://runbooks.example.org/kvorum/KvorumClocksDiffer.md
    - alert: KvorumDnsFails
      expr: max by (namespace, cluster) (kvorum_dns_names_failing) > 0
      for: 2m
      labels: {severity: warning}
      annotations:
        summary: 'DNS fails for the nodes of {{ $labels.namespace }}/{{ $labels.cluster }}'
        runbook_url: https://runbooks.example.org/kvorum/KvorumDnsFails.md
    - alert: KvorumFewDescriptors
      expr: |-
        process_files_open_files / process_files_max_files > 0.8
        and on (namespace, pod) kvorum_node_score_percent
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: '{{ $labels.namespace }}/{{ $labels.pod }} has used {{ $value | humanizePercentage }} of its file descriptors'
        runbook_url: https://runbooks.example.org/kvorum/KvorumFewDescriptors.md
  - name: kvorum-operator
    rules:
    - alert: KvorumOperatorGone
      expr: absent(kvorum_operator_leading == 1)
      for: 5m
      labels: {severity: critical}
      annotations:
        summary: 'no Kvorum operator is running as the leader'
        runbook_url: https://runbooks.example.org/kvorum/KvorumOperatorGone.md
    - alert: KvorumOperatorsTwice
      expr: sum by (namespace) (kvorum_operator_leading) > 1
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: '{{ $value }} operators act as the leader at the same time in {{ $labels.namespace }}'
        runbook_url: https://runbooks.example.org/kvorum/KvorumOperatorsTwice.md
    - alert: KvorumPassesFail
      expr: 'rate(kvorum_operator_reconcile_passes_total{outcome="failed"}[10m]) > 0'
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: 'reconciling a KVCluster keeps failing'
        runbook_url: https://runbooks.example.org/kvorum/KvorumPassesFail.md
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
        runbook_url: https://runbooks.example.org/kvorum/KvorumOperatorRestless.md
---
# Source: kvorum-operator/templates/monitors.yaml
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
    release: prometheus
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: kvorum-operator
      app.kubernetes.io/instance: kvorum-operator
  namespaceSelector:
    matchNames: [kvorum-system]
  endpoints:
  # The labels namespace and cluster are the KVCluster's, not the operator's.
  - {port: http, path: /metrics, interval: 15s, honorLabels: true}
