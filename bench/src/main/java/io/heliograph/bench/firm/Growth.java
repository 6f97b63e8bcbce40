package io.heliograph.bench.firm;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ObjDoubleConsumer;

/** The costs of firms that are small in all dimensions but one. Confined to one thread. */
final class Growth {
  private static final int LISTINGS = 3;

  private final ListMultimap<String, Figure> tables =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();
  private final List<String> failures = new ArrayList<>();

  /** Silences and receivers cost nothing without alerts, so those grow with them. */
  static FirmSize sizeOf(Dimension dimension, double scale) {
    return new FirmSize(
        0,
        switch (dimension) {
          case SILENCES, RECEIVERS -> Map.of(dimension, scale, Dimension.ALERTS, scale);
          default -> Map.of(dimension, scale);
        });
  }

  /** Fills an empty server, and measures it in an outage. A failure becomes a note. */
  void measure(Firm firm, Dimension dimension, String column, Duration period)
      throws InterruptedException {
    ObjDoubleConsumer<String> cpu =
        (table, seconds) ->
            tables.put(table, Figure.of(column, dimension.toString(), 1e3 * seconds, "ms"));
    try {
      double before = firm.cpuSeconds();
      firm.fill();
      cpu.accept("CPU to create them", firm.cpuSeconds() - before);
      firm.load.outageStart = Instant.now();
      before = firm.cpuSeconds();
      Thread.sleep(period);
      cpu.accept(
          "CPU per second of an outage",
          (firm.cpuSeconds() - before) / (double) period.toSeconds());
      tables.put(
          "Live heap",
          Figure.of(column, dimension.toString(), firm.liveHeapMegabytes("grown"), "MB"));
      before = firm.cpuSeconds();
      for (int i = 0; i < LISTINGS; i++) {
        var _ = firm.api.get(dimension.listPath);
      }
      cpu.accept("CPU to list them", (firm.cpuSeconds() - before) / LISTINGS);
    } catch (IOException e) {
      failures.add("%s, %s: **%s**".formatted(dimension, column, e.getMessage()));
    }
  }

  Verdict verdict() {
    Verdict verdict = new Verdict();
    verdict.atMost("failed runs", failures.size(), "", 0);
    // Without a bound, because background work can multiply a figure of a few milliseconds.
    verdict.add(
        "largest growth for ten times the size",
        tables.asMap().values().stream()
            .flatMap(figures ->
                Multimaps.asMap(Multimaps.index(figures, Figure::measure)).values().stream())
            .mapToDouble(sizes -> sizes.getLast().value() / sizes.getFirst().value())
            .max()
            .orElse(Double.NaN),
        "times");
    Multimaps.asMap(tables)
        .forEach((title, figures) -> verdict.addDetails(new Section(title, figures, List.of())));
    if (!failures.isEmpty()) {
      verdict.addDetails(new Section("Failures", List.of(), failures));
    }
    return verdict;
  }
}
