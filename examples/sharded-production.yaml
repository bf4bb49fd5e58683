# A sharded Redis with TLS, authentication and continuous backup. Give the application the key uri of the Secret
# web-kvuser, and let it trust ca.crt from the same Secret. See docs/redis.md and docs/operating/backup.md.
# Without a volume that all zones can mount, or S3, two pods stay Pending. In that case, start with sharded-tls.yaml.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: sharded-backups
  namespace: default
spec:
  # Hosts in every zone must be able to mount this volume, so it may need a storageClassName such as that of NFS.
  accessModes: [ReadWriteMany]
  resources:
    requests: {storage: 50Gi}
---
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: sharded
  namespace: default
spec:
  shardedRedis: true
  replicas: 3
  zones:
  - name: zone-a
  - name: zone-b
  - name: zone-c
  security: {tls: Required, anonymous: false}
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
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata:
  name: web
  namespace: default
spec:
  cluster: {name: sharded}
  defaultBucket: redis # a further KVUser can have shardedRedis: true instead, which gives it its own Redis
