# Where a platform team brings its own account, roles, definition, registry and hosts.
image: {repository: registry.example.org:5000/kvorum/operator, tag: 0.5.0-rc.1, pullPolicy: Always}
imagePullSecrets: [{name: registry}, mirror]
nodeImage: registry.example.org:5000/kvorum/kv-node:0.5.0-rc.1
replicas: 3
fullnameOverride: kv
crds: {install: false}
serviceAccount: {create: false, name: platform}
rbac: {create: false}
podDisruptionBudget: {enabled: false}
resources: {requests: {cpu: 1, memory: 1Gi}}
podLabels: {team: storage}
podAnnotations: {sidecar: "false"}
priorityClassName: system-cluster-critical
nodeSelector: {kubernetes.io/os: linux}
tolerations: [{key: control-plane, operator: Exists, effect: NoSchedule}]
affinity: {nodeAffinity: {}}
