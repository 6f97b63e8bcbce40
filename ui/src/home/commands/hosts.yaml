receivers:
  host_metrics:
    collection_interval: 15s
    scrapers:
      cpu:
      memory:
        metrics:
          system.memory.limit: { enabled: true }
      filesystem:
      disk:
      network:
processors:
  resource_detection:
    detectors: [env, system]
    system: { hostname_sources: [os] }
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
    metrics:
      receivers: [host_metrics]
      processors: [resource_detection]
      exporters: [otlp_grpc/heliograph]
