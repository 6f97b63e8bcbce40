{{/* The pod of the Job that writes the shard map. */}}
{{- define "heliograph.shardMapPod" -}}
{{- $count := int (include "heliograph.shardCount" .) }}
{{- $draining := list }}
{{- range .Values.drainingShards }}
{{- $draining = append $draining (int .) }}
{{- end }}
{{- $receiving := list }}
{{- range until $count }}
{{- if not (has . $draining) }}
{{- $receiving = append $receiving . }}
{{- end }}
{{- end }}
{{- if or (not $receiving) (ne (add (len $receiving) (len $draining)) (int64 $count)) }}
{{- fail (printf "drainingShards: %v (expected: some, but not all, of the shards 0 to %d)" $draining (sub $count 1)) }}
{{- end }}
{{- $hasAuthority := and .Values.tls.secret .Values.tls.hasAuthority -}}
restartPolicy: OnFailure
automountServiceAccountToken: false
{{ include "heliograph.podSettings" . }}
containers:
  - name: shards
    image: {{ include "heliograph.image" . }}
    imagePullPolicy: {{ .Values.image.pullPolicy }}
    args:
      - shards
      - add
      {{- range $receiving }}
      - {{ quote . }}
      {{- end }}
      {{- range $draining }}
      - --remove={{ . }}
      {{- end }}
      - --now
      - --wait={{ int .Values.startTimeoutSeconds }}s
      {{- /* The query Service ignores readiness. A front server is not ready while its map names a lost topic. */}}
      - --server={{ include "heliograph.scheme" . }}://{{ include "heliograph.name" . }}-query.{{ .Release.Namespace }}.svc:4319
      {{- if .Values.auth.enabled }}
      - --token-file=/etc/heliograph/keys/admin.token
      {{- end }}
      {{- if $hasAuthority }}
      - --ca-file=/etc/heliograph/tls/ca.crt
      {{- end }}
    resources:
      requests: { cpu: 100m, memory: 384Mi }
      limits: { memory: 384Mi }
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: { drop: [ALL] }
    volumeMounts:
      - { name: tmp, mountPath: /tmp }
      - { name: keys, mountPath: /etc/heliograph/keys, readOnly: true }
      {{- if $hasAuthority }}
      - { name: tls, mountPath: /etc/heliograph/tls, readOnly: true }
      {{- end }}
volumes:
  - { name: tmp, emptyDir: {} }
  - name: keys
    secret:
      secretName: {{ include "heliograph.keysSecret" . | quote }}
      defaultMode: 0440
      items: [{ key: admin.token, path: admin.token }]
  {{- if $hasAuthority }}
  - name: tls
    secret: { secretName: {{ quote .Values.tls.secret }}, items: [{ key: ca.crt, path: ca.crt }] }
  {{- end }}
{{- end }}

{{- if or (include "heliograph.isSharded" .) .Values.drainingShards }}
{{- $pod := include "heliograph.shardMapPod" . }}
{{- $podLabels := include "heliograph.podLabels" . }}
# Writes the shard map once the shards are ready. A Job cannot be changed, so its name follows its pod.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "heliograph.shardPrefix" . }}-map-{{ print $pod $podLabels | sha256sum | trunc 8 }}
  labels: {{- include "heliograph.labels" . | nindent 4 }}
spec:
  backoffLimit: 20
  template:
    {{- with $podLabels }}
    metadata:
      labels: {{- . | nindent 8 }}
    {{- end }}
    spec: {{- $pod | nindent 6 }}
{{- end }}
