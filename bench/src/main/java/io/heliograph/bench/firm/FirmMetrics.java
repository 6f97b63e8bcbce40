package io.heliograph.bench.firm;

import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.Pod;
import io.heliograph.demo.fleet.Service;
import io.heliograph.demo.fleet.otlp.RequestWriter;
import io.heliograph.wire.OtlpTag;
import java.time.Duration;
import java.util.List;

/** Encodes the applications' own metrics, which a simulated fleet lacks. Confined to one thread. */
final class FirmMetrics {
  private static final int CUMULATIVE = 2;
  private static final int SERIES_PER_GAUGE = 10;
  private static final List<String> STATUSES = List.of("200", "204", "400", "404", "503");

  private final RequestWriter out = new RequestWriter();
  private final FleetSimulation simulation;
  private final FirmSize size;

  FirmMetrics(FleetSimulation simulation, FirmSize size) {
    this.simulation = simulation;
    this.size = size;
  }

  /** Half of a pod's series belong to one metric. The others have the firm's other names. */
  byte[] series(Turn turn) {
    List<Pod> pods = simulation.pods();
    int half = Math.ceilDiv(size.count(Dimension.SERIES), 2 * pods.size());
    int names = size.count(Dimension.METRIC_NAMES);
    int gauges = Math.max(Math.ceilDiv(half, SERIES_PER_GAUGE), Math.ceilDiv(names, pods.size()));
    turn.of(pods.size())
        .forEach(index ->
            out.resource(
                () -> out.describeService(pods.get(index)),
                () -> {
                  writeRequests(pods.get(index), half);
                  int count = Math.ceilDiv(half, gauges);
                  for (int i = 0; i < gauges; i++) {
                    writeGauge("app.gauge." + (index * gauges + i) % names, i * count, count);
                  }
                }));
    return out.finish();
  }

  private void writeRequests(Pod pod, int count) {
    long ageSeconds =
        Duration.ofNanos(simulation.nowUnixNanos() - pod.startUnixNanos()).toSeconds();
    out.beginMetric("app.requests", "{request}").begin(OtlpTag.Metric.SUM);
    for (int i = 0; i < count; i++) {
      out.beginPoint(simulation.nowUnixNanos(), (double) (ageSeconds * (1 + i % 7)));
      label("route", "/orders/" + i / STATUSES.size());
      label("status", STATUSES.get(i % STATUSES.size()));
      out.wire.end();
    }
    out.wire
        .varint(OtlpTag.MetricData.AGGREGATION_TEMPORALITY, CUMULATIVE)
        .varint(OtlpTag.MetricData.IS_MONOTONIC, 1)
        .end()
        .end();
  }

  private void writeGauge(String name, int first, int count) {
    out.beginMetric(name, "").begin(OtlpTag.Metric.GAUGE);
    for (int i = first; i < first + count; i++) {
      out.beginPoint(simulation.nowUnixNanos(), (double) (simulation.nowUnixNanos() % (97 + i)));
      label("pool", "pool-" + i);
      out.wire.end();
    }
    out.wire.end().end();
  }

  /** A gauge whose series are all 0 or all 1, for a rule that fires once for each. */
  byte[] flags(String name, int count, boolean isSet) {
    List<Service> services = simulation.fleet().services();
    out.resource(
        out::describeCluster,
        () -> {
          out.beginMetric(name, "").begin(OtlpTag.Metric.GAUGE);
          for (int i = 0; i < count; i++) {
            out.beginPoint(simulation.nowUnixNanos(), isSet ? 1 : 0);
            label("item", Integer.toString(i));
            label("service", services.get(i % services.size()).name());
            out.wire.end();
          }
          out.wire.end().end();
        });
    return out.finish();
  }

  private void label(String key, String value) {
    out.attribute(OtlpTag.NumberPoint.ATTRIBUTES, key, value);
  }
}
