{{/* An upgrade with --reuse-values has no defaults for rollout, restore, processors and image.architecture. */}}

{{/* Not empty if a Job replaces the servers' pods. One server needs no order. */}}
{{- define "heliograph.hasRollout" -}}
{{- $servers := mul (int .Values.replicas) (int (include "heliograph.shardCount" .)) -}}
{{ if and (gt $servers 1) (dig "enabled" true (.Values.rollout | default dict)) }}true{{ end }}
{{- end }}

{{/* A quantity of CPU, such as 1500m or 1.5, rounded up to whole processors; 0 if there is none. */}}
{{- define "heliograph.wholeProcessors" -}}
{{- $text := toString . -}}
{{ divf (trimSuffix "m" $text | float64) (ternary 1000 1 (hasSuffix "m" $text)) | ceil | int }}
{{- end }}

{{/* Without a CPU limit, the JVM would size its threads for the whole node. */}}
{{- define "heliograph.javaOptions" -}}
{{- $resources := .Values.resources | default dict -}}
{{- $limit := include "heliograph.wholeProcessors" (get ($resources.limits | default dict) "cpu") | int -}}
{{- $request := include "heliograph.wholeProcessors" (get ($resources.requests | default dict) "cpu") | int -}}
{{- if not (contains "ActiveProcessorCount" (toJson (list .Values.javaOptions .Values.extraEnv))) -}}
-XX:ActiveProcessorCount={{ int .Values.processors | default $limit | default (max 2 $request) }}
{{- end }} {{ .Values.javaOptions }}
{{- end }}

{{/* Not empty if the server's pod first restores its volume. */}}
{{- define "heliograph.restores" -}}
{{ if dig "enabled" false (.Values.restore | default dict) }}true{{ end }}
{{- end }}

{{/* The user's labels. Replacing one of the chart's would hide a pod from its Service, or add a Job's pod to it. */}}
{{- define "heliograph.podLabels" -}}
{{- $own := include "heliograph.labels" . | fromYaml }}
{{- range $key, $_ := .Values.podLabels }}
{{- if or (hasKey $own $key) (eq $key "heliograph.io/shard") }}
{{- fail (printf "podLabels: %s (expected: a label that the chart does not set)" $key) }}
{{- end }}
{{- end }}
{{- with .Values.podLabels }}{{ toYaml . }}{{ end }}
{{- end }}

{{/* The fields that the pods of servers and Jobs have in common. */}}
{{- define "heliograph.podSettings" -}}
# A Service named heliograph would make variables that the server rejects as unknown settings.
enableServiceLinks: false
securityContext: {{- toYaml .Values.podSecurityContext | nindent 2 }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ quote . }}
{{- end }}
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- $nodes := deepCopy (.Values.nodeSelector | default dict) }}
{{- with .Values.image.architecture }}
{{- $nodes = merge $nodes (dict "kubernetes.io/arch" .) }}
{{- end }}
{{- with $nodes }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}
