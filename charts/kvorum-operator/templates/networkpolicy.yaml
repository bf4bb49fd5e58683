{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "kvorum.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "kvorum.selector" . | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
  # Health and metrics, for the operator's own namespace and the peers listed in the values.
  - from:
    - podSelector: {}
    {{- with .Values.networkPolicy.metricsFrom }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
    ports:
    - {port: 8090, protocol: TCP}
  egress:
  # The API server. No pod selector can match it, so the rule names only its ports.
  - ports:
    {{- range .Values.networkPolicy.apiServerPorts }}
    - {port: {{ . }}, protocol: TCP}
    {{- end }}
  # DNS.
  - ports:
    - {port: 53, protocol: UDP}
    - {port: 53, protocol: TCP}
  # The admin API of the nodes.
  - to:
    - namespaceSelector: {}
      podSelector:
        {{- include "kvorum.nodes" . | nindent 8 }}
    ports:
    - {port: 9600, protocol: TCP}
{{- end }}
