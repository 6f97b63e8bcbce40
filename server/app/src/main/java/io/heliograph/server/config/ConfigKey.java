package io.heliograph.server.config;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** Every key that can be configured, with its default. {@code docs/configuration.md} lists them. */
public enum ConfigKey {
  DATA_DIR("data-dir", Kind.TEXT, "./data", "directory of everything that is stored"),
  OTLP_GRPC_ADDRESS(
      "otlp-grpc-address", Kind.ADDRESS, "127.0.0.1:4317", "where OTLP/gRPC is received"),
  OTLP_HTTP_ADDRESS(
      "otlp-http-address", Kind.ADDRESS, "127.0.0.1:4318", "where OTLP/HTTP is received"),
  QUERY_ADDRESS(
      "query-address", Kind.ADDRESS, "127.0.0.1:4319", "where the UI and the query API are served"),
  QUERY_ALLOWED_HOSTS(
      "query.allowed-hosts",
      Kind.LIST,
      "",
      "further names that the query port accepts in the Host header; *.DOMAIN, or * for any"),

  OTLP_MAX_REQUEST_SIZE(
      "otlp.max-request-size", Kind.SIZE, "64MiB", "of one request after decompression"),
  OTLP_MAX_IN_FLIGHT_SIZE(
      "otlp.max-in-flight-size",
      Kind.SIZE,
      "128MiB",
      "of all requests received and not yet answered; more is pushed back"),
  OTLP_REQUEST_TIMEOUT(
      "otlp.request-timeout", Kind.DURATION, "60s", "within which a request must arrive whole"),
  OTLP_ALLOWED_ORIGINS(
      "otlp.allowed-origins",
      Kind.LIST,
      "",
      "origins that browsers may send telemetry from, separated by commas; * for any"),

  INGEST_LOG_MAX_SIZE(
      "ingest-log.max-size",
      Kind.SIZE,
      "20GiB",
      "disk that received but not yet stored data may take before senders are pushed back"),
  INGEST_LOG_MIN_FREE_SPACE(
      "ingest-log.min-free-space",
      Kind.SIZE,
      "1GiB",
      "free disk space below which senders are pushed back"),
  INGEST_LOG_SEGMENT_SIZE("ingest-log.segment-size", Kind.SIZE, "128MiB", "of one log file"),
  INGEST_LOG_COMPRESSION(
      "ingest-log.compression",
      Kind.SWITCH,
      "true",
      "whether the log is compressed: less disk for more CPU"),
  INGEST_LOG_LANES(
      "ingest-log.lanes",
      Kind.TEXT,
      "auto",
      "lanes that index spans and log records side by side, 1 to 64; auto: by cores and heap"),

  KAFKA_BROKERS(
      "ingest-log.kafka.brokers",
      Kind.LIST,
      "",
      "HOST:PORT of Apache Kafka's brokers; with them the log is a topic that servers share"),
  KAFKA_TOPIC("ingest-log.kafka.topic", Kind.TEXT, "heliograph", "made if it is not there"),
  KAFKA_REPLICAS(
      "ingest-log.kafka.replicas", Kind.COUNT, "3", "of the topic, if a server makes it"),
  KAFKA_RETENTION(
      "ingest-log.kafka.retention",
      Kind.DURATION,
      "24h",
      "of the topic, if a server makes it: how long a server may be away"),
  KAFKA_PROPERTIES_FILE(
      "ingest-log.kafka.properties-file",
      Kind.TEXT,
      "",
      "properties of Kafka's clients, such as those of TLS and SASL"),

  CLUSTER_NAME(
      "cluster.server-name",
      Kind.TEXT,
      "",
      "by which people know this server among several; if empty, HOST:PORT of cluster.address"),
  CLUSTER_ADDRESS(
      "cluster.address",
      Kind.TEXT,
      "",
      "where other servers reach the query port, as http(s)://HOST:PORT; if empty, query-address"),
  CLUSTER_MAX_LAG(
      "cluster.max-lag",
      Kind.DURATION,
      "30s",
      "how far a server may be behind the shared log before /readyz/queries leaves it out"),
  CLUSTER_FETCH(
      "cluster.fetch",
      Kind.SWITCH,
      "true",
      "whether an empty server copies another's data; if not, it has only what the topic has"),

  OBJECT_STORE_URL(
      "object-store.url",
      Kind.TEXT,
      "",
      "s3://BUCKET/PREFIX or a directory, where history and backups are kept"),
  OBJECT_STORE_ENDPOINT(
      "object-store.endpoint", Kind.TEXT, "", "URL of an S3 server that is not Amazon's"),
  OBJECT_STORE_REGION(
      "object-store.region", Kind.TEXT, "", "of the bucket; if empty, as AWS's SDK finds it"),
  OBJECT_STORE_ACCESS_KEY(
      "object-store.access-key-id",
      Kind.TEXT,
      "",
      "if empty, credentials are those that AWS's SDK finds"),
  OBJECT_STORE_ACCESS_KEY_FILE(
      "object-store.access-key-id-file",
      Kind.TEXT,
      "",
      "file with the access key ID instead, so that it can be rotated without a restart"),
  OBJECT_STORE_SECRET_KEY_FILE(
      "object-store.secret-key-file", Kind.TEXT, "", "file with the secret of that access key"),
  OBJECT_STORE_CACHE_SIZE(
      "object-store.cache-size", Kind.SIZE, "10GiB", "local disk for what is read from it"),
  OBJECT_STORE_SNAPSHOT_INTERVAL(
      "object-store.snapshot-interval",
      Kind.DURATION,
      "1h",
      "from one snapshot of what is not sealed to the next"),
  OBJECT_STORE_RESTORE_WINDOW(
      "object-store.restore-window", Kind.DURATION, "24h", "how far back a restore can go"),
  OBJECT_STORE_GRACE_PERIOD(
      "object-store.grace-period",
      Kind.DURATION,
      "1h",
      "how long an object stays after nothing needs it any more"),
  OBJECT_STORE_READ_ONLY(
      "object-store.read-only",
      Kind.SWITCH,
      "false",
      "whether the server only reads from it, as a restored copy beside the original must"),

  RETENTION_DELAY(
      "retention-delay",
      Kind.DURATION,
      "1h",
      "how long retention waits after downtime or a clock jump before it trusts the clock"),
  TRACES_RETENTION("traces.retention", Kind.DURATION, "7d", "how long traces are kept"),
  TRACES_MAX_SIZE(
      "traces.max-size", Kind.SIZE, "100GiB", "disk of traces; the oldest go when it is passed"),
  TRACES_LOCAL_RETENTION(
      "traces.local-retention",
      Kind.DURATION,
      "3d",
      "with an object store, how long traces stay on the local disk too"),
  TRACES_TENANT_RETENTION(
      "traces.tenant-retention",
      Kind.TENANT_DURATIONS,
      "",
      "how long traces of single tenants are kept, instead of traces.retention"),
  TRACES_TENANT_MAX_SIZE(
      "traces.tenant-max-size",
      Kind.TENANT_SIZES,
      "",
      "disk of traces by tenant, * for each other; its oldest go when it is passed"),
  LOGS_RETENTION("logs.retention", Kind.DURATION, "7d", "how long log records are kept"),
  LOGS_MAX_SIZE(
      "logs.max-size", Kind.SIZE, "100GiB", "disk of log records; the oldest go when it is passed"),
  LOGS_LOCAL_RETENTION(
      "logs.local-retention",
      Kind.DURATION,
      "3d",
      "with an object store, how long log records stay on the local disk too"),
  LOGS_TENANT_RETENTION(
      "logs.tenant-retention",
      Kind.TENANT_DURATIONS,
      "",
      "how long log records of single tenants are kept, instead of logs.retention"),
  LOGS_TENANT_MAX_SIZE(
      "logs.tenant-max-size",
      Kind.TENANT_SIZES,
      "",
      "disk of log records by tenant, * for each other; its oldest go when it is passed"),
  METRICS_RETENTION("metrics.retention", Kind.DURATION, "30d", "how long data points are kept"),
  METRICS_MAX_SIZE(
      "metrics.max-size",
      Kind.SIZE,
      "100GiB",
      "disk of data points; the oldest go when it is passed"),
  METRICS_LOCAL_RETENTION(
      "metrics.local-retention",
      Kind.DURATION,
      "3d",
      "with an object store, how long data points stay on the local disk too"),
  METRICS_TENANT_RETENTION(
      "metrics.tenant-retention",
      Kind.TENANT_DURATIONS,
      "",
      "how long data points of single tenants are kept, instead of metrics.retention"),
  METRICS_TENANT_MAX_SIZE(
      "metrics.tenant-max-size",
      Kind.TENANT_SIZES,
      "",
      "disk of data points by tenant, * for each other; its oldest go when it is passed"),
  METRICS_MAX_SERIES(
      "metrics.max-series",
      Kind.COUNT,
      "1000000",
      "series of one tenant within two hours; what is sent for more goes to overflow series"),
  METRICS_MAX_SERIES_PER_METRIC(
      "metrics.max-series-per-metric", Kind.COUNT, "100000", "the same for each metric"),
  METRICS_MAX_TOTAL_SERIES(
      "metrics.max-total-series",
      Kind.COUNT,
      "auto",
      "series of all tenants together within two hours; auto: one per 2 KiB of heap"),
  METRICS_SPAN_METRICS(
      "metrics.span-metrics",
      Kind.SWITCH,
      "true",
      "whether rate, errors and durations of spans, and calls between services, become metrics"),

  MAX_TENANTS("max-tenants", Kind.COUNT, "100", "tenants that data is taken from"),
  QUERY_TIMEOUT("query.timeout", Kind.DURATION, "30s", "after which a query answers what it has"),
  QUERY_MAX_DECODED_SIZE(
      "query.max-decoded-size",
      Kind.SIZE,
      "64GiB",
      "of columns that one query may decompress, before it answers what it has"),
  QUERY_MAX_ROWS(
      "query.max-rows",
      Kind.COUNT,
      "1000000000",
      "spans, log records or data points that one query may look through, before it does"),
  QUERY_MAX_MEMORY(
      "query.max-memory",
      Kind.SIZE,
      "auto",
      "of all running queries; one more fails early; auto: a quarter of the heap"),
  QUERY_COLUMN_CACHE_SIZE(
      "query.column-cache-size",
      Kind.SIZE,
      "auto",
      "for decompressed columns of spans and log records; auto: an eighth of the heap; 0: none"),
  QUERY_RESULT_CACHE_SIZE(
      "query.result-cache-size",
      Kind.SIZE,
      "auto",
      "of the result cache; 0 disables it; auto: a sixteenth of the heap"),
  QUERY_MAX_WAIT(
      "query.max-wait",
      Kind.DURATION,
      "10s",
      "how long a query waits for its turn before it fails"),
  QUERY_SLOW_TIME(
      "query.slow-time",
      Kind.DURATION,
      "1s",
      "from which on a query is listed and logged as a slow one"),
  STRONG_READ_TIMEOUT(
      "query.strong-read-timeout",
      Kind.DURATION,
      "5s",
      "how long a strong read waits for the stores"),
  RULES_FILES(
      "rules.files",
      Kind.LIST,
      "",
      "rule files of the tenant default, separated by commas; * stands for any letters"),
  RULES_TENANT_FILES(
      "rules.tenant-files", Kind.PAIRS, "", "rule files of other tenants, a path or pattern each"),
  RULES_INTERVAL(
      "rules.interval",
      Kind.DURATION,
      "1m",
      "from one evaluation of rules to the next, in groups that name none"),
  ALERTS_ALERTMANAGERS(
      "alerts.alertmanagers",
      Kind.LIST,
      "",
      "addresses of Alertmanagers, such as http://localhost:9093; each gets all alerts"),
  ALERTS_WEBHOOKS(
      "alerts.webhooks",
      Kind.LIST,
      "",
      "addresses that are told of alerts as by an Alertmanager's webhook"),
  ALERTS_ALLOWED_DESTINATIONS(
      "alerts.allowed-destinations",
      Kind.LIST,
      "",
      "host names and networks that tenants' receivers may connect to; empty allows all"),
  ALERTS_DENIED_DESTINATIONS(
      "alerts.denied-destinations",
      Kind.LIST,
      "link-local",
      "host names and networks that tenants' receivers must not connect to"),
  ALERTS_EXTERNAL_LABELS(
      "alerts.external-labels",
      Kind.PAIRS,
      "",
      "labels that tell this server's alerts from others'"),
  DETECTION_ENABLED(
      "detection.enabled",
      Kind.SWITCH,
      "true",
      "whether the server learns what is usual for each operation, and opens incidents"),
  DASHBOARDS_FILES(
      "dashboards.files",
      Kind.LIST,
      "",
      "dashboards of the tenant default as JSON files, separated by commas; * stands for any"
          + " letters"),
  SECRETS_KEY_FILE(
      "secrets.key-file",
      Kind.TEXT,
      "secrets.key",
      "key that secrets are encrypted with, made when it is needed; a relative path is in data-dir"),
  EXTERNAL_URL(
      "external-url",
      Kind.TEXT,
      "http://localhost:4319",
      "where people reach the query port, for links and logins; by default https if it speaks TLS"),

  AUTH_ENABLED(
      "auth.enabled", Kind.SWITCH, "false", "whether every request needs a token or a session"),
  AUTH_ADMIN_TOKEN_FILE(
      "auth.admin-token-file",
      Kind.TEXT,
      "admin.token",
      "token with all rights, made if it is not there; a relative path is in data-dir"),
  AUTH_TRUSTED_PROXIES(
      "auth.trusted-proxies",
      Kind.LIST,
      "",
      "IP addresses or CIDR ranges of proxies whose X-Forwarded-For names the client in the audit log"),
  AUTH_SESSION_DURATION(
      "auth.session-duration", Kind.DURATION, "12h", "after which people log in again"),
  AUTH_AUDIT(
      "auth.audit",
      Kind.SWITCH,
      "true",
      "whether, with authentication, changes and refusals are logged in the tenant _audit"),
  AUTH_AUDIT_QUERIES(
      "auth.audit-queries", Kind.SWITCH, "true", "whether queries are logged there too"),
  OIDC_ISSUER(
      "auth.oidc.issuer", Kind.TEXT, "", "URL of the OpenID provider that people log in with"),
  OIDC_CLIENT_ID(
      "auth.oidc.client-id", Kind.TEXT, "heliograph", "by which the provider knows this server"),
  OIDC_CLIENT_SECRET_FILE(
      "auth.oidc.client-secret-file",
      Kind.TEXT,
      "",
      "file with the secret of the client; none for a public client"),
  OIDC_SCOPES(
      "auth.oidc.scopes", Kind.LIST, "openid,profile,email", "that the provider is asked for"),
  OIDC_NAME_CLAIM("auth.oidc.name-claim", Kind.TEXT, "email", "claim that names a person"),
  OIDC_GROUPS_CLAIM(
      "auth.oidc.groups-claim", Kind.TEXT, "groups", "claim with the groups of a person"),
  OIDC_ROLES(
      "auth.oidc.roles",
      Kind.LIST,
      "",
      "GROUP=ROLE for all tenants, or GROUP=ROLE:TENANT; roles are viewer, editor and administrator"),

  TLS_CERTIFICATE_FILE(
      "tls.certificate-file",
      Kind.TEXT,
      "",
      "certificate of the server and its chain, as PEM; with it all ports speak TLS"),
  TLS_KEY_FILE(
      "tls.key-file", Kind.TEXT, "", "its private key, as PEM; if empty, it is in the same file"),
  TLS_PLAIN_PORTS(
      "tls.plain-ports", Kind.LIST, "", "which of otlp-grpc, otlp-http and query stay without TLS"),
  TLS_CLIENT_CA_FILE(
      "tls.client-ca-file",
      Kind.TEXT,
      "",
      "authorities of clients, as PEM; with them a client must show a certificate"),
  TLS_CLIENT_CERTIFICATE_PORTS(
      "tls.client-certificate-ports",
      Kind.LIST,
      "otlp-grpc,otlp-http,query",
      "the ports at which it must"),
  TLS_CA_FILE(
      "tls.ca-file",
      Kind.TEXT,
      "",
      "authorities that outgoing connections trust beside those of the system, as PEM"),

  LIMITS_BYTES(
      "limits.bytes-per-second",
      Kind.TENANT_SIZES,
      "",
      "OTLP that a tenant may send in a second; * stands for each other tenant"),
  LIMITS_ITEMS(
      "limits.items-per-second",
      Kind.TENANT_COUNTS,
      "",
      "the same in spans, log records and data points"),
  LIMITS_BURST(
      "limits.burst",
      Kind.DURATION,
      "10s",
      "for how long a tenant can save up what it does not use of its rates"),
  LIMITS_SERIES(
      "limits.series",
      Kind.TENANT_COUNTS,
      "",
      "series by tenant, * for each other, instead of metrics.max-series"),
  LIMITS_QUERIES(
      "limits.queries-per-second",
      Kind.TENANT_COUNTS,
      "",
      "queries that a tenant may ask in a second; * stands for each other tenant"),

  REDACTION_DEFAULTS(
      "redaction.defaults",
      Kind.SWITCH,
      "false",
      "whether credentials and card numbers are masked on the way in"),
  REDACTION_RULES_FILE(
      "redaction.rules-file",
      Kind.TEXT,
      "",
      "rules that drop, mask or hash attributes and words on the way in"),
  REDACTION_KEY_FILE(
      "redaction.key-file",
      Kind.TEXT,
      "redaction.key",
      "key of the hashes, made when it is needed; a relative path is in data-dir"),

  SELF_TELEMETRY(
      "self-telemetry",
      Kind.SWITCH,
      "true",
      "whether the server sends its own telemetry to itself, tenant _self"),
  DRAIN_TIMEOUT(
      "drain-timeout", Kind.DURATION, "10s", "how long requests under way may take at a stop");

  /** The type of a value. */
  public enum Kind {
    TEXT("text"),
    ADDRESS("HOST:PORT"),
    SIZE("a size such as 64MiB"),
    DURATION("a duration such as 10s, 5m, 7d"),
    COUNT("a whole number from 1"),
    LIST("texts separated by commas"),
    TENANT_DURATIONS("tenants with a duration each, such as alpha=30d,beta=12h"),
    TENANT_SIZES("tenants with a size each, such as alpha=50GiB,beta=1GiB"),
    TENANT_COUNTS("tenants with a whole number each, such as alpha=50000,beta=100"),
    PAIRS("names with a text each, such as region=eu,stage=test"),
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
    return "HELIOGRAPH_" + key.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
  }
}
