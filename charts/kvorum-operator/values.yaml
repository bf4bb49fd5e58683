# Every value, with its default. values.schema.json refuses what is not here, before anything reaches the cluster.

# Image of the operator. An empty tag is the chart's appVersion.
image:
  repository: kvorum/operator
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

# Image of the nodes where a KVCluster names none. Empty: kvorum/kv-node with the chart's appVersion.
nodeImage: ""

# How many operators run. One leads, the others stand by and take over.
replicas: 2

# Namespaces whose KVClusters and KVUsers are run. Empty: all, with a ClusterRole. Otherwise only a Role in each.
watchNamespaces: []

# In place of names made from the release and the chart.
nameOverride: ""
fullnameOverride: ""

crds:
  # The CRDs stay when the release is uninstalled, and so do all clusters.
  install: true

serviceAccount:
  create: true
  # Empty: the full name. With create: false, the name of one that exists.
  name: ""
  annotations: {}

rbac:
  # With false somebody else grants what templates/rbac.yaml lists.
  create: true
  # The only Secrets that the operator may read and change. Empty: any whose name it knows; it can never list them.
  # It needs CLUSTER-admin, CLUSTER-ca, CLUSTER-keys, USER-kvuser, and those that KVClusters and KVUsers name.
  secretNames: []
  # Whether the operator may read Nodes and PersistentVolumes. Without that, it replaces a node only on request.
  # It takes a ClusterRole, so null means true, but false with watchNamespaces.
  readNodes: null

leaderElection:
  # Only with one replica may it be switched off; an update then stops the old operator before it starts the new one.
  enabled: true
  # A leader that crashed is replaced after this time; one that is asked to stop hands over at once.
  leaseDurationSeconds: 15
  # A leader that could not renew for so long exits. Shorter than the lease.
  renewDeadlineSeconds: 10
  # Pause between two tries. Shorter than the deadline.
  retryPeriodSeconds: 2

polling:
  # Intervals for polling a node, as ISO 8601 durations: while its cluster is changing, and otherwise.
  whileSettling: PT0.2S
  atRest: PT3S

resources:
  requests: {cpu: 50m, memory: 256Mi}
  limits: {memory: 512Mi}

podLabels: {}
podAnnotations: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
# Empty: operators prefer different hosts.
affinity: {}

podDisruptionBudget:
  # With two or more replicas, one at a time may be evicted.
  enabled: true

networkPolicy:
  enabled: true
  # Who may read health and metrics beside the operator's own namespace: a list of NetworkPolicyPeers.
  metricsFrom: []
  # Ports where the API server answers. Many network plugins judge a request by the port behind the Service kubernetes:
  # 6443 as a rule, 8443 on minikube, 16443 on MicroK8s. `kubectl get endpoints kubernetes` shows yours.
  apiServerPorts: [443, 6443, 8443, 16443]

serviceMonitor:
  # Tells the Prometheus operator to read the operator's metrics, and those of all nodes (a PodMonitor).
  enabled: false
  interval: 30s
  # Labels by which your Prometheus picks monitors.
  labels: {}

prometheusRule:
  # Alerts over the metrics of operator and nodes.
  enabled: false
  # Labels by which your Prometheus picks rules.
  labels: {}
  # Where the pages of docs/runbooks are read; each alert links to <runbooks>/<its name>.md.
  runbooks: docs/runbooks

dashboard:
  # A ConfigMap with the dashboard, for Grafana's sidecar.
  enabled: false
  # Labels by which the sidecar finds it.
  labels: {grafana_dashboard: "1"}
