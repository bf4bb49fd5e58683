# Made from the chart; change that, then: mvn -pl charts test -Dtest=KustomizeTest -Dkvorum.write=true
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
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
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
spec:
  maxUnavailable: 1
  # An unhealthy operator may always be evicted, so that it never blocks a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: kvorum-operator
      app.kubernetes.io/instance: kvorum-operator
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kvorum-operator
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
rules:
- apiGroups: [kvorum.dev]
  resources: [kvclusters]
  verbs: [list, watch]
- apiGroups: [kvorum.dev]
  resources: [kvusers]
  verbs: [list, watch, create]
- apiGroups: [kvorum.dev]
  resources: [kvrestores]
  verbs: [list, watch, patch]
- apiGroups: [kvorum.dev]
  resources: [kvbackups]
  verbs: [list, watch, create, delete]
- apiGroups: [kvorum.dev]
  resources: [kvclusters/status, kvusers/status, kvbackups/status, kvrestores/status]
  verbs: [patch]
- apiGroups: [apps]
  resources: [statefulsets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, patch]
- apiGroups: [""]
  resources: [services]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [monitoring.coreos.com]
  resources: [servicemonitors]
  verbs: [list, create, patch, delete]
- apiGroups: [""]
  resources: [configmaps, serviceaccounts]
  verbs: [get, list, watch, create, patch]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [networking.k8s.io]
  resources: [networkpolicies]
  verbs: [get, list, watch, create, patch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch, patch, delete]
- apiGroups: [""]
  resources: [pods/eviction]
  verbs: [create]
- apiGroups: [""]
  resources: [persistentvolumeclaims]
  verbs: [list, watch, patch, delete]
- apiGroups: [""]
  resources: [events]
  verbs: [list, create]
- apiGroups: [""]
  resources: [pods]
  verbs: [create]
- apiGroups: [""]
  resources: [resourcequotas]
  verbs: [list]
- apiGroups: [""]
  resources: [nodes]
  verbs: [list]
- apiGroups: [""]
  resources: [persistentvolumes]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kvorum-operator
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kvorum-operator
subjects:
- kind: ServiceAccount
  name: kvorum-operator
  namespace: kvorum-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kvorum-operator-leader
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
rules:
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [kvorum-operator]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kvorum-operator-leader
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kvorum-operator-leader
subjects:
- kind: ServiceAccount
  name: kvorum-operator
  namespace: kvorum-system
---
apiVersion: v1
kind: Service
metadata:
  name: kvorum-operator-metrics
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
  ports:
  - {name: http, port: 8090, targetPort: http, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kvorum-operator
  namespace: kvorum-system
  labels:
    app.kubernetes.io/name: kvorum-operator
    app.kubernetes.io/instance: kvorum-operator
    app.kubernetes.io/version: "0.5.0"
    app.kubernetes.io/component: operator
    app.kubernetes.io/part-of: kvorum
spec:
  replicas: 2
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
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: kvorum-operator
      automountServiceAccountToken: true
      # Otherwise a Service in this namespace could set variables that look like the operator's settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 0
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: kvorum-operator
                  app.kubernetes.io/instance: kvorum-operator
      containers:
      - name: operator
        image: kvorum/operator:0.5.0
        imagePullPolicy: IfNotPresent
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: KVORUM_OPERATOR_NODE_IMAGE
          value: kvorum/kv-node:0.5.0
        - name: KVORUM_OPERATOR_LEADER_ELECTION
          value: "true"
        - name: KVORUM_OPERATOR_LEASE_NAME
          value: kvorum-operator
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
            cpu: 250m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {}
