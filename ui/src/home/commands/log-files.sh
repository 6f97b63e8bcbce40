cat > log-files.yaml <<'END'
receivers:
  file_log:
    include: [/var/log/hello/*.log*]
    exclude: [/var/log/hello/*.gz]
    resource: { service.name: hello }
    start_at: beginning
    storage: file_storage
    multiline: { line_start_pattern: '^\d{4}-\d\d-\d\dT' }
    operators:
      - type: regex_parser
        regex: '^(?P<time>\S+)\s+(?P<level>\S+)'
        parse_to: attributes.parsed
        severity: { parse_from: attributes.parsed.level }
        timestamp:
          parse_from: attributes.parsed.time
          layout_type: gotime
          layout: "2006-01-02T15:04:05Z07:00"
      - { type: remove, field: attributes.parsed }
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
    retry_on_failure: { max_elapsed_time: 0 }
    sending_queue:
      storage: file_storage
      sizer: bytes
      queue_size: 1000000000
      block_on_overflow: true
extensions:
  file_storage: { directory: otelcol-storage, create_directory: true }
service:
  extensions: [file_storage]
  pipelines:
    logs:
      receivers: [file_log]
      processors: [resource_detection]
      exporters: [otlp_grpc/heliograph]
END

gate=stanza.synchronousLogEmitter
otelcol-contrib --config log-files.yaml --feature-gates=$gate
