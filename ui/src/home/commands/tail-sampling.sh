cat > tail-sampling.yaml <<'END'
receivers:
  otlp:
    protocols:
      grpc: { endpoint: localhost:14317 }
      http: { endpoint: localhost:14318 }
processors:
  tail_sampling:
    block_on_overflow: true
    policies:
      - name: errors
        type: status_code
        status_code: { status_codes: [ERROR] }
      - name: others
        type: probabilistic
        probabilistic: { sampling_percentage: 10 }
  batch:
exporters:
  otlp_grpc/heliograph:
    endpoint: http://localhost:4317
    timeout: 45s
    headers: # if token
      authorization: Bearer ${env:HELIOGRAPH_TOKEN} # if token
    tls: { insecure: true } # if plain
    tls: # if tls
      ca_file: ${env:HELIOGRAPH_CA_FILE} # if tls
      cert_file: ${env:CLIENT_CERTIFICATE_FILE} # if certificate
      key_file: ${env:CLIENT_KEY_FILE} # if certificate
service:
  pipelines:
    traces:
      receivers: [otlp]
      processors: [tail_sampling, batch]
      exporters: [otlp_grpc/heliograph]
    metrics: { receivers: [otlp], exporters: [otlp_grpc/heliograph] }
    logs: { receivers: [otlp], exporters: [otlp_grpc/heliograph] }
END

gate=processor.tailsamplingprocessor.usetracestate
otelcol-contrib --config tail-sampling.yaml --feature-gates=$gate
