# A cluster in three zones that requires TLS and authentication. The Secret shop-kvuser holds the address, password and CA
# for the application.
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
  security: {tls: Required, anonymous: false}
  replication: {factor: 3, read: quorum, write: quorum, durability: fsync}
  storage: {size: 20Gi}
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
  buckets:
  - name: default
  - name: shop
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata:
  name: shop
  namespace: default
spec:
  cluster: {name: demo}
  defaultBucket: shop
