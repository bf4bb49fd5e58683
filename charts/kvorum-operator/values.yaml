# All values, with their defaults. values.schema.json rejects unknown ones before anything reaches the cluster.

# Image of the operator. An empty tag is the chart's appVersion.
image:
  repository: kvorum/operator
  tag: ""
  pullPolicy: IfNotPresent

# Secrets in the operator's namespace for pulling its image, each as a name or as {name: …}.
# The nodes do not use them; name theirs in spec.pod.imagePullSecrets of each KVCluster.
imagePullSecrets: []

# Node image for KVClusters without spec.image. Empty: kvorum/kv-node with the chart's appVersion.
nodeImage: ""

# amd64 or arm64 if both images have only that CPU architecture, so that their pods ask for it. Empty: any host.
architecture: ""

# Number of operator pods. One is the leader, and the others are on standby.
replicas: 2

# Namespaces to watch for KVClusters and KVUsers. Empty: all, with a ClusterRole. Otherwise only a Role in each.
watchNamespaces: []

# Override the names derived from the release and the chart.
nameOverride: ""
fullnameOverride: ""

crds:
  # The CRDs stay when the release is uninstalled, and so do all clusters.
  install: true

serviceAccount:
  create: true
  # Empty: the full name. With create: false, the name of an existing ServiceAccount.
  name: ""
  annotations: {}

rbac:
  # If false, you must grant the permissions in templates/rbac.yaml yourself.
  create: true
  # The only Secrets that the operator may read and change. Empty: any whose name it knows; it can never list them.
  # It needs CLUSTER-admin, CLUSTER-ca, CLUSTER-keys, USER-kvuser, and those that KVClusters and KVUsers name.
  secretNames: []
  # Whether the operator may read Nodes and PersistentVolumes. Without that, it replaces a node only on request.
  # This needs a ClusterRole, so null means true, unless watchNamespaces is set.
  readNodes: null
  # Whether the operator may create pods, which it does only as a dry run, and list ResourceQuotas. Without that, it
  # restarts a pod without checking that the API server will admit its replacement.
  checkAdmission: true

leaderElection:
  # Can be disabled only with one replica; an upgrade then stops the old operator before it starts the new one.
  enabled: true
  # A leader that crashed is replaced after this time; one that shuts down hands over at once.
  leaseDurationSeconds: 60
  # A leader that cannot renew its Lease for this long exits. Must be below leaseDurationSeconds.
  renewDeadlineSeconds: 45
  # Interval between attempts to acquire or renew the Lease. Must be below renewDeadlineSeconds.
  retryPeriodSeconds: 2

polling:
  # Intervals for polling a node, as ISO 8601 durations: while its cluster is changing, and otherwise.
  whileSettling: PT0.2S
  atRest: PT3S

# On a busy host, the CPU request is the operator's share beside the nodes.
resources:
  requests: {cpu: 250m, memory: 256Mi}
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
  # Who may read health and metrics besides the operator's own namespace: a list of NetworkPolicyPeers.
  metricsFrom: []
  # Ports of the API server. Many network plugins filter on the port behind the Service kubernetes:
  # usually 6443, 8443 on minikube, 16443 on MicroK8s. `kubectl get endpoints kubernetes` shows yours.
  apiServerPorts: [443, 6443, 8443, 16443]

serviceMonitor:
  # Creates a ServiceMonitor for the operator, and a PodMonitor for all nodes. Needs the Prometheus Operator.
  enabled: false
  interval: 30s
  # Labels by which your Prometheus selects monitors.
  labels: {}

prometheusRule:
  # Creates alerts on the metrics of the operator and the nodes.
  enabled: false
  # Labels by which your Prometheus selects rules.
  labels: {}
  # Base URL of the pages in docs/runbooks; each alert links to <runbooks>/<its name>.md.
  runbooks: docs/runbooks

dashboard:
  # A ConfigMap with the dashboard, for Grafana's sidecar.
  enabled: false
  # Labels by which the sidecar finds it.
  labels: {grafana_dashboard: "1"}
