# A sharded Redis with TLS and authentication, for any StorageClass. Give the application the key uri of the Secret
# sharded-app-kvuser, and let it trust ca.crt from the same Secret. It has no backups: to add them later, see
# docs/operating/backup.md, or apply sharded-production.yaml, which keeps the data.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: sharded
  namespace: default
spec:
  replicas: 3
  zones:
  - name: zone-a
  - name: zone-b
  - name: zone-c
  security: {tls: Required, anonymous: false} # also closes a cluster that was made from sharded.yaml
  storage: {size: 20Gi}
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata:
  name: sharded-app
  namespace: default
spec:
  cluster: {name: sharded}
  defaultBucket: default # a further KVUser can have shardedRedis: true instead, which gives it its own Redis
