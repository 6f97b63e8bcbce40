package io.heliograph.bench.race;

import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** The results of one signal, with the speedup over the fastest peer. Confined to one thread. */
final class RaceTable {

  /** The median latency and the mean CPU time of a query on one server. */
  record Cost(double millis, double cpuMillis) {}

  private static final String SPEEDUP = "speedup";

  private final List<Figure> figures = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<Double> speedups = new ArrayList<>();
  private final String queryTarget;
  private final boolean comparesCpu;
  private boolean hasFailed;

  /**
   * @param queryTarget the target for the speedup of each query
   */
  RaceTable(String queryTarget) {
    this(queryTarget, false);
  }

  private RaceTable(String queryTarget, boolean comparesCpu) {
    this.queryTarget = queryTarget;
    this.comparesCpu = comparesCpu;
  }

  /** Returns a table whose speedups compare CPU time without JIT compilation, not latency. */
  static RaceTable ofCpuTime() {
    return new RaceTable("", true);
  }

  Cost costOf(Latencies latencies) {
    return new Cost(
        latencies.medianMillis(),
        comparesCpu ? latencies.meanCpuMillisWithoutJit() : latencies.meanCpuMillis());
  }

  /**
   * Adds a row.
   *
   * @param costs by the server's title; a server whose query failed is missing
   */
  void add(String query, Map<String, Cost> costs) {
    costs.forEach((server, cost) -> {
      figures.add(Figure.of(server, query, cost.millis(), "ms"));
      figures.add(Figure.of(server + " CPU", query, cost.cpuMillis(), "ms"));
    });
    Cost ours = costs.get(Competitor.HELIOGRAPH);
    OptionalDouble fastestPeer =
        costs.entrySet().stream()
            .filter(entry -> !entry.getKey().equals(Competitor.HELIOGRAPH))
            .mapToDouble(entry -> compared(entry.getValue()))
            .min();
    if (ours != null && fastestPeer.isPresent()) {
      double speedup = fastestPeer.getAsDouble() / compared(ours);
      speedups.add(speedup);
      figures.add(Figure.of(SPEEDUP, query, speedup, Figure.RATIO).withTarget(queryTarget));
    }
  }

  /** A CPU time of zero is below the kernel's resolution, and gives no speedup. */
  private double compared(Cost cost) {
    if (!comparesCpu) {
      return cost.millis();
    }
    return cost.cpuMillis() > 0 ? cost.cpuMillis() : Double.NaN;
  }

  void addFailure(String query, String server, String reason) {
    hasFailed |= server.equals(Competitor.HELIOGRAPH);
    notes.add("**%s failed** on \"%s\": %s".formatted(server, query, reason));
  }

  void addNote(String note) {
    notes.add(note);
  }

  /**
   * Returns the table. If a query failed on Heliograph, the mean would be biased and is omitted.
   */
  Section section(String title, String target) {
    List<Figure> all = new ArrayList<>(figures);
    if (!speedups.isEmpty()) {
      double mean = Math.exp(speedups.stream().mapToDouble(Math::log).average().orElseThrow());
      all.add(
          Figure.of(SPEEDUP, "geometric mean", hasFailed ? Double.NaN : mean, Figure.RATIO)
              .withTarget(target));
    }
    return new Section(title, all, notes);
  }
}
