# What the operator makes for one zone, as far as the kubelet cares; UID is the KVCluster's.
apiVersion: v1
kind: Service
metadata: {name: demo-nodes, namespace: default}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: demo}
  ports: [{name: admin, port: 9600}]
---
apiVersion: v1
kind: Service
metadata: {name: demo-kv, namespace: default}
spec:
  selector: {app: demo}
  ports: [{name: admin, port: 9600}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: demo-config, namespace: default}
data: {kv-node.yaml: "requestTimeoutMs: 2000\n"}
---
apiVersion: v1
kind: Secret
metadata: {name: demo-admin, namespace: default}
stringData: {token: sesame}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: demo, namespace: default}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: demo}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: demo-zone-b
  namespace: default
  ownerReferences:
  - {apiVersion: kvorum.dev/v1alpha1, kind: KVCluster, name: demo, uid: UID, controller: true, blockOwnerDeletion: true}
spec:
  serviceName: demo-nodes
  replicas: 2
  podManagementPolicy: Parallel
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: demo}}
  template:
    metadata: {labels: {app: demo}}
    spec:
      nodeSelector: {topology.kubernetes.io/zone: zone-b}
      terminationGracePeriodSeconds: 5
      containers:
      - name: kv-node
        image: kvorum/kv-node:0.1.0
        ports: [{name: admin, containerPort: 9600}]
        env:
        - {name: KVORUM_CONFIG, value: /etc/kvorum/kv-node.yaml}
        - {name: KVORUM_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: KVORUM_ADVERTISE_HOST, value: $(KVORUM_NAME).demo-nodes.default.svc}
        - {name: KVORUM_DATA_DIR, value: /var/lib/kvorum}
        - {name: KVORUM_ADMIN_TOKEN_FILE, value: /etc/kvorum-admin/token}
        startupProbe: {httpGet: {path: /health/started, port: admin}, periodSeconds: 1, failureThreshold: 60}
        readinessProbe: {httpGet: {path: /health/ready, port: 9600}, periodSeconds: 1}
        lifecycle: {preStop: {sleep: {seconds: 0}}}
        volumeMounts:
        - {name: config, mountPath: /etc/kvorum}
        - {name: admin, mountPath: /etc/kvorum-admin}
        - {name: data, mountPath: /var/lib/kvorum}
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: config, configMap: {name: demo-config}}
      - {name: admin, secret: {secretName: demo-admin}}
      - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
