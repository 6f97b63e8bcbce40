# docs/install.md has examples; docs/configuration.md describes the server's settings.

image:
  # The repository to which you pushed the image built by ./heliograph package.
  repository: heliograph
  # If empty, the chart's version.
  tag: ""
  # sha256:..., which replaces the tag. Change it with each upgrade.
  digest: ""
  # Pods run only on nodes of this architecture. ./heliograph package puts in that of its image.
  # Set it to "" for an image with several.
  architecture: amd64
  pullPolicy: IfNotPresent
  pullSecrets: []

# Servers in each shard. More than one needs kafka.brokers.
replicas: 1

# The data is spread over shards 0 to shards - 1 (docs/cluster.md). More than one needs kafka.brokers. The servers
# of shard 0 also receive and coordinate queries. Lower this only when the last shard has left the shard map.
shards: 1
# Shards that get no new data, but still serve queries for the data that they have.
drainingShards: []

# Public URL of the UI, for links and logins.
externalUrl: ""

auth:
  enabled: true

# A Secret with admin.token, secrets.key, redaction.key and, for several shards, cluster.token, each generated
# with `openssl rand -hex 32`. If empty, the chart generates the keys once, and keeps them. With `helm template` or
# Argo CD, a Job does that in the cluster.
keysSecret: ""

tls:
  # A Secret with tls.crt and tls.key; enables TLS on all ports.
  secret: ""
  # Whether it also has ca.crt, which outgoing connections then trust, such as those to other servers.
  hasAuthority: false

kafka:
  # HOST:PORT of each broker.
  brokers: []
  topic: heliograph
  # A Secret with client.properties, for TLS and SASL. All its files are in /etc/heliograph/kafka.
  secret: ""

objectStore:
  # s3://BUCKET/PREFIX
  url: ""
  endpoint: ""
  region: ""
  # A Secret with access-key-id and secret-key. If empty, the AWS SDK's credential chain is used,
  # such as a role in serviceAccount.annotations. The Secret can be rotated without a restart.
  secret: ""

# Restores a single server's empty volume from the object store before the server starts (docs/install.md).
# Turn it off once the server is ready: with data in the volume, the next pod would not start.
restore:
  enabled: false
  # A point in time, such as 2026-12-24T09:30:00Z. If empty, the latest.
  to: ""
  # Whether this server replaces the original as the writer of the archive. To run beside the original, set
  # object-store.read-only in config instead.
  takeOver: false

# Any other settings of the server, by their full keys or nested. By default the server fits its local data into
# the volume. A signal's max-size is an additional limit, which includes the data in an object store.
config: {}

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
# The number of processors for which the server sizes its threads. If 0, the CPU limit, or else the CPU request
# but at least 2. Your own -XX:ActiveProcessorCount takes precedence.
processors: 0

# Startup timeout. A new server in a cluster copies a peer's data before it opens its ports.
# An upgrade waits as long for each pod.
startTimeoutSeconds: 3600

# With several servers, a Job replaces their pods in a safe order after each upgrade (docs/install.md).
rollout:
  # If false, Kubernetes updates all shards at once, and stops a pod even while another of its shard is down.
  enabled: true
  # The tag of the image of the Jobs that roll out and generate keys, if the servers' image is older than the chart.
  imageTag: ""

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
  # Whether to create a ConfigMap with a configuration for the OpenTelemetry Collector.
  enabled: true

# For the pods of servers and Jobs.
podLabels: {}
priorityClassName: ""
# For the pods of servers.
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

# For files referenced in config, such as rules, dashboards or the OIDC client secret.
extraEnv: []
extraVolumes: []
extraVolumeMounts: []

# The source of a volume with jars for the server's class path, such as that of Amazon MSK's IAM login:
# { persistentVolumeClaim: { claimName: jars } }, or { emptyDir: {} } if one of initContainers fills it.
# The volume is named extra-jars.
extraJars: {}
initContainers: []
