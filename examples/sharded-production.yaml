# A sharded Redis with TLS, authentication and continuous backup. Give the application the key uri of the Secret
# sharded-app-kvuser, and let it trust ca.crt from the same Secret. See docs/redis.md and docs/operating/backup.md.
# Apply sharded-backups-pvc.yaml first, or use S3. If you have neither, start with sharded-tls.yaml.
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
  backup:
    store:
      # A PVC is deleted with its namespace. If you have an S3 bucket, use it instead:
      #   s3: {bucket: backups, region: eu-central-1, credentialsSecret: s3-keys}
      #   encryptionSecret: backup-key
      claimName: sharded-backups
    schedule: "0 * * * *"
    continuous: {} # a recovery point every 5 s
    rehearse: "0 4 * * 0"
    keep: 14d
  restore: {backup: latest, ifNone: Empty} # after a disaster, this manifest brings the data back
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata:
  name: sharded-app
  namespace: default
spec:
  cluster: {name: sharded}
  defaultBucket: default # a further KVUser can have shardedRedis: true instead, which gives it its own Redis
