---
# Source: kvorum-operator/templates/networkpolicy.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kv
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: kvorum-operator
      app.kubernetes.io/instance: kvorum-operator
  policyTypes: [Ingress, Egress]
  ingress:
  # Health and metrics, for the operator's own namespace and the peers listed in the values.
  - from:
    - podSelector: {}
    ports:
    - {port: 8090, protocol: TCP}
  egress:
  # The API server. No pod selector can match it, so the rule names only its ports.
  - ports:
    - {port: 443, protocol: TCP}
    - {port: 6443, protocol: TCP}
    - {port: 8443, protocol: TCP}
    - {port: 16443, protocol: TCP}
  # DNS.
  - ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
  # The admin API of the nodes.
  - to:
    - namespaceSelector: {}
      podSelector:
        matchLabels:
          app.kubernetes.io/managed-by: kvorum-operator
        matchExpressions:
        - {key: kvorum.dev/cluster, operator: Exists}
    ports:
    - {port: 9600, protocol: TCP}
---
# Source: kvorum-operator/templates/service.yaml
apiVersion: v1
kind: Service
metadata:
  name: kv-metrics
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
  ports:
  - {name: http, port: 8090, targetPort: http, protocol: TCP}
---
# Source: kvorum-operator/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kv
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: kvorum-operator-0.5.0
spec:
  replicas: 3
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1, maxSurge: 1}
  selector:
    matchLabels:
      app.kubernetes.io/name: kvorum-operator
      app.kubernetes.io/instance: kvorum-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kvorum-operator
        app.kubernetes.io/instance: kvorum-operator
        app.kubernetes.io/component: operator
        team: storage
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        sidecar: "false"
    spec:
      serviceAccountName: platform
      automountServiceAccountToken: true
      # Otherwise a Service in this namespace could set variables that look like the operator's settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 0
        seccompProfile: {type: RuntimeDefault}
      imagePullSecrets:
        - name: registry
        - name: mirror
      priorityClassName: system-cluster-critical
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - effect: NoSchedule
          key: control-plane
          operator: Exists
      affinity:
        nodeAffinity: {}
      containers:
      - name: operator
        image: registry.example.org:5000/kvorum/operator:0.5.0-rc.1
        imagePullPolicy: Always
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: KVORUM_OPERATOR_NODE_IMAGE
          value: registry.example.org:5000/kvorum/kv-node:0.5.0-rc.1
        - name: KVORUM_OPERATOR_LEADER_ELECTION
          value: "true"
        - name: KVORUM_OPERATOR_LEASE_NAME
          value: kv
        - name: KVORUM_OPERATOR_LEASE_DURATION
          value: PT60S
        - name: KVORUM_OPERATOR_LEASE_RENEW_DEADLINE
          value: PT45S
        - name: KVORUM_OPERATOR_LEASE_RETRY_PERIOD
          value: PT2S
        - name: KVORUM_OPERATOR_POLL_WHILE_SETTLING
          value: PT0.2S
        - name: KVORUM_OPERATOR_POLL_AT_REST
          value: PT3S
        ports:
        - {name: http, containerPort: 8090, protocol: TCP}
        startupProbe:
          httpGet: {path: /health/live, port: http}
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 900
        livenessProbe:
          httpGet: {path: /health/live, port: http}
          periodSeconds: 10
          timeoutSeconds: 10
          failureThreshold: 18
        readinessProbe:
          httpGet: {path: /health/ready, port: http}
          periodSeconds: 2
          timeoutSeconds: 10
          failureThreshold: 3
        resources:
          limits:
            memory: 512Mi
          requests:
            cpu: 1
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {}
