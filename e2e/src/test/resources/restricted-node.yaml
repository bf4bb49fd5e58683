# A node without an operator, with minimal privileges: any user id, group 0, nothing writable but two volumes.
apiVersion: v1
kind: Namespace
metadata: {name: restricted-node, labels: {pod-security.kubernetes.io/enforce: restricted}}
---
apiVersion: v1
kind: Pod
metadata: {name: alone, namespace: restricted-node}
spec:
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 54321
    runAsGroup: 0
    fsGroup: 54321
    seccompProfile: {type: RuntimeDefault}
  containers:
  - name: kv-node
    image: kvorum/kv-node:0.5.0
    imagePullPolicy: IfNotPresent
    resources: {requests: {cpu: 50m, memory: 256Mi}, limits: {memory: 640Mi}}
    readinessProbe: {httpGet: {path: /health/started, port: 9600}, periodSeconds: 1}
    lifecycle: {preStop: {sleep: {seconds: 1}}}
    securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
    volumeMounts:
    - {name: data, mountPath: /var/lib/kvorum}
    - {name: tmp, mountPath: /tmp}
  volumes:
  - {name: data, emptyDir: {}}
  - {name: tmp, emptyDir: {}}
