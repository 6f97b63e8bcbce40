{{/* The Secrets that a server mounts, by the name of their volume; empty for one that is not set. */}}
{{- define "heliograph.secrets" -}}
{{ dict "keys" (include "heliograph.keysSecret" .) "tls" .Values.tls.secret "kafka" .Values.kafka.secret "object-store" .Values.objectStore.secret | toYaml }}
{{- end }}

{{/*
The fields that a server's container shares with the one that restores its data.
Takes a list of the root context, the shard's number and the name of the shard's Service.
*/}}
{{- define "heliograph.container" -}}
{{- $shard := index . 1 }}
{{- $service := index . 2 }}
{{- with first . -}}
image: {{ include "heliograph.image" . }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
env:
  # Beside the volume's lost+found, not around it.
  - { name: HELIOGRAPH_DATA_DIR, value: /var/lib/heliograph/data }
  # The image's value would override the configuration file.
  - { name: HELIOGRAPH_AUTH_ENABLED, value: {{ quote .Values.auth.enabled }} }
  - { name: HELIOGRAPH_JAVA_OPTS, value: {{ include "heliograph.javaOptions" . | trim | quote }} }
  {{- if .Values.kafka.brokers }}
  - name: HELIOGRAPH_CLUSTER_SERVER_NAME
    valueFrom: { fieldRef: { fieldPath: metadata.name } }
  - name: HELIOGRAPH_CLUSTER_ADDRESS
    value: {{ include "heliograph.scheme" . }}://$(HELIOGRAPH_CLUSTER_SERVER_NAME).{{ $service }}.{{ .Release.Namespace }}.svc:4319
  {{- end }}
  {{- if $shard }}
  - { name: HELIOGRAPH_CLUSTER_SHARD, value: {{ quote $shard }} }
  {{- end }}
  {{- if .Values.extraJars }}
  - { name: HELIOGRAPH_EXTRA_JARS, value: /opt/extra-jars }
  {{- end }}
  {{- with .Values.extraEnv }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
resources: {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
volumeMounts:
  - { name: data, mountPath: /var/lib/heliograph }
  - { name: tmp, mountPath: /tmp }
  - { name: config, mountPath: /etc/heliograph/config, readOnly: true }
  {{- range $volume, $secret := include "heliograph.secrets" . | fromYaml }}
  {{- if $secret }}
  - { name: {{ $volume }}, mountPath: /etc/heliograph/{{ $volume }}, readOnly: true }
  {{- end }}
  {{- end }}
  {{- if .Values.extraJars }}
  - { name: extra-jars, mountPath: /opt/extra-jars, readOnly: true }
  {{- end }}
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
{{- end }}
