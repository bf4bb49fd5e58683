# Three nodes in three zones, with three replicas of every key. The cluster stays available if one node or zone is lost.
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
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  autoscaling: {mode: "Off"}
  buckets:
  - name: default
