receivers:
  otlp:
    protocols:
      grpc: { endpoint: localhost:14317 }
      http: { endpoint: localhost:14318 }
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
    traces: { receivers: [otlp], exporters: [otlp_grpc/heliograph] }
    metrics: { receivers: [otlp], exporters: [otlp_grpc/heliograph] }
    logs: { receivers: [otlp], exporters: [otlp_grpc/heliograph] }
