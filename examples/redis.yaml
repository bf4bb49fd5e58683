# Three nodes for applications that were written for a single Redis: point them at port 6380, and change nothing else.
# The 16 databases have one leader, and suit about 1 GB together. redis-tls.yaml adds TLS and a user.
# The Redis of sharded.yaml spreads over all nodes instead.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: demo
  namespace: default
spec:
  redis: true
  replicas: 3
  zones:
  - name: zone-a
  - name: zone-b
  - name: zone-c
  security: {tls: Optional, anonymous: true} # for a trial; without this line, a new cluster requires TLS and a password
  storage: {size: 1Gi} # enough to try it; raise it before the cluster is created for real data
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
