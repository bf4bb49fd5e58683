# The cluster of kvcluster.yaml with 3, 6 or 9 nodes, as its load demands. See docs/operating/autoscaling.md.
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
  autoscaling:
    mode: Auto  # Recommend only writes the size into the status
    minReplicas: 3
    maxReplicas: 9
    targets:
      opsPerNode: 2000  # about two thirds of what one of your nodes can serve
      storageUtilization: 60
      p99Milliseconds: 50
    scaleUp: {stabilizationSeconds: 60}
    scaleDown: {stabilizationSeconds: 3600, maxPercent: 34}
