# Three zones, each with a small node and a large one that holds twice as many shards.
# Give a pool a nodeSelector to choose its machines, and storage.storageClassName to choose its disks.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: demo
  namespace: default
spec:
  replicas: 6
  zones:
  - name: zone-a
  - name: zone-a-large
    inZone: zone-a
    nodeWeight: 2
    resources: {requests: {cpu: 200m, memory: 1Gi}, limits: {memory: 2Gi}}
    storage: {size: 2Gi}
  - name: zone-b
  - name: zone-b-large
    inZone: zone-b
    nodeWeight: 2
    resources: {requests: {cpu: 200m, memory: 1Gi}, limits: {memory: 2Gi}}
    storage: {size: 2Gi}
  - name: zone-c
  - name: zone-c-large
    inZone: zone-c
    nodeWeight: 2
    resources: {requests: {cpu: 200m, memory: 1Gi}, limits: {memory: 2Gi}}
    storage: {size: 2Gi}
  storage: {size: 1Gi}
  resources: {requests: {cpu: 100m, memory: 512Mi}, limits: {memory: 1Gi}}
  rolling: {maxUnavailable: 2}
