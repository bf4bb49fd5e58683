# Sixteen separate buckets that spread over 3, 6 or 9 nodes, one for each database. Applications use demo-app-kvuser.
# For a new cluster, use sharded.yaml: its databases share channels and scripts, and FLUSHALL and MOVE work as in Redis.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: demo
  namespace: default
spec:
  replicas: 3
  zones:
  - name: zone-a
  - name: zone-b
  - name: zone-c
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
  buckets:
  - name: default
  - name: db0
    database: 0
    mode: leader
    crossSlot: true
    scripts: true
    maxPairBytes: 67117056 # values of 64 MiB
  # Each database is a bucket. Keep only those that your applications SELECT.
  - {name: db1, database: 1, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db2, database: 2, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db3, database: 3, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db4, database: 4, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db5, database: 5, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db6, database: 6, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db7, database: 7, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db8, database: 8, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db9, database: 9, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db10, database: 10, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db11, database: 11, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db12, database: 12, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db13, database: 13, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db14, database: 14, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
  - {name: db15, database: 15, mode: leader, crossSlot: true, scripts: true, maxPairBytes: 67117056}
