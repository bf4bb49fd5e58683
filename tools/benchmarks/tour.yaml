# The cluster of ./kvorum demo, which deletes it at the end. Its target is low and its windows are short, so that one
# computer shows in minutes what takes hours elsewhere. For real use, begin with examples/autoscaling.yaml.
apiVersion: v1
kind: Namespace
metadata:
  name: kvorum-tour
---
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: tour
  namespace: kvorum-tour
spec:
  replicas: 3
  shards: 32
  zones:
  - name: zone-a
  - name: zone-b
  - name: zone-c
  security: {tls: Optional, anonymous: true}
  buckets: [{name: default}]
  storage: {size: 1Gi, whenDeleted: Delete, whenScaled: Delete}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  # Six JVMs start on one computer, and their optimizing compilers would use more CPU time than the demo's load.
  pod:
    env: [{name: JAVA_TOOL_OPTIONS, value: "-XX:TieredStopAtLevel=1"}]
  config: {slowStartMs: "9000"}  # shortens the warm-up of a new node from 20 s to 3 s
  autoscaling:
    mode: Auto
    minReplicas: 3
    maxReplicas: 6
    targets: {opsPerNode: 60}
    scaleUp: {stabilizationSeconds: 10}
    scaleDown: {stabilizationSeconds: 20}
  buckets:
  - name: default
