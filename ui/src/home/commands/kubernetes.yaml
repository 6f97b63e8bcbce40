receivers:
  kubelet_stats:
    collection_interval: 15s
    auth_type: serviceAccount
    endpoint: https://${env:K8S_NODE_NAME}:10250
    metric_groups: [node, pod]
    metrics:
      k8s.pod.cpu_limit_utilization: { enabled: true }
      k8s.pod.memory_limit_utilization: { enabled: true }
processors:
  resource_detection:
    detectors: [env]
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
      receivers: [kubelet_stats]
      processors: [resource_detection]
      exporters: [otlp_grpc/heliograph]
