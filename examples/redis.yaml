# Three nodes for applications that were written for a single Redis: point them at port 6380, and change nothing else.
# Each database is a bucket with one leader, and suits about 1 GB. Database 1 is where Laravel keeps its cache.
#
# A user's database 0 is its defaultBucket. So the spec of a KVUser for these buckets has:
#   defaultBucket: redis
#   rights: [{bucket: redis, allow: [read, write]}, {bucket: redis-1, allow: [read, write]}]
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
  replication: {factor: 3, read: quorum, write: quorum, durability: fsync}
  storage: {size: 1Gi} # enough to try it; raise it before the cluster is created for real data
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  autoscaling: {mode: "Off"}
  config:
    respUnknownOutcome: close # queue workers survive a closed connection, but some exit at an error reply
  buckets:
  - name: default
  - {name: redis, mode: leader, oneSlot: true, database: 0, scripts: true, maxPairBytes: 67117056}
  - {name: redis-1, mode: leader, oneSlot: true, database: 1, scripts: true, maxPairBytes: 67117056}
