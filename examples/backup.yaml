# A cluster that is backed up every hour, has a recovery point every 5 s, and checks every Sunday that it restores. If
# the cluster and its nodes' volumes are deleted, applying this file again brings the data back, up to the newest
# point. Apply backups-pvc.yaml first. See docs/operating/backup.md.
apiVersion: kvorum.dev/v1alpha1
kind: KVCluster
metadata:
  name: demo
spec:
  replicas: 3
  zones:
  - name: zone-a
  - name: zone-b
  - name: zone-c
  storage: {size: 1Gi}
  resources:
    requests: {cpu: 100m, memory: 512Mi}
    limits: {memory: 1Gi}
  backup:
    store:
      # A PVC is deleted with its namespace. In production, use an S3 bucket instead:
      #   s3: {bucket: backups, region: eu-central-1, credentialsSecret: s3-keys}
      #   encryptionSecret: backup-key
      claimName: backups
    schedule: "0 * * * *"
    continuous: {interval: 5s, keep: 2d}
    rehearse: "0 4 * * 0"
    keep: 14d
  restore:
    backup: latest
    ifNone: Empty
