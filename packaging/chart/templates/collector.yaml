{{- if .Values.collector.enabled }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "heliograph.name" . }}-collector
  labels: {{- include "heliograph.labels" . | nindent 4 }}
data:
  collector.yaml: |
    receivers:
      otlp:
        protocols:
          grpc: { endpoint: "0.0.0.0:4317" }
          http: { endpoint: "0.0.0.0:4318" }
    processors:
      memory_limiter: { check_interval: 1s, limit_percentage: 80, spike_limit_percentage: 20 }
    exporters:
      otlp_grpc/heliograph:
        endpoint: {{ include "heliograph.host" . }}:4317
        compression: zstd
        {{- if .Values.auth.enabled }}
        headers:
          authorization: Bearer ${env:HELIOGRAPH_TOKEN}
        {{- end }}
        {{- if not .Values.tls.secret }}
        tls: { insecure: true }
        {{- else if .Values.tls.hasAuthority }}
        tls: { ca_file: "${env:HELIOGRAPH_CA_FILE}" }
        {{- end }}
        # Longer than a server waits for Kafka, so that a broker failover causes no retries.
        timeout: 45s
        # A server applies backpressure while it starts or lags.
        retry_on_failure: { max_elapsed_time: 10m }
        sending_queue:
          sizer: bytes
          queue_size: 134217728
          # Below the 4 MiB of a frame in Kafka.
          batch: { flush_timeout: 200ms, sizer: bytes, min_size: 1048576, max_size: 4000000 }
    service:
      pipelines:
        {{- range list "traces" "metrics" "logs" }}
        {{ . }}: { receivers: [otlp], processors: [memory_limiter], exporters: [otlp_grpc/heliograph] }
        {{- end }}
{{- end }}
