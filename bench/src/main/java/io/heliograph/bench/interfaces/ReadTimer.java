package io.heliograph.bench.interfaces;

import com.google.common.math.Quantiles;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Times the reads of one result, one after the other. Immutable.
 *
 * @param serverCpuNanos the server's CPU time so far
 * @param period of each read, the length of the warm-up, and that of the measurement
 */
record ReadTimer(LongSupplier serverCpuNanos, Duration period) {

  /**
   * Returns a table with a row per read.
   *
   * @param noun the name of the result's items, in the plural
   * @throws IOException if a read fails, or returns another number of items than the first. A
   *     truncated result would look fast
   */
  Section compare(String noun, List<Read> reads) throws IOException, InterruptedException {
    long items = reads.getFirst().call().send().size().items();
    if (items == 0) {
      throw new IOException(reads.getFirst().name() + " returned no " + noun);
    }
    String title = String.format(Locale.ROOT, "%,d %s", items, noun);
    List<Figure> figures = new ArrayList<>();
    for (Read read : reads) {
      System.err.println("interfaces: " + title + ", " + read.name());
      Read.Size size = read.call().send().size();
      if (size.items() != items) {
        throw new IOException(
            "%s returned %d %s (expected: %d)".formatted(read.name(), size.items(), noun, items));
      }
      var _ = repeat(read);
      long cpuBefore = serverCpuNanos.getAsLong();
      List<Long> nanos = repeat(read);
      double cpuNanos = (double) (serverCpuNanos.getAsLong() - cpuBefore) / nanos.size();
      figures.add(Figure.of("median ms", read.name(), Quantiles.median().compute(nanos) / 1e6, ""));
      figures.add(Figure.of("server CPU ms", read.name(), Math.max(0, cpuNanos) / 1e6, ""));
      figures.add(Figure.of("response kB", read.name(), size.bytes() / 1e3, ""));
    }
    return new Section(title, figures, List.of());
  }

  /** Repeats a read for the period, at least once, and returns the latencies. */
  private List<Long> repeat(Read read) throws IOException, InterruptedException {
    List<Long> nanos = new ArrayList<>();
    long start = System.nanoTime();
    do {
      long began = System.nanoTime();
      var _ = read.call().send();
      nanos.add(System.nanoTime() - began);
    } while (System.nanoTime() - start < period.toNanos());
    return nanos;
  }
}
