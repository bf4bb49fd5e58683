# A Redis with TLS, authentication and continuous backup. Give the application the key uri of the Secret app-kvuser, and
# let it trust ca.crt from the same Secret. See docs/redis.md and docs/operating/backup.md.
# Apply backups-pvc.yaml first, or use S3. If you have neither, start with redis-tls.yaml.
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
      claimName: backups
    schedule: "0 * * * *"
    continuous: {} # a recovery point every 5 s
    rehearse: "0 4 * * 0"
    keep: 14d
  restore: {backup: latest, ifNone: Empty} # after a disaster, this manifest brings the data back
---
apiVersion: kvorum.dev/v1alpha1
kind: KVUser
metadata:
  name: app
  namespace: default
spec:
  cluster: {name: demo}
  defaultBucket: redis # for a further application, replace this line with redis: true, which gives it its own Redis
