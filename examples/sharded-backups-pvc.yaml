# The volume for the backups of sharded-production.yaml.
# It has its own file, so that deleting the cluster's manifest deletes no backup.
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
