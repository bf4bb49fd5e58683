{{- define "kvorum.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 52 | trimSuffix "-" -}}
{{- end -}}

{{/* A release that is named after the chart gives its own name. */}}
{{- define "kvorum.fullname" -}}
{{- $name := include "kvorum.name" . -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride | trunc 52 | trimSuffix "-" -}}
{{- else if contains $name .Release.Name -}}
{{- .Release.Name | trunc 52 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name $name | trunc 52 | trimSuffix "-" -}}
{{- end -}}
{{- end -}}

{{- define "kvorum.serviceAccount" -}}
{{- if .Values.serviceAccount.create -}}
{{- default (include "kvorum.fullname" .) .Values.serviceAccount.name -}}
{{- else -}}
{{- .Values.serviceAccount.name -}}
{{- end -}}
{{- end -}}

{{- define "kvorum.registry" -}}
{{- index .Chart.Annotations "kvorum.dev/registry" -}}
{{- end -}}

{{/* helm upgrade --reuse-values brings the default of a chart without a registry, which must not be pulled. */}}
{{- define "kvorum.image" -}}
{{- $repository := .Values.image.repository -}}
{{- if eq $repository "kvorum/operator" -}}
{{- $repository = printf "%s/operator" (include "kvorum.registry" .) -}}
{{- end -}}
{{- printf "%s:%s" $repository (default .Chart.AppVersion .Values.image.tag) -}}
{{- end -}}

{{/* An architecture in nodeSelector wins, because those hosts may emulate another. */}}
{{- define "kvorum.nodeSelector" -}}
{{- $selector := deepCopy (default dict .Values.nodeSelector) -}}
{{- with .Values.architecture -}}
{{- $selector = merge $selector (dict "kubernetes.io/arch" .) -}}
{{- end -}}
{{- with $selector -}}{{- toYaml . -}}{{- end -}}
{{- end -}}

{{- define "kvorum.selector" -}}
app.kubernetes.io/name: {{ include "kvorum.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "kvorum.labels" -}}
{{ include "kvorum.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/component: operator
app.kubernetes.io/part-of: kvorum
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end -}}

{{/* Pods of nodes, wherever they run: the labels that the operator puts on them. */}}
{{- define "kvorum.nodes" -}}
matchLabels:
  app.kubernetes.io/managed-by: kvorum-operator
matchExpressions:
- {key: kvorum.dev/cluster, operator: Exists}
{{- end -}}

{{/* OpenShift gives each pod a user from a range of its namespace, and refuses pods that name another. */}}
{{- define "kvorum.assignedUsers" -}}
{{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" -}}true{{- end -}}
{{- end -}}

{{/* What a schema cannot say: values that contradict one another. */}}
{{- define "kvorum.contradictions" -}}
{{- with .Values.leaderElection -}}
{{- if and (not .enabled) (gt (int $.Values.replicas) 1) -}}
{{- fail (printf "replicas is %d and leaderElection.enabled is false: two operators would act at once; set replicas to 1 or enable leaderElection" (int $.Values.replicas)) -}}
{{- end -}}
{{- if ge (int .renewDeadlineSeconds) (int .leaseDurationSeconds) -}}
{{- fail (printf "leaderElection.renewDeadlineSeconds %d is not below leaseDurationSeconds %d: a leader must give up before another may begin" (int .renewDeadlineSeconds) (int .leaseDurationSeconds)) -}}
{{- end -}}
{{- if ge (int .retryPeriodSeconds) (int .renewDeadlineSeconds) -}}
{{- fail (printf "leaderElection.retryPeriodSeconds %d is not below renewDeadlineSeconds %d: a leader could not try twice" (int .retryPeriodSeconds) (int .renewDeadlineSeconds)) -}}
{{- end -}}
{{- end -}}
{{- if and (not .Values.serviceAccount.create) (not .Values.serviceAccount.name) -}}
{{- fail "serviceAccount.create is false and serviceAccount.name is empty: name the account that the operator runs as" -}}
{{- end -}}
{{- end -}}
