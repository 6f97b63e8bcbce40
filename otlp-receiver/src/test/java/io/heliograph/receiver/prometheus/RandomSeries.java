package io.heliograph.receiver.prometheus;

import io.heliograph.testkit.prometheus.HistogramSample;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.PrometheusSeries.Exemplar;
import io.heliograph.testkit.prometheus.PrometheusSeries.Metadata;
import io.heliograph.testkit.prometheus.PrometheusSeries.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Random valid series. Confined to one thread. */
final class RandomSeries {

  private static final long TIME = 1_700_000_000_000L;

  /** Names that Prometheus would change if they came from OpenTelemetry are among them. */
  private static final List<String> METRICS =
      List.of(
          "up",
          "x_total",
          "x",
          "x_seconds_bucket",
          "_total_x_",
          "a__b",
          "http.server.duration",
          "9 lives",
          "größe");

  private static final List<String> LABELS =
      List.of("job", "instance", "le", "_a", "9", "service.name", "otel_scope_name", "größe", "é");

  private static final List<String> VALUES =
      List.of("a", "a/b", "a/b/c", "/", "1.0", "\"\n\\", "ü", "a".repeat(200));

  private static final long[] VALUE_BITS = {
    0x7ff0000000000002L, 0x7ff8000000000001L, 0xfff8000000000000L, 0x8000000000000000L, 1, 0
  };

  private final SplittableRandom random;

  RandomSeries(SplittableRandom random) {
    this.random = random;
  }

  private <T> T any(List<T> from) {
    return from.get(random.nextInt(from.size()));
  }

  PrometheusSeries next() {
    SortedMap<String, String> labels = labels(LABELS, random.nextInt(5));
    labels.put("__name__", any(METRICS));
    int type = random.nextInt(8);
    Metadata metadata =
        new Metadata(type, type == 0 ? "" : any(VALUES), random.nextBoolean() ? "" : "seconds");
    List<Sample> samples = new ArrayList<>();
    List<HistogramSample> histograms = new ArrayList<>();
    List<Exemplar> exemplars = new ArrayList<>();
    for (int i = random.nextInt(3); i >= 0; i--) {
      switch (random.nextInt(4)) {
        case 0 -> histograms.add(exponential());
        case 1 -> histograms.add(custom());
        case 2 ->
            exemplars.add(
                new Exemplar(
                    labels(List.of("trace_id", "user"), random.nextInt(3)),
                    time(),
                    random.nextDouble()));
        default -> samples.add(new Sample(time(), start(), valueBits()));
      }
    }
    return new PrometheusSeries(labels, metadata, samples, histograms, exemplars);
  }

  private SortedMap<String, String> labels(List<String> names, int count) {
    SortedMap<String, String> labels = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      String name = any(names);
      boolean isId = name.equals("trace_id") && random.nextBoolean();
      labels.put(name, isId ? "%032x".formatted(random.nextInt(1, 1 << 30)) : any(VALUES));
    }
    return labels;
  }

  private long time() {
    return TIME + random.nextInt(1_000_000);
  }

  private long start() {
    return random.nextBoolean() ? 0 : TIME - random.nextInt(1_000_000);
  }

  private long valueBits() {
    return random.nextBoolean() ? random.nextLong() : VALUE_BITS[random.nextInt(VALUE_BITS.length)];
  }

  private HistogramSample exponential() {
    int schema = random.nextInt(-4, 9);
    int reach = schema < 0 ? 10 : 1000;
    SortedMap<Integer, Double> negative = counts(-reach, reach);
    SortedMap<Integer, Double> positive = counts(-reach, reach);
    double zeroCount = random.nextInt(3);
    return new HistogramSample(
        time(),
        start(),
        random.nextBoolean(),
        schema,
        sum(negative) + sum(positive) + zeroCount,
        random.nextDouble(),
        random.nextDouble(),
        zeroCount,
        negative,
        positive,
        List.of());
  }

  private HistogramSample custom() {
    List<Double> bounds = new ArrayList<>();
    for (int i = random.nextInt(12); i >= 0; i--) {
      bounds.add(10.0 - i);
    }
    SortedMap<Integer, Double> counts = counts(0, bounds.size() + 1);
    return new HistogramSample(
        time(),
        start(),
        random.nextBoolean(),
        -53,
        sum(counts),
        random.nextDouble(),
        0,
        0,
        new TreeMap<>(),
        counts,
        bounds);
  }

  /** Runs of buckets with gaps between them. */
  private SortedMap<Integer, Double> counts(int from, int to) {
    SortedMap<Integer, Double> counts = new TreeMap<>();
    for (int i = random.nextInt(10); i > 0; i--) {
      int index = random.nextInt(from, to);
      counts.put(index, (double) random.nextInt(1, 1000));
      if (index + 1 < to) {
        counts.put(index + 1, (double) random.nextInt(1, 1000));
      }
    }
    return counts;
  }

  private static double sum(SortedMap<Integer, Double> counts) {
    return counts.values().stream().mapToDouble(Double::doubleValue).sum();
  }
}
