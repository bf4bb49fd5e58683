{{- include "kvorum.contradictions" . }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kvorum.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  revisionHistoryLimit: 3
  strategy:
    {{- if .Values.leaderElection.enabled }}
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1, maxSurge: 1}
    {{- else }}
    type: Recreate
    {{- end }}
  selector:
    matchLabels:
      {{- include "kvorum.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "kvorum.selector" . | nindent 8 }}
        app.kubernetes.io/component: operator
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "kvorum.serviceAccount" . }}
      automountServiceAccountToken: true
      # Otherwise a Service in this namespace could set variables that look like the operator's settings.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 20
      securityContext:
        runAsNonRoot: true
        {{- if not (include "kvorum.assignedUsers" .) }}
        runAsUser: 10001
        runAsGroup: 0
        {{- end }}
        seccompProfile: {type: RuntimeDefault}
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - {{ toYaml (ternary (dict "name" .) . (kindIs "string" .)) }}
        {{- end }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      {{- with include "kvorum.nodeSelector" . }}
      nodeSelector:
        {{- . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  {{- include "kvorum.selector" . | nindent 18 }}
        {{- end }}
      containers:
      - name: operator
        image: {{ include "kvorum.image" . }}
        imagePullPolicy: {{ .Values.image.pullPolicy }}
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - name: KVORUM_OPERATOR_NODE_IMAGE
          value: {{ default (printf "%s/kv-node:%s" (include "kvorum.registry" .) .Chart.AppVersion) .Values.nodeImage }}
        {{- with .Values.architecture }}
        - name: KVORUM_OPERATOR_NODE_ARCHITECTURE
          value: {{ . }}
        {{- end }}
        {{- if include "kvorum.assignedUsers" . }}
        - name: KVORUM_OPERATOR_ASSIGNED_USERS
          value: "true"
        {{- end }}
        {{- with .Values.watchNamespaces }}
        - name: KVORUM_OPERATOR_NAMESPACES
          value: {{ join "," . | quote }}
        {{- end }}
        - name: KVORUM_OPERATOR_LEADER_ELECTION
          value: {{ .Values.leaderElection.enabled | quote }}
        {{- if .Values.leaderElection.enabled }}
        - name: KVORUM_OPERATOR_LEASE_NAME
          value: {{ include "kvorum.fullname" . }}
        - name: KVORUM_OPERATOR_LEASE_DURATION
          value: PT{{ .Values.leaderElection.leaseDurationSeconds }}S
        - name: KVORUM_OPERATOR_LEASE_RENEW_DEADLINE
          value: PT{{ .Values.leaderElection.renewDeadlineSeconds }}S
        - name: KVORUM_OPERATOR_LEASE_RETRY_PERIOD
          value: PT{{ .Values.leaderElection.retryPeriodSeconds }}S
        {{- end }}
        - name: KVORUM_OPERATOR_POLL_WHILE_SETTLING
          value: {{ .Values.polling.whileSettling }}
        - name: KVORUM_OPERATOR_POLL_AT_REST
          value: {{ .Values.polling.atRest }}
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
          {{- toYaml .Values.resources | nindent 10 }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities: {drop: [ALL]}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
      volumes:
      - name: tmp
        emptyDir: {}
