{{- if and .Values.podDisruptionBudget.enabled (gt (int .Values.replicas) 1) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "kvorum.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kvorum.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  # An unhealthy operator may always be evicted, so that it never blocks a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "kvorum.selector" . | nindent 6 }}
{{- end }}
