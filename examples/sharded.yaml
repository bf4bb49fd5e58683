# A Redis with 16 databases that spreads over 3, 6 or 9 nodes, as its size and load demand. Point applications at
# sharded-kv:6380. sharded-tls.yaml has TLS and a user. docs/sharding.md says what differs from a single Redis.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: sharded
  namespace: default
spec:
  replicas: 3
  zones:
  - name: zone-a
  - name: zone-b
  - name: zone-c
  security: {tls: Optional, anonymous: true} # for a trial; without this line, a new cluster requires TLS and a password
  storage: {size: 1Gi} # enough to try it; raise it before the cluster is created for real data
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  autoscaling:
    mode: Auto
    minReplicas: 3
    maxReplicas: 9
    targets:
      opsPerNode: 2000 # about two thirds of what one of your nodes can serve
      storageUtilization: 60
