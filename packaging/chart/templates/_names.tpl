{{/* Of the StatefulSet and the Service; short enough for the labels that Kubernetes makes of it. */}}
{{- define "heliograph.name" -}}
{{- if contains "heliograph" .Release.Name -}}
{{- .Release.Name | trunc 52 | trimSuffix "-" -}}
{{- else -}}
{{- printf "%s-heliograph" .Release.Name | trunc 52 | trimSuffix "-" -}}
{{- end -}}
{{- end }}

{{- define "heliograph.selector" -}}
app.kubernetes.io/name: heliograph
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "heliograph.labels" -}}
{{ include "heliograph.selector" . }}
{{ include "heliograph.origin" . }}
{{- end }}

{{- define "heliograph.origin" -}}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* An upgrade with --reuse-values has no default for shards. */}}
{{- define "heliograph.shardCount" -}}
{{ .Values.shards | default 1 | int }}
{{- end }}

{{/* Not empty if there are several shards. */}}
{{- define "heliograph.isSharded" -}}
{{ if ne (include "heliograph.shardCount" .) "1" }}true{{ end }}
{{- end }}

{{/* Begins the names of the shard servers' objects, and leaves room for a shard's number. */}}
{{- define "heliograph.shardPrefix" -}}
{{ include "heliograph.name" . | trunc 41 | trimSuffix "-" }}-shard
{{- end }}

{{/* All shard servers. Their name differs, so that the selectors of shard 0 don't match them. */}}
{{- define "heliograph.shardServersSelector" -}}
app.kubernetes.io/name: heliograph-shard
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{/* These two take a list of the root context and a shard's number. */}}
{{- define "heliograph.shardName" -}}
{{- if last . -}}
{{ include "heliograph.shardPrefix" (first .) }}-{{ last . }}
{{- else -}}
{{ include "heliograph.name" (first .) }}
{{- end -}}
{{- end }}

{{- define "heliograph.shardSelector" -}}
{{- if last . -}}
{{ include "heliograph.shardServersSelector" (first .) }}
heliograph.io/shard: {{ last . | quote }}
{{- else -}}
{{ include "heliograph.selector" (first .) }}
{{- end -}}
{{- end }}

{{- define "heliograph.image" -}}
{{- if .Values.image.digest -}}
{{ printf "%s@%s" .Values.image.repository .Values.image.digest | quote }}
{{- else -}}
{{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
{{- end -}}
{{- end }}

{{- define "heliograph.keysSecret" -}}
{{ .Values.keysSecret | default (printf "%s-keys" (include "heliograph.name" .)) }}
{{- end }}

{{- define "heliograph.scheme" -}}
{{ if .Values.tls.secret }}https{{ else }}http{{ end }}
{{- end }}

{{- define "heliograph.host" -}}
{{ include "heliograph.name" . }}.{{ .Release.Namespace }}.svc
{{- end }}
