# Three small nodes on one host, for kind, k3s and minikube: the zones are logical, and need no host labels. The
# cluster survives the loss of one node, but not of the host. Applications connect with the Secret demo-app-kvuser.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: demo
  namespace: default
spec:
  replicas: 3
  zones:
  - {name: zone-a, nodeSelector: {}}
  - {name: zone-b, nodeSelector: {}}
  - {name: zone-c, nodeSelector: {}}
  replication: {factor: 3, read: quorum, write: quorum, durability: fsync}
  shards: 64
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 50m, memory: 384Mi}
    limits: {memory: 768Mi}
  autoscaling: {mode: "Off"}
