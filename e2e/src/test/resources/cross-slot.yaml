# The cluster of CrossSlotE2E.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: small-backups}
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 1Gi}
---
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata: {name: small}
spec:
  shardedRedis: true
  replicas: 3
  shards: 32
  zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
  security: {tls: Optional, anonymous: true}
  storage: {size: 1Gi, whenDeleted: Delete}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  pod:
    env:
    - {name: LD_PRELOAD, value: "$LIBRARY"}
    # Nodes are killed before optimized code would pay.
    - {name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}
  backup:
    store: {claimName: small-backups}
  buckets:
  - name: default
  - {name: restored, redis: true, crossSlot: true}
