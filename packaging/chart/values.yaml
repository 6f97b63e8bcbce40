# docs/install.md has examples; docs/configuration.md tells what each setting of the server means.

image:
  # Where you have pushed the image that ./heliograph package makes.
  repository: heliograph
  # If empty, the chart's version.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# More than one needs kafka.brokers.
replicas: 1

# Where people reach the UI, for links and logins.
externalUrl: ""

auth:
  enabled: true

# A Secret with admin.token, secrets.key and redaction.key, each as from `openssl rand -hex 32`. If empty,
# the chart makes one and keeps it. Name your own where manifests are rendered without the cluster, as by
# `helm template` or Argo CD: each rendering would make other keys.
keysSecret: ""

tls:
  # A Secret with tls.crt and tls.key; with it all ports speak TLS.
  secret: ""
  # Whether it also has ca.crt, which outgoing connections then trust, such as those to other servers.
  hasAuthority: false

kafka:
  # HOST:PORT of each.
  brokers: []
  topic: heliograph
  # A Secret with client.properties, for TLS and SASL. All its files are in /etc/heliograph/kafka.
  secret: ""

objectStore:
  # s3://BUCKET/PREFIX
  url: ""
  endpoint: ""
  region: ""
  # A Secret with access-key-id and secret-key. If empty, credentials are those that AWS's SDK finds,
  # such as by serviceAccount.annotations. A change of the Secret needs no restart.
  secret: ""

# Any other settings of the server, by their whole keys. These sizes fit the volume below. With an object
# store, the last three count what is there too.
config:
  ingest-log.max-size: 10GiB
  traces.max-size: 25GiB
  logs.max-size: 25GiB
  metrics.max-size: 15GiB

# Kubernetes rejects a change of these in an upgrade; docs/install.md explains how to grow the volumes.
persistence:
  size: 100Gi
  storageClass: ""

# Without -Xmx, the heap may grow to half of the memory limit. Without a limit that is half of the node's
# memory, so set one of the two.
javaOptions: ""
resources:
  requests: { cpu: 500m, memory: 2Gi }
  limits: { memory: 2Gi }

# How long a start may take. A new server among several copies the data before it opens its ports.
startTimeoutSeconds: 3600

# The Service NAME, for OTLP. It also has the query port. With several replicas it selects only the servers
# that accept data.
service:
  type: ClusterIP
  annotations: {}

# The Service NAME-query, for the UI and queries. It selects all servers, also those that reject data.
queryService:
  type: ClusterIP
  annotations: {}

serviceAccount:
  annotations: {}

collector:
  # Whether there is a ConfigMap with a configuration for the OpenTelemetry Collector.
  enabled: true

podAnnotations: {}
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
nodeSelector: {}
tolerations: []
# If empty, servers prefer different zones and nodes.
affinity: {}

# For files that config names, such as rules, dashboards or the secret of a login.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# The source of a volume with jars for the server's class path, such as that of Amazon MSK's IAM login:
# { persistentVolumeClaim: { claimName: jars } }, or { emptyDir: {} } if one of initContainers fills it.
# The volume is named extra-jars.
extraJars: {}
initContainers: []
