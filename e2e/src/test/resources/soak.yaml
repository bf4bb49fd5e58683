# The cluster of SoakE2E.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata: {name: $NAME}
spec:
  replicas: 3
  shards: 32
  zones: [{name: zone-a}, {name: zone-b}, {name: zone-c}]
  security: {tls: Required, anonymous: false}
  storage: {size: 2Gi, whenDeleted: Delete, whenScaled: Delete}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  autoscaling:
    mode: Recommend
    minReplicas: 3
    maxReplicas: 6
    # Three nodes suffice below 270 requests a second. The usual load is well below that, and a rush well above.
    targets: {opsPerNode: 100}
    scaleUp: {stabilizationSeconds: 20}
    scaleDown: {stabilizationSeconds: 30}
  # Each node paces its moves as if the two cores were its own.
  rebalance: {maxConcurrentMovesPerNode: 1}
  # Small caches and a touched heap reach their full size early, so later growth is a leak.
  config: {objectCacheBytes: "16777216", blockCacheBytes: "16777216"}
  pod:
    env:
    # The image's allocator, and a full collection that leaves no dead space to be counted as live.
    - {name: LD_PRELOAD, value: "libjemalloc.so.2:$LIBRARIES"}
    # A new node's optimizing compiler would take the cores of the healthy nodes, which on real hosts have their own.
    - {name: JAVA_TOOL_OPTIONS, value: "-XX:+AlwaysPreTouch -XX:MarkSweepDeadRatio=0 -XX:TieredStopAtLevel=1"}
  shardedRedis: true
  buckets:
  - {name: default}
  - {name: lww, conflict: lww}
  - {name: sloppy, sloppy: true}
  - {name: locks, mode: leader}
  - {name: cache, mode: leader, oneSlot: true, maxPairBytes: 131072, maxBytes: 8Mi}
  - {name: spread, mode: leader, crossSlot: true, scripts: true}
  - {name: single, redis: true}
  # Recovery points of the sharded Redis are restored into this one.
  - {name: past, redis: true, crossSlot: true}
  $MORE
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata: {name: $NAME-app}
spec:
  cluster: {name: $NAME}
  defaultBucket: default
  rights:
  - {bucket: default, allow: [read, write]}
  - {bucket: lww, allow: [read, write]}
  - {bucket: sloppy, allow: [read, write]}
  - {bucket: locks, allow: [read, write]}
  - {bucket: cache, allow: [read, write]}
  - {bucket: spread, allow: [read, write]}
  - {bucket: past, allow: [read, write]}
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata: {name: $NAME-jobs}
spec:
  cluster: {name: $NAME}
  defaultBucket: single
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata: {name: $NAME-shop}
spec:
  cluster: {name: $NAME}
  defaultBucket: redis
