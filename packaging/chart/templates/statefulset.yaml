{{- $name := include "heliograph.name" . }}
{{- $scheme := include "heliograph.scheme" . }}
{{- range $shard := until (int (include "heliograph.shardCount" .)) }}
{{- with $ }}
{{- $selector := include "heliograph.shardSelector" (list . $shard) }}
{{- $labels := printf "%s\n%s" $selector (include "heliograph.origin" .) }}
{{- $service := ternary (printf "%s-servers" $name) (printf "%ss" (include "heliograph.shardPrefix" .)) (eq $shard 0) }}
{{- $container := include "heliograph.container" (list . $shard $service) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "heliograph.shardName" (list . $shard) }}
  labels: {{- $labels | nindent 4 }}
spec:
  serviceName: {{ $service }}
  replicas: {{ .Values.replicas }}
  # No server waits for another to start.
  podManagementPolicy: Parallel
  {{- if include "heliograph.hasRollout" . }}
  # The Job in rollout.yaml deletes the outdated pods.
  updateStrategy: { type: OnDelete, rollingUpdate: null }
  {{- end }}
  selector:
    matchLabels: {{- $selector | nindent 6 }}
  template:
    metadata:
      labels: {{- $labels | nindent 8 }}
        {{- with include "heliograph.podLabels" . }}
        {{- . | nindent 8 }}
        {{- end }}
      annotations:
        # Settings are read at the start.
        checksum/config: {{ include "heliograph.config" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ $name }}
      terminationGracePeriodSeconds: 90
      {{- include "heliograph.podSettings" . | nindent 6 }}
      {{- if or .Values.initContainers (include "heliograph.restores" .) }}
      initContainers:
        {{- with .Values.initContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- if include "heliograph.restores" . }}
        - name: restore
          args: [restore, --config, /etc/heliograph/config/heliograph.yaml{{ with .Values.restore.to }}, --to, {{ quote . }}{{ end }}]
          terminationMessagePolicy: FallbackToLogsOnError
          {{- $container | nindent 10 }}
        {{- end }}
      {{- end }}
      containers:
        - name: heliograph
          args: [run, --config, /etc/heliograph/config/heliograph.yaml]
          {{- $container | nindent 10 }}
          ports:
            {{- if not $shard }}
            - { name: otlp-grpc, containerPort: 4317 }
            - { name: otlp-http, containerPort: 4318 }
            {{- end }}
            - { name: query, containerPort: 4319 }
          startupProbe:
            httpGet: { path: /livez, port: query, scheme: {{ upper $scheme }} }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: {{ div .Values.startTimeoutSeconds 2 }}
          livenessProbe:
            httpGet: { path: /livez, port: query, scheme: {{ upper $scheme }} }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: query, scheme: {{ upper $scheme }} }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 2
      volumes:
        - { name: tmp, emptyDir: {} }
        - { name: config, configMap: { name: {{ $name }} } }
        {{- range $volume, $secret := include "heliograph.secrets" . | fromYaml }}
        {{- if $secret }}
        - { name: {{ $volume }}, secret: { secretName: {{ quote $secret }}, defaultMode: 0440 } }
        {{- end }}
        {{- end }}
        {{- with .Values.extraJars }}
        - name: extra-jars
          {{- toYaml . | nindent 10 }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      affinity:
        {{- if .Values.affinity }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            {{- range list "topology.kubernetes.io/zone" "kubernetes.io/hostname" }}
            - weight: 100
              podAffinityTerm:
                topologyKey: {{ . }}
                labelSelector:
                  matchLabels: {{- $selector | nindent 20 }}
            {{- end }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ quote .Values.persistence.size }} }
{{- end }}
{{- end }}
