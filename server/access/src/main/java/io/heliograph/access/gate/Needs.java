package io.heliograph.access.gate;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.linecorp.armeria.common.HttpMethod;
import io.heliograph.access.Right;
import io.heliograph.access.gate.Need.Scope;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The requirements of each method and each route. An unlisted one is only for administrators of all
 * tenants.
 */
public final class Needs {

  private static final String API = "heliograph.v1.";

  private static final Map<String, Need> METHODS =
      new Table()
          .add(
              Need.READ,
              "TraceService",
              "GetTrace GetTraceSkeleton GetSpans SearchTraces QueryTraceMetrics")
          .add(
              Need.READ,
              "TraceService",
              "GetCriticalPath CompareTraces RankSpans ListServices ListOperations")
          .add(Need.READ, "TraceService", "GetOperationMetrics GetServiceGraph ListAttributeKeys")
          .add(Need.READ, "TraceService", "ListAttributeValues")
          .add(
              Need.READ, "LogService", "SearchLogs QueryLogs ListLogStreams GetLogContext TailLogs")
          .add(
              Need.READ,
              "LogService",
              "TailLogLines GetLogHistogram GetLogFacets GetLogPatterns ListLogFields")
          .add(
              Need.READ,
              "MetricService",
              "ListMetrics ListLabels GetSeries ListExemplars Query ListSeries")
          .add(
              Need.READ,
              "MetricService",
              "ListLabelNames ListLabelValues QueryExemplars GetCardinality ReadSamples")
          .add(
              Need.READ,
              "CorrelationService",
              "Correlate CorrelateLogRecord CorrelateSeries GetChanges")
          .add(Need.READ, "CorrelationService", "Explain FindText")
          .add(
              Need.READ,
              "DetectionService",
              "ListIncidents GetIncident GetExpectation GetDetectionHealth")
          .add(Need.READ, "DetectionService", "GetSeriesExpectation")
          .add(Need.WRITE, "DetectionService", "LabelIncident ChangeModel")
          .add(
              Need.READ,
              "DocumentService",
              "GetDocument ListDocuments ListDocumentVersions WatchDocuments")
          .add(Need.WRITE, "DocumentService", "PutDocument DeleteDocument")
          .add(Need.READ, "NoteService", "ListNotes")
          .add(Need.WRITE, "NoteService", "CreateNote UpdateNote DeleteNote")
          .add(Need.READ, "SecretService", "ListSecrets")
          .add(Need.ADMINISTER, "SecretService", "PutSecret DeleteSecret")
          .add(Need.READ, "AlertService", "PreviewRule")
          .add(Need.ADMINISTER, "AlertService", "TestReceiver")
          .add(
              Need.READ,
              "AdminService",
              "GetStatus GetWatermark WatchIngest GetQueryPlan ListSlowQueries")
          .add(Need.READ, "AdminService", "GetUsage")
          .add(
              Need.ADMINISTER,
              "AdminService",
              "Flush DeleteSpans DeleteLogRecords DeleteDataPoints")
          .add(Need.ADMINISTER_ALL, "AdminService", "ListTenantUsage")
          .add(Need.OPTIONAL, "AccessService", "GetIdentity")
          .add(
              new Need(Scope.SOME_TENANT, Right.ADMINISTER),
              "AccessService",
              "CreateToken ListTokens RevokeToken")
          .build();

  /** By name prefix. The query services call the native API, which authorizes them again. */
  private static final Map<String, Need> OTHER_SERVICES =
      Map.of(
          "opentelemetry.proto.collector.", Need.INGEST,
          "jaeger.", Need.READ,
          "tempopb.", Need.READ,
          "grpc.health.", Need.NOTHING,
          "grpc.reflection.", Need.KNOWN);

  /** By route pattern, for all HTTP methods. */
  private static final Map<String, Need> ROUTES =
      ImmutableMap.<String, Need>builder()
          .put("/*", Need.NOTHING)
          .put("/assets/*", Need.NOTHING)
          .put("/graph", Need.NOTHING)
          .put("/livez", Need.NOTHING)
          .put("/readyz", Need.NOTHING)
          .put("/readyz/queries", Need.NOTHING)
          .put("/prometheus/-/healthy", Need.NOTHING)
          .put("/prometheus/-/ready", Need.NOTHING)
          .put("/auth/login", Need.NOTHING)
          .put("/auth/callback", Need.NOTHING)
          .put("/auth/logout", Need.OPTIONAL)
          .put("/auth/token", new Need(Scope.SOME_TENANT, Right.READ))
          .put("/api/heliograph/v1/identity", Need.OPTIONAL)
          .put("/v1/traces", Need.INGEST)
          .put("/v1/logs", Need.INGEST)
          .put("/v1/metrics", Need.INGEST)
          .put("/metrics", new Need(Scope.SELF, Right.READ))
          .put("/prometheus/-/reload", Need.ADMINISTER_ALL)
          .buildOrThrow();

  /** The POST routes that ingest data in other protocols. */
  private static final Set<String> PUSHES =
      Set.of(
          "/prometheus/api/v1/write",
          "/prometheus/api/v1/otlp/v1/metrics",
          "/loki/loki/api/v1/push",
          "/loki/otlp/v1/logs",
          "/zipkin/api/v1/spans",
          "/zipkin/api/v2/spans");

  /** Authorized before its parameters are parsed, like the call that it makes. */
  private static final String LOKI_DELETE = "/loki/loki/api/v1/delete";

  /**
   * By pattern prefix. Each native API route makes one gRPC call, which has its own requirement.
   */
  private static final Map<String, Need> OTHER_ROUTES =
      Map.of(
          "/api/heliograph/v1/", Need.KNOWN,
          "/prometheus/", Need.READ,
          "/loki/", Need.READ,
          "/tempo/", Need.READ,
          "/jaeger/", Need.READ,
          "/zipkin/", Need.READ,
          "/cluster/", Need.ADMINISTER_ALL);

  /** Caches the requirements of called methods. Bounded by the number of registered methods. */
  private static final Map<String, Need> CALLED = new ConcurrentHashMap<>();

  private Needs() {}

  /** Whether a route has an explicit requirement. gRPC routes are {@code /SERVICE/METHOD}. */
  public static boolean isListed(HttpMethod method, String pattern) {
    return findRoute(method, pattern).isPresent();
  }

  /**
   * @param name of a registered method, such as {@code heliograph.v1.TraceService/GetTrace}
   */
  static Need ofMethod(String name) {
    return CALLED.computeIfAbsent(name, first -> findMethod(first).orElse(Need.ADMINISTER_ALL));
  }

  /** Whether the route is one of the HTTP health checks. */
  static boolean isProbe(String pattern) {
    return ofRoute(HttpMethod.GET, pattern).equals(Need.NOTHING)
        && Stream.of("/livez", "/readyz", "/prometheus/-/").anyMatch(pattern::startsWith);
  }

  /** Uses the matched route instead of the path, so that no other spelling bypasses the check. */
  static Need ofRoute(HttpMethod method, String pattern) {
    return findRoute(method, pattern).orElse(Need.ADMINISTER_ALL);
  }

  private static Optional<Need> findMethod(String name) {
    return Optional.ofNullable(METHODS.get(name)).or(() -> byPrefix(OTHER_SERVICES, name));
  }

  private static Optional<Need> findRoute(HttpMethod method, String pattern) {
    if (method == HttpMethod.POST && PUSHES.contains(pattern)) {
      return Optional.of(Need.INGEST);
    }
    if ((method == HttpMethod.POST || method == HttpMethod.PUT) && pattern.equals(LOKI_DELETE)) {
      return Optional.of(Need.ADMINISTER);
    }
    return Optional.ofNullable(ROUTES.get(pattern))
        .or(() -> byPrefix(OTHER_ROUTES, pattern))
        .or(() -> findMethod(pattern.substring(1)));
  }

  private static Optional<Need> byPrefix(Map<String, Need> needs, String name) {
    for (Map.Entry<String, Need> entry : needs.entrySet()) {
      if (name.startsWith(entry.getKey())) {
        return Optional.of(entry.getValue());
      }
    }
    return Optional.empty();
  }

  private static final class Table {

    private final ImmutableMap.Builder<String, Need> needs = ImmutableMap.builder();

    Table add(Need need, String service, String methods) {
      Splitter.on(' ')
          .split(methods)
          .forEach(method -> needs.put(API + service + "/" + method, need));
      return this;
    }

    Map<String, Need> build() {
      return needs.buildOrThrow();
    }
  }
}
