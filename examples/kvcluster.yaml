# The cluster of ./kvorum up: a Redis that spreads over three nodes in three zones, with three replicas of every key.
# It stays available if one node or zone is lost.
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
  security: {tls: Optional, anonymous: true} # for a trial; without this line, a new cluster requires TLS and a password
  replication: {factor: 3, read: quorum, write: quorum, durability: fsync}
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  autoscaling: {mode: "Off"}
