# Values for three servers with all that the chart can connect them to.
image:
  repository: registry.example/heliograph
replicas: 3
externalUrl: https://heliograph.example
tls: { secret: heliograph-tls, hasAuthority: true }
kafka:
  brokers: [kafka-1:9092, kafka-2:9092]
  secret: heliograph-kafka
objectStore:
  url: s3://telemetry/production
  endpoint: https://s3.example
  secret: heliograph-s3
config:
  traces.retention: 90d
  metrics.max-series: 2000000
service: { type: LoadBalancer }
extraJars: { emptyDir: {} }
initContainers:
  - name: jars
    image: registry.example/msk-iam
    command: [cp, /aws-msk-iam-auth-all.jar, /jars/]
    volumeMounts: [{ name: extra-jars, mountPath: /jars }]
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
