package io.heliograph.server;

import com.google.protobuf.ByteString;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The telemetry of faults that are all ongoing at {@link #RECORDED}, from which times count. The
 * released data {@code 6fe9f85-incidents} was recorded from the 27 hours before it. In minutes:
 *
 * <ul>
 *   <li>A state: the job report is ten times slower from -90.
 *   <li>A state that merges: the job of ledger misses its run at -70, and its requests fail from
 *       -68.
 *   <li>A workload: a pod of mailer is in a crash loop from -55.
 *   <li>A workload that merges: a pod of gateway is in a crash loop from -45, and its requests are
 *       60 % slower five minutes later.
 *   <li>The detector: quotes fails from -30.
 *   <li>Two incidents of the detector that merge: cart and search fail from -20, and stock, billing
 *       and admin 50 s later.
 *   <li>Alerts: the queues of cart and of the healthy archive are long from -15.
 * </ul>
 *
 * @param endSecond the time at which all these faults end
 * @param slowWebSecond the time from which the healthy service web is 60 % slower. That is too
 *     little for a state, so only the detector finds it
 */
record OpenFaults(int endSecond, int slowWebSecond) {

  static final Instant RECORDED = Instant.parse("2016-03-09T12:00:00Z");
  static final int NEVER = Integer.MAX_VALUE;
  static final int STEP_SECONDS = 10;

  private static final int MINUTE = 60;
  private static final int REQUEST_INTERVAL_SECONDS = 2;

  /** The second from which the requests of each service fail. */
  private static final Map<String, Integer> FAILING =
      Map.of(
          "web",
          NEVER,
          "ledger",
          -68 * MINUTE,
          "gateway",
          NEVER,
          "quotes",
          -30 * MINUTE,
          "cart",
          -20 * MINUTE,
          "search",
          -20 * MINUTE,
          "stock",
          -20 * MINUTE + 50,
          "billing",
          -20 * MINUTE + 50,
          "admin",
          -20 * MINUTE + 50);

  /** The spans that end in the step that begins at a second. */
  ExportTraceServiceRequest spans(int second) {
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    FAILING.forEach((service, since) -> {
      ScopeSpans.Builder scope = scope(request, service);
      for (int end = second; end < second + STEP_SECONDS; end += REQUEST_INTERVAL_SECONDS) {
        Span.Builder span = span(service, "POST /orders", end, requestMillis(service, second));
        if (isFaulty(since, second)) {
          span.getStatusBuilder().setCode(StatusCode.STATUS_CODE_ERROR);
        }
        scope.addSpans(span.setKind(Span.SpanKind.SPAN_KIND_SERVER));
      }
    });
    if (second % (10 * MINUTE) == 0) {
      int millis = isFaulty(-90 * MINUTE, second) ? 20_000 : 2_000;
      scope(request, "report").addSpans(span("report", "export", second, millis));
      if (second != -70 * MINUTE) {
        scope(request, "ledger").addSpans(span("ledger", "settle", second + 1, 500));
      }
    }
    return request.build();
  }

  /** A scrape of kube-state-metrics and of the queues. */
  ExportMetricsServiceRequest metrics(int second) {
    ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
    Scrape cluster = Scrape.of(request, "kube-state-metrics", second);
    addDeployment(cluster, "mailer", -55 * MINUTE);
    addDeployment(cluster, "gateway", -45 * MINUTE);
    for (String service : List.of("cart", "archive")) {
      Scrape.of(request, service, second)
          .add("queue_length", isFaulty(-15 * MINUTE, second) ? 500 : 5, List.of());
    }
    return request.build();
  }

  /** Two pods, of which the second crashes once a minute. */
  private void addDeployment(Scrape scrape, String name, int since) {
    boolean isFaulty = isFaulty(since, scrape.second());
    KeyValue namespace = attribute("namespace", "shop");
    List<KeyValue> deployment = List.of(namespace, attribute("deployment", name));
    scrape.add("kube_deployment_spec_replicas", 2, deployment);
    scrape.add("kube_deployment_status_replicas_available", isFaulty ? 1 : 2, deployment);
    int crashes = Math.max(0, Math.floorDiv(Math.min(scrape.second(), endSecond) - since, 60) + 1);
    for (String suffix : List.of("bcdfg", "hjklm")) {
      boolean crashing = suffix.equals("hjklm");
      KeyValue pod = attribute("pod", name + "-5c6b7d8f9c-" + suffix);
      List<KeyValue> container = List.of(namespace, pod, attribute("container", "app"));
      scrape.add("kube_pod_info", 1, List.of(namespace, pod, attribute("node", "node-1")));
      scrape.add(
          "kube_pod_status_phase", 1, List.of(namespace, pod, attribute("phase", "Running")));
      scrape.add("kube_pod_container_status_ready", crashing && isFaulty ? 0 : 1, container);
      scrape.add("kube_pod_container_status_restarts_total", crashing ? crashes : 0, container);
      scrape.add(
          "kube_pod_container_status_waiting_reason",
          crashing && isFaulty ? 1 : 0,
          List.of(namespace, pod, container.getLast(), attribute("reason", "CrashLoopBackOff")));
    }
  }

  private int requestMillis(String service, int second) {
    boolean isSlow =
        switch (service) {
          case "web" -> second >= slowWebSecond;
          case "gateway" -> isFaulty(-40 * MINUTE - 10, second);
          default -> false;
        };
    return isSlow ? 32 : 20;
  }

  private boolean isFaulty(int since, int second) {
    return second >= since && second < endSecond;
  }

  private static ScopeSpans.Builder scope(ExportTraceServiceRequest.Builder request, String name) {
    ResourceSpans.Builder resource = request.addResourceSpansBuilder();
    resource.getResourceBuilder().addAttributes(attribute("service.name", name));
    return resource.addScopeSpansBuilder();
  }

  private static KeyValue attribute(String key, String value) {
    return OtlpValues.attribute(key, OtlpValues.text(value));
  }

  private static Span.Builder span(String service, String name, int endSecond, int millis) {
    Instant end = RECORDED.plusSeconds(endSecond);
    ByteBuffer id = ByteBuffer.allocate(16).putLong(service.hashCode()).putLong(endSecond);
    return Span.newBuilder()
        .setTraceId(ByteString.copyFrom(id.array()))
        .setSpanId(ByteString.copyFrom(id.array(), 0, 8))
        .setName(name)
        .setKind(Span.SpanKind.SPAN_KIND_INTERNAL)
        .setStartTimeUnixNano(UnixNanos.of(end.minusMillis(millis)))
        .setEndTimeUnixNano(UnixNanos.of(end));
  }

  private record Scrape(ScopeMetrics.Builder scope, int second) {

    static Scrape of(ExportMetricsServiceRequest.Builder request, String service, int second) {
      var resource = request.addResourceMetricsBuilder();
      resource.getResourceBuilder().addAttributes(attribute("service.name", service));
      return new Scrape(resource.addScopeMetricsBuilder(), second);
    }

    void add(String metric, double value, List<KeyValue> labels) {
      scope
          .addMetricsBuilder()
          .setName(metric)
          .getGaugeBuilder()
          .addDataPointsBuilder()
          .setTimeUnixNano(UnixNanos.of(RECORDED.plusSeconds(second)))
          .setAsDouble(value)
          .addAllAttributes(labels);
    }
  }
}
