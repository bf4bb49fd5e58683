# The cluster of kvcluster.yaml with 3, 6 or 9 nodes, as a HorizontalPodAutoscaler asks. See docs/operating/hpa.md.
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
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  autoscaling: {mode: "Off", wholeRounds: true}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: demo
  namespace: default
spec:
  scaleTargetRef: {apiVersion: kvorum.dev/v1alpha1, kind: KVCluster, name: demo}
  minReplicas: 3
  maxReplicas: 9
  metrics:
  - type: Pods
    pods:
      metric: {name: kvorum_requests_per_second}  # from an adapter for custom metrics
      target: {type: AverageValue, averageValue: "2000"}
  behavior:
    scaleUp: {stabilizationWindowSeconds: 60}
    scaleDown: {stabilizationWindowSeconds: 3600}  # each change moves data
