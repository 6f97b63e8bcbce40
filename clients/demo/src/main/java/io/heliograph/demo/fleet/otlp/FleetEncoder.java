package io.heliograph.demo.fleet.otlp;

import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.FleetSpan;
import io.heliograph.demo.simulation.RandomValues;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Encodes each interval of one simulation. The output is repeatable. Confined to one thread. */
public final class FleetEncoder {
  private final RequestWriter out = new RequestWriter();
  private final SpanEncoder spans;
  private final LogEncoder logs;
  private final KubeletMetrics kubelet;
  private final ClusterMetrics cluster;

  public FleetEncoder(FleetSimulation simulation, ExceptionSignal exceptions) {
    RandomValues random = new RandomValues(simulation.fleet().shape().seed());
    this.spans = new SpanEncoder(out, random, exceptions);
    this.logs = new LogEncoder(out, exceptions);
    this.kubelet = new KubeletMetrics(out, random, simulation);
    this.cluster = new ClusterMetrics(out, simulation);
  }

  /** Whether a span has a log record: each failed request has, and a tenth of the others. */
  public static boolean isLogged(FleetSpan span) {
    return span.isIncoming() && (span.isFailed() || (span.id() >>> 1) % 10 == 0);
  }

  /** Returns an {@code ExportTraceServiceRequest}. */
  public byte[] traces(List<FleetSpan> ended) {
    return byPod(ended.stream(), spans::write);
  }

  /** Returns an {@code ExportLogsServiceRequest} with the log records of these spans. */
  public byte[] logs(List<FleetSpan> ended) {
    return byPod(ended.stream().filter(FleetEncoder::isLogged), logs::write);
  }

  /** Returns an {@code ExportMetricsServiceRequest} for the interval that was simulated last. */
  public byte[] metrics() {
    kubelet.write();
    return out.finish();
  }

  /** Returns more such requests with the statuses of pods and nodes, if they are due. */
  List<byte[]> clusterMetrics() {
    return cluster.requests();
  }

  private byte[] byPod(Stream<FleetSpan> items, Consumer<FleetSpan> writer) {
    items
        .collect(Collectors.groupingBy(FleetSpan::pod, LinkedHashMap::new, Collectors.toList()))
        .forEach(
            (pod, own) -> out.resource(() -> out.describeService(pod), () -> own.forEach(writer)));
    return out.finish();
  }
}
