package io.heliograph.bench.series;

import io.heliograph.bench.data.Attributes;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Generates pods' export requests. Each pod has 30 resource attributes, and request counters by
 * route, method and status. Immutable.
 *
 * @param seriesOfPod the number of series per request
 * @param sharesRoutes whether all pods use the same attribute sets; otherwise each series has its
 *     own
 */
record PodExports(int seriesOfPod, boolean sharesRoutes) {

  private static final int SERIES_PER_METRIC = 20;
  private static final List<String> METHODS = List.of("GET", "POST", "PUT", "DELETE");
  private static final InstrumentationScope SCOPE =
      InstrumentationScope.newBuilder()
          .setName("io.opentelemetry.http-server")
          .setVersion("2.31.1")
          .build();

  /** Returns a request with one data point for each of a pod's series. */
  byte[] request(int pod, long timeUnixNanos, int round) {
    ScopeMetrics.Builder scope = ScopeMetrics.newBuilder().setScope(SCOPE);
    for (int first = 0; first < seriesOfPod; first += SERIES_PER_METRIC) {
      scope.addMetrics(metric(pod, first, timeUnixNanos, round));
    }
    return MetricsData.newBuilder()
        .addResourceMetrics(
            ResourceMetrics.newBuilder().setResource(resource(pod)).addScopeMetrics(scope))
        .build()
        .toByteArray();
  }

  private Metric metric(int pod, int first, long timeUnixNanos, int round) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    int end = Math.min(first + SERIES_PER_METRIC, seriesOfPod);
    for (int series = first; series < end; series++) {
      int route = sharesRoutes ? series : pod * seriesOfPod + series;
      sum.addDataPoints(
          NumberDataPoint.newBuilder()
              .setTimeUnixNano(timeUnixNanos)
              .addAttributes(
                  Attributes.of("http.request.method", METHODS.get(series % METHODS.size())))
              .addAttributes(Attributes.of("http.route", "/orders/" + route))
              .addAttributes(Attributes.of("server.port", 8443))
              .addAttributes(Attributes.of("status", 200 + series % 3))
              .setAsInt(count(route, round)));
    }
    return Metric.newBuilder()
        .setName("http.server.requests." + first / SERIES_PER_METRIC)
        .setUnit("{request}")
        .setSum(sum)
        .build();
  }

  /** Returns the cumulative request count, which grows by a few dozen per round. */
  private static long count(int route, int round) {
    int requestsPerRound = 8 + route % 64;
    return (long) round * requestsPerRound
        + new SplittableRandom((long) round << 32 | route).nextInt(requestsPerRound);
  }

  /**
   * Returns the attributes that the SDK, the collector and Kubernetes add to a pod. A third of them
   * are specific to the pod.
   */
  private static Resource resource(int pod) {
    SplittableRandom random = new SplittableRandom(pod);
    String service = "service-" + pod % 50;
    Resource.Builder resource =
        Resource.newBuilder()
            .addAttributes(Attributes.of("container.id", hex(random, 64)))
            .addAttributes(Attributes.of("container.image.name", "registry.example/" + service))
            .addAttributes(Attributes.of("host.ip", "10.1." + pod / 250 % 250 + "." + pod % 250))
            .addAttributes(Attributes.of("host.name", "node-" + pod % 40))
            .addAttributes(Attributes.of("k8s.deployment.name", service))
            .addAttributes(Attributes.of("k8s.node.name", "node-" + pod % 40))
            .addAttributes(Attributes.of("k8s.pod.name", service + "-" + hex(random, 9)))
            .addAttributes(
                Attributes.of("k8s.pod.start_time", "2026-03-01T00:00:" + pod % 60 + "Z"))
            .addAttributes(Attributes.of("k8s.pod.uid", hex(random, 32)))
            .addAttributes(
                Attributes.of("k8s.replicaset.uid", hex(new SplittableRandom(pod % 50), 32)))
            .addAttributes(Attributes.of("process.pid", 1 + random.nextInt(30_000)))
            .addAttributes(Attributes.of("service.instance.id", hex(random, 32)))
            .addAttributes(Attributes.of("service.name", service));
    IntStream.range(resource.getAttributesCount(), 30)
        .forEach(i -> resource.addAttributes(Attributes.of("x.cluster.label." + i, "value-" + i)));
    return resource.build();
  }

  private static String hex(SplittableRandom random, int digits) {
    byte[] bytes = new byte[(digits + 1) / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes).substring(0, digits);
  }
}
