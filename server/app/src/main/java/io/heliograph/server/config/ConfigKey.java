package io.heliograph.server.config;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Every key that can be configured, with its default. {@code docs/configuration.md} lists them. */
public enum ConfigKey {
  DATA_DIR("data-dir", Kind.TEXT, "./data", "Directory for all stored data"),
  OTLP_GRPC_ADDRESS(
      "otlp-grpc-address", Kind.ADDRESS, "127.0.0.1:4317", "OTLP/gRPC listen address"),
  OTLP_HTTP_ADDRESS(
      "otlp-http-address", Kind.ADDRESS, "127.0.0.1:4318", "OTLP/HTTP listen address"),
  QUERY_ADDRESS(
      "query-address", Kind.ADDRESS, "127.0.0.1:4319", "Listen address of the UI and query APIs"),
  QUERY_ALLOWED_HOSTS(
      "query.allowed-hosts",
      Kind.LIST,
      "",
      "Additional names that the query port accepts in the Host header; supports *.DOMAIN and *"),

  OTLP_MAX_REQUEST_SIZE(
      "otlp.max-request-size",
      Kind.SIZE,
      "64MiB",
      "Maximum request size after decompression; at most a twelfth of the heap"),
  OTLP_MAX_IN_FLIGHT_SIZE(
      "otlp.max-in-flight-size",
      Kind.SIZE,
      "128MiB",
      "Total size of requests in flight before backpressure"),
  OTLP_REQUEST_TIMEOUT(
      "otlp.request-timeout", Kind.DURATION, "60s", "Time limit for receiving a complete request"),
  OTLP_DEDUPLICATE(
      "otlp.deduplicate", Kind.SWITCH, "true", "Store a request once if its exporter retries it"),
  OTLP_ALLOWED_ORIGINS(
      "otlp.allowed-origins",
      Kind.LIST,
      "",
      "CORS origins from which browsers may send telemetry; * allows all"),

  INGEST_LOG_MAX_SIZE(
      "ingest-log.max-size",
      Kind.SIZE,
      "auto",
      "Size of the ingest log (write-ahead log) before backpressure; at least four segments. auto is a tenth of the volume, from 16 MiB to 100 GiB"),
  INGEST_LOG_MIN_FREE_SPACE(
      "ingest-log.min-free-space",
      Kind.SIZE,
      "auto",
      "Free disk space below which exports are rejected; auto is a tenth of the volume, from 16 MiB to 1 GiB"),
  INGEST_LOG_SEGMENT_SIZE(
      "ingest-log.segment-size",
      Kind.SIZE,
      "auto",
      "Size of one ingest log file; auto is a sixteenth of the log, up to 128 MiB"),
  INGEST_LOG_COMPRESSION(
      "ingest-log.compression",
      Kind.SWITCH,
      "true",
      "Compress traces, logs and remote write in the ingest log. Disabling saves about 10% CPU but writes two to twenty times as many bytes"),
  INGEST_LOG_LANES("ingest-log.lanes", Kind.TEXT, "auto", "Number of indexing workers, 1 to 64"),
  INGEST_LOG_BUSY_TENANT_SIZE(
      "ingest-log.busy-tenant-size",
      Kind.SIZE,
      "256MiB",
      "Spans or log records within a minute that give a tenant all lanes instead of one. 0 gives all lanes to every tenant"),

  KAFKA_BROKERS(
      "ingest-log.kafka.brokers",
      Kind.LIST,
      "",
      "Kafka brokers as HOST:PORT; enables cluster mode"),
  KAFKA_TOPIC(
      "ingest-log.kafka.topic",
      Kind.TEXT,
      "heliograph",
      "Topic of the ingest log; created if missing"),
  KAFKA_REPLICAS(
      "ingest-log.kafka.replicas", Kind.COUNT, "3", "Replication factor when creating the topic"),
  KAFKA_RETENTION(
      "ingest-log.kafka.retention",
      Kind.DURATION,
      "24h",
      "Retention when creating the topic; limits how long a server can be down"),
  KAFKA_PROPERTIES_FILE(
      "ingest-log.kafka.properties-file",
      Kind.TEXT,
      "",
      "Kafka client properties, such as TLS and SASL"),

  CLUSTER_NAME(
      "cluster.server-name",
      Kind.TEXT,
      "",
      "This server's display name; defaults to HOST:PORT of cluster.address"),
  CLUSTER_ADDRESS(
      "cluster.address",
      Kind.TEXT,
      "",
      "Advertised query URL, http(s)://HOST:PORT; defaults to query-address, with the host name replacing a wildcard"),
  CLUSTER_MAX_LAG(
      "cluster.max-lag",
      Kind.DURATION,
      "30s",
      "Consumer lag above which a server is not current, and leaves queries to one that is"),
  CLUSTER_FETCH(
      "cluster.fetch",
      Kind.SWITCH,
      "true",
      "Bootstrap an empty server from a peer's snapshot; otherwise only from the topic"),

  CLUSTER_SHARD(
      "cluster.shard",
      Kind.TEXT,
      "0",
      "The shard that this server stores, 0 to 1023; 0 makes it a front server"),
  CLUSTER_TOKEN_FILE(
      "cluster.token-file",
      Kind.TEXT,
      "",
      "File with the token for queries between shards, relative to data-dir; required with auth.enabled and shards"),
  CLUSTER_ZONE(
      "cluster.zone",
      Kind.TEXT,
      "",
      "This server's availability zone; queries prefer replicas in the same zone"),
  CLUSTER_ROLE(
      "cluster.role",
      Kind.TEXT,
      "full",
      "full, or receiver for a front server that only receives and routes telemetry"),
  CLUSTER_SHARD_DELAY(
      "cluster.shard-delay",
      Kind.DURATION,
      "2m",
      "Delay before a change of the shard map applies to spans and log records"),
  CLUSTER_SHARD_POINT_DELAY(
      "cluster.shard-point-delay",
      Kind.DURATION,
      "75m",
      "Delay before a change of the shard map applies to data points; lower it only in tests"),
  OBJECT_STORE_URL(
      "object-store.url",
      Kind.TEXT,
      "",
      "s3://BUCKET/PREFIX or a directory, for tiered storage and backup"),
  OBJECT_STORE_ENDPOINT("object-store.endpoint", Kind.TEXT, "", "URL of an S3-compatible server"),
  OBJECT_STORE_REGION(
      "object-store.region",
      Kind.TEXT,
      "",
      "Bucket region; defaults to the AWS SDK's lookup, or us-east-1 with an endpoint"),
  OBJECT_STORE_ACCESS_KEY(
      "object-store.access-key-id",
      Kind.TEXT,
      "",
      "Access key ID; defaults to the AWS SDK's credential chain"),
  OBJECT_STORE_ACCESS_KEY_FILE(
      "object-store.access-key-id-file",
      Kind.TEXT,
      "",
      "File with the access key ID, for rotation without a restart"),
  OBJECT_STORE_SECRET_KEY_FILE(
      "object-store.secret-key-file", Kind.TEXT, "", "File with the secret access key"),
  OBJECT_STORE_CACHE_SIZE(
      "object-store.cache-size",
      Kind.SIZE,
      "auto",
      "Size of the local disk cache for reads; auto is a tenth of the volume, up to half of its free space"),
  OBJECT_STORE_SNAPSHOT_INTERVAL(
      "object-store.snapshot-interval",
      Kind.DURATION,
      "1h",
      "Interval between snapshots of unsealed data"),
  OBJECT_STORE_RESTORE_WINDOW(
      "object-store.restore-window",
      Kind.DURATION,
      "24h",
      "How far back point-in-time recovery can go"),
  OBJECT_STORE_GRACE_PERIOD(
      "object-store.grace-period",
      Kind.DURATION,
      "1h",
      "Delay before unreferenced objects are deleted"),
  OBJECT_STORE_READ_ONLY(
      "object-store.read-only",
      Kind.SWITCH,
      "false",
      "Never write to the object store; required for a restored copy running alongside the original"),
  OBJECT_STORE_TAKE_OVER(
      "object-store.take-over",
      Kind.SWITCH,
      "false",
      "Let a restored data directory take the archive from the server that wrote it; set it for one start only"),

  RETENTION_DELAY(
      "retention-delay",
      Kind.DURATION,
      "1h",
      "How long retention ignores downtime or a clock jump, and a lowered limit waits before it deletes most of the data"),
  RETENTION_RULES_DELAY(
      "retention-rules.delay",
      Kind.DURATION,
      "1d",
      "Time after a change of a retention rule before it can remove data"),
  RETENTION_RULES_SIZE_DELAY(
      "retention-rules.size-delay",
      Kind.DURATION,
      "1h",
      "Time for which a size limit alerts before it drops data that a rule keeps"),
  RETENTION_RULES_MIN_PERIOD(
      "retention-rules.min-period", Kind.DURATION, "1h", "Shortest period of a retention rule"),
  RETENTION_RULES_MAX_PERIOD(
      "retention-rules.max-period",
      Kind.DURATION,
      "400d",
      "Longest period of a retention rule or a kept trace"),
  RETENTION_RULES_TENANT_MIN_PERIOD(
      "retention-rules.tenant-min-period",
      Kind.TENANT_DURATIONS,
      "",
      "Per-tenant override of retention-rules.min-period"),
  RETENTION_RULES_TENANT_MAX_PERIOD(
      "retention-rules.tenant-max-period",
      Kind.TENANT_DURATIONS,
      "",
      "Per-tenant override of retention-rules.max-period"),
  TRACES_RETENTION("traces.retention", Kind.DURATION, "7d", "Retention period for traces"),
  TRACES_MAX_SIZE(
      "traces.max-size",
      Kind.SIZE,
      "auto",
      "Size limit for traces; with auto, only the volume limits them"),
  TRACES_LOCAL_RETENTION(
      "traces.local-retention",
      Kind.DURATION,
      "3d",
      "Retention on local disk when using an object store"),
  TRACES_TENANT_RETENTION(
      "traces.tenant-retention",
      Kind.TENANT_DURATIONS,
      "",
      "Per-tenant override of traces.retention"),
  TRACES_TENANT_MAX_SIZE(
      "traces.tenant-max-size", Kind.TENANT_SIZES, "", "Per-tenant size limit for traces"),
  LOGS_RETENTION("logs.retention", Kind.DURATION, "7d", "Retention period for log records"),
  LOGS_MAX_SIZE(
      "logs.max-size",
      Kind.SIZE,
      "auto",
      "Size limit for log records; with auto, only the volume limits them"),
  LOGS_LOCAL_RETENTION(
      "logs.local-retention",
      Kind.DURATION,
      "3d",
      "Retention on local disk when using an object store"),
  LOGS_TENANT_RETENTION(
      "logs.tenant-retention", Kind.TENANT_DURATIONS, "", "Per-tenant override of logs.retention"),
  LOGS_TENANT_MAX_SIZE(
      "logs.tenant-max-size", Kind.TENANT_SIZES, "", "Per-tenant size limit for log records"),
  METRICS_RETENTION("metrics.retention", Kind.DURATION, "30d", "Retention period for data points"),
  METRICS_MAX_SIZE(
      "metrics.max-size",
      Kind.SIZE,
      "auto",
      "Size limit for data points; with auto, only the volume limits them. The last two hours count only when the disk is full"),
  METRICS_LOCAL_RETENTION(
      "metrics.local-retention",
      Kind.DURATION,
      "3d",
      "Retention on local disk when using an object store"),
  METRICS_TENANT_RETENTION(
      "metrics.tenant-retention",
      Kind.TENANT_DURATIONS,
      "",
      "Per-tenant override of metrics.retention"),
  METRICS_TENANT_MAX_SIZE(
      "metrics.tenant-max-size", Kind.TENANT_SIZES, "", "Per-tenant size limit for data points"),
  METRICS_MAX_SERIES(
      "metrics.max-series",
      Kind.COUNT,
      "auto",
      "Cardinality limit per tenant; auto is its share of the total"),
  METRICS_MAX_SERIES_PER_METRIC(
      "metrics.max-series-per-metric",
      Kind.COUNT,
      "auto",
      "Cardinality limit per metric; auto is up to half of the tenant's"),
  METRICS_MAX_TOTAL_SERIES(
      "metrics.max-total-series",
      Kind.COUNT,
      "auto",
      "Cardinality limit across all tenants; auto is about one series per 3 KiB of heap"),
  METRICS_SPAN_METRICS(
      "metrics.span-metrics",
      Kind.SWITCH,
      "true",
      "Derive rate, error, duration and service graph metrics from spans"),
  METRICS_HA_REPLICA_LABEL(
      "metrics.ha-replica-label",
      Kind.TEXT,
      "",
      "Label that distinguishes the replicas of a Prometheus HA pair, if it is not prometheus_replica or __replica__"),

  PROFILES_RETENTION("profiles.retention", Kind.DURATION, "7d", "Retention period for profiles"),
  PROFILES_MAX_SIZE(
      "profiles.max-size",
      Kind.SIZE,
      "auto",
      "Size limit for profiles; with auto, only the volume limits them"),
  PROFILES_LOCAL_RETENTION(
      "profiles.local-retention",
      Kind.DURATION,
      "3d",
      "Retention on local disk when using an object store"),
  PROFILES_TENANT_RETENTION(
      "profiles.tenant-retention",
      Kind.TENANT_DURATIONS,
      "",
      "Per-tenant override of profiles.retention"),
  PROFILES_TENANT_MAX_SIZE(
      "profiles.tenant-max-size", Kind.TENANT_SIZES, "", "Per-tenant size limit for profiles"),
  MAX_TENANTS("max-tenants", Kind.COUNT, "100", "Maximum number of tenants whose data is stored"),
  SAMPLE_ROWS(
      "storage.sample-rows",
      Kind.COUNT,
      "1048576",
      "Spans or log records that are sampled together; a tenant with fewer has no sample"),
  QUERY_TIMEOUT("query.timeout", Kind.DURATION, "30s", "Maximum run time per query"),
  QUERY_MAX_DECODED_SIZE(
      "query.max-decoded-size", Kind.SIZE, "64GiB", "Maximum column data decompressed per query"),
  QUERY_MAX_ROWS(
      "query.max-rows",
      Kind.COUNT,
      "1000000000",
      "Maximum spans, log records or data points scanned per query"),
  QUERY_MAX_MEMORY(
      "query.max-memory",
      Kind.SIZE,
      "auto",
      "Memory limit for all running queries and their responses; auto is half of the heap"),
  QUERY_COLUMN_CACHE_SIZE(
      "query.column-cache-size",
      Kind.SIZE,
      "auto",
      "Size of the column cache; auto is an eighth of the heap; 0 disables it"),
  QUERY_RESULT_CACHE_SIZE(
      "query.result-cache-size",
      Kind.SIZE,
      "auto",
      "Size of the result cache; auto is a sixteenth of the heap; 0 disables it"),
  QUERY_ESTIMATE_AFTER(
      "query.estimate-after",
      Kind.DURATION,
      "1s",
      "How long a query that allows an estimate may try to be exact; 0s always estimates"),
  QUERY_MAX_WAIT(
      "query.max-wait",
      Kind.DURATION,
      "10s",
      "Maximum time in the query queue before a query fails"),
  QUERY_SLOW_TIME("query.slow-time", Kind.DURATION, "1s", "Threshold for the slow query log"),
  STRONG_READ_TIMEOUT(
      "query.strong-read-timeout",
      Kind.DURATION,
      "5s",
      "How long a strong read waits for the stores to catch up"),
  RULES_FILES("rules.files", Kind.LIST, "", "Rule files of the tenant default; * is a wildcard"),
  RULES_TENANT_FILES(
      "rules.tenant-files",
      Kind.PAIRS,
      "",
      "Rule file path or pattern per tenant, such as alpha=/etc/rules/alpha/*.yml"),
  RULES_INTERVAL(
      "rules.interval", Kind.DURATION, "1m", "Default evaluation interval of rule groups"),
  ALERTS_ALERTMANAGERS(
      "alerts.alertmanagers",
      Kind.LIST,
      "",
      "Alertmanager URLs, such as http://localhost:9093; each receives all alerts. May reference secrets"),
  ALERTS_WEBHOOKS(
      "alerts.webhooks",
      Kind.LIST,
      "",
      "URLs notified in Alertmanager's webhook format. May reference secrets"),
  ALERTS_ALLOWED_DESTINATIONS(
      "alerts.allowed-destinations",
      Kind.LIST,
      "",
      "Host names and networks that tenants' receivers may connect to; empty allows all"),
  ALERTS_DENIED_DESTINATIONS(
      "alerts.denied-destinations",
      Kind.LIST,
      "link-local",
      "Host names and networks that tenants' receivers must not connect to"),
  ALERTS_EXTERNAL_LABELS(
      "alerts.external-labels",
      Kind.PAIRS,
      "",
      "Labels added to this server's alerts, such as region=eu"),
  ALERTS_ROOT_CAUSE_TIMEOUT(
      "alerts.root-cause-timeout",
      Kind.DURATION,
      "5s",
      "Longest time that a first notification waits for its root cause"),
  DETECTION_ENABLED("detection.enabled", Kind.SWITCH, "true", "Enable anomaly detection"),
  DASHBOARDS_FILES(
      "dashboards.files",
      Kind.LIST,
      "",
      "JSON dashboard files of the tenant default; * is a wildcard"),
  SECRETS_KEY_FILE(
      "secrets.key-file",
      Kind.TEXT,
      "secrets.key",
      "Encryption key for secrets; created on first use, relative to data-dir"),
  EXTERNAL_URL(
      "external-url",
      Kind.TEXT,
      "http://localhost:4319",
      "Public URL of the query port, for links and logins; the default has its scheme and number"),

  AUTH_ENABLED("auth.enabled", Kind.SWITCH, "false", "Require authentication by token or session"),
  AUTH_ADMIN_TOKEN_FILE(
      "auth.admin-token-file",
      Kind.TEXT,
      "admin.token",
      "File with a token that has all permissions; created if missing, relative to data-dir"),
  AUTH_TRUSTED_PROXIES(
      "auth.trusted-proxies",
      Kind.LIST,
      "",
      "IP addresses or CIDR ranges of proxies whose X-Forwarded-For the audit log trusts"),
  AUTH_SESSION_DURATION(
      "auth.session-duration", Kind.DURATION, "12h", "Lifetime of a login session"),
  AUTH_AUDIT(
      "auth.audit",
      Kind.SWITCH,
      "true",
      "With authentication, log changes and denied requests to the tenant _audit"),
  AUTH_AUDIT_QUERIES("auth.audit-queries", Kind.SWITCH, "true", "Include queries in the audit log"),
  OIDC_ISSUER(
      "auth.oidc.issuer", Kind.TEXT, "", "OpenID Connect provider URL for single sign-on (SSO)"),
  OIDC_CLIENT_ID(
      "auth.oidc.client-id", Kind.TEXT, "heliograph", "Client ID registered with the provider"),
  OIDC_CLIENT_SECRET_FILE(
      "auth.oidc.client-secret-file",
      Kind.TEXT,
      "",
      "File with the client secret; omit for a public client"),
  OIDC_SCOPES("auth.oidc.scopes", Kind.LIST, "openid,profile,email", "Scopes to request"),
  OIDC_NAME_CLAIM("auth.oidc.name-claim", Kind.TEXT, "email", "Claim with the user's name"),
  OIDC_GROUPS_CLAIM("auth.oidc.groups-claim", Kind.TEXT, "groups", "Claim with the user's groups"),
  OIDC_ROLES(
      "auth.oidc.roles",
      Kind.LIST,
      "",
      "RBAC mappings: GROUP=ROLE for all tenants, or GROUP=ROLE:TENANT. Roles are viewer, editor and administrator"),

  TLS_CERTIFICATE_FILE(
      "tls.certificate-file",
      Kind.TEXT,
      "",
      "Server certificate and chain (PEM); enables TLS on all ports"),
  TLS_KEY_FILE(
      "tls.key-file", Kind.TEXT, "", "Private key (PEM); defaults to the certificate file"),
  TLS_PLAIN_PORTS(
      "tls.plain-ports", Kind.LIST, "", "Ports without TLS: any of otlp-grpc, otlp-http and query"),
  TLS_CLIENT_CA_FILE(
      "tls.client-ca-file",
      Kind.TEXT,
      "",
      "CA certificates (PEM) for verifying clients; enables mutual TLS (mTLS)"),
  TLS_CLIENT_CERTIFICATE_PORTS(
      "tls.client-certificate-ports",
      Kind.LIST,
      "otlp-grpc,otlp-http,query",
      "Ports that require a client certificate"),
  TLS_CA_FILE(
      "tls.ca-file",
      Kind.TEXT,
      "",
      "CA certificates (PEM) for outgoing connections, in addition to the system's"),

  LIMITS_BYTES(
      "limits.bytes-per-second", Kind.TENANT_SIZES, "", "Ingestion rate limit in OTLP bytes"),
  LIMITS_ITEMS(
      "limits.items-per-second",
      Kind.TENANT_COUNTS,
      "",
      "Ingestion rate limit in spans, log records and data points"),
  LIMITS_BURST(
      "limits.burst", Kind.DURATION, "10s", "Burst allowance: how long unused rate accumulates"),
  LIMITS_SERIES(
      "limits.series", Kind.TENANT_COUNTS, "", "Per-tenant override of metrics.max-series"),
  LIMITS_QUERIES("limits.queries-per-second", Kind.TENANT_COUNTS, "", "Query rate limit"),

  REDACTION_DEFAULTS(
      "redaction.defaults", Kind.SWITCH, "false", "Mask credentials and card numbers at ingestion"),
  REDACTION_RULES_FILE(
      "redaction.rules-file",
      Kind.TEXT,
      "",
      "Redaction rules that drop, mask or hash attributes and words at ingestion"),
  REDACTION_KEY_FILE(
      "redaction.key-file",
      Kind.TEXT,
      "redaction.key",
      "Hashing key; created on first use, relative to data-dir"),

  SELF_TELEMETRY(
      "self-telemetry",
      Kind.SWITCH,
      "true",
      "Store the server's own telemetry in the tenant _self"),
  WARM_UP(
      "warm-up",
      Kind.SWITCH,
      "true",
      "Run synthetic queries after a start, once there is data, so that the first real ones are fast"),
  DRAIN_TIMEOUT(
      "drain-timeout", Kind.DURATION, "10s", "Time allowed for requests in flight at shutdown");

  /** Keys that a release had. They are ignored, so that its configuration still starts. */
  static final Set<String> REMOVED =
      Set.of("metrics.ha-cluster-labels", "metrics.ha-failover-timeout");

  /** The type of a value. */
  public enum Kind {
    TEXT("text"),
    ADDRESS("HOST:PORT"),
    SIZE("a size such as 64MiB"),
    DURATION("a duration such as 10s, 5m, 7d"),
    COUNT("a positive integer"),
    LIST("strings separated by commas"),
    TENANT_DURATIONS("tenants with a duration each, such as alpha=30d,beta=12h"),
    TENANT_SIZES("tenants with a size each, such as alpha=50GiB,beta=1GiB"),
    TENANT_COUNTS("tenants with an integer each, such as alpha=50000,beta=100"),
    PAIRS("NAME=VALUE pairs, such as region=eu,stage=test"),
    SWITCH("true or false");

    private final String expected;

    Kind(String expected) {
      this.expected = expected;
    }

    /** Describes the valid values, for error messages. */
    public String expected() {
      return expected;
    }
  }

  private final String key;
  private final Kind kind;
  private final String defaultValue;
  private final String description;

  ConfigKey(String key, Kind kind, String defaultValue, String description) {
    this.key = key;
    this.kind = kind;
    this.defaultValue = defaultValue;
    this.description = description;
  }

  /** The names that a configuration may have, including the removed ones. */
  public static List<String> allNames() {
    return Stream.concat(Arrays.stream(values()).map(ConfigKey::key), REMOVED.stream()).toList();
  }

  /** The key with this name. */
  static Optional<ConfigKey> named(String key) {
    return Arrays.stream(values()).filter(candidate -> candidate.key.equals(key)).findFirst();
  }

  public String key() {
    return key;
  }

  public Kind kind() {
    return kind;
  }

  public String defaultValue() {
    return defaultValue;
  }

  public String description() {
    return description;
  }

  /** The environment variable that sets this key. */
  public String environmentVariable() {
    return variableOf(key);
  }

  public static String variableOf(String key) {
    return "HELIOGRAPH_" + key.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
  }
}
