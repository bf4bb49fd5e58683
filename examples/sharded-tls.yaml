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
  storage: {size: 20Gi}
  resources:
    requests: {cpu: "1", memory: 2Gi}
    limits: {memory: 2Gi}
