package io.heliograph.bench.query;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.grpc.StatusRuntimeException;
import io.heliograph.bench.result.Figure;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.HdrHistogram.Histogram;

/** Times sequential reads of one kind and adds the figures. Confined to one thread. */
public final class ReadTimer {

  private static final double NANOS_PER_MILLI = 1e6;

  /** The maximum length of the untimed JIT warm-up. */
  private static final long WARM_UP_NANOS = Duration.ofSeconds(10).toNanos();

  /** The warm-up ends early after this many passes over the samples. */
  private static final int WARM_UP_PASSES = 10;

  /** One in this many cold reads is used for warm-up. The rest are timed. */
  private static final int COLD_WARM_UP_DIVISOR = 5;

  /** The time limit per kind of read, so that slow reads on a large store do not take days. */
  private static final long LIMIT_NANOS = Duration.ofMinutes(1).toNanos();

  private final String subject;
  private final List<Figure> figures;

  public ReadTimer(String subject, List<Figure> figures) {
    this.subject = subject;
    this.figures = figures;
  }

  /**
   * Warms up for a few seconds, then times one read per sample, for at most a minute. Reads that
   * find nothing or are rejected, for example by a memory limit, are counted but not timed.
   *
   * @param target the target for the 99th percentile
   * @param read runs a read and returns whether it got the expected result
   * @return the latencies in nanoseconds
   */
  @CanIgnoreReturnValue
  public <T> Histogram time(String name, String target, List<T> samples, Predicate<T> read) {
    long end = System.nanoTime() + WARM_UP_NANOS;
    int reads = WARM_UP_PASSES * samples.size();
    for (int i = 0; i < reads && System.nanoTime() < end; i++) {
      isFound(name, samples.get(i % samples.size()), read);
    }
    return timed(name, target, samples, read);
  }

  /** Times only the first sample's read, without warm-up. */
  public <T> void timeFirst(String name, List<T> samples, Predicate<T> read) {
    long startNanos = System.nanoTime();
    boolean isFound = !samples.isEmpty() && isFound(name, samples.getFirst(), read);
    add(name, isFound ? (System.nanoTime() - startNanos) / NANOS_PER_MILLI : Double.NaN, "ms", "");
  }

  /**
   * Like {@link #time}, for a cold page cache. Only the first fifth of the reads is used as
   * warm-up.
   */
  public <T> void timeCold(String name, List<T> samples, Predicate<T> read) {
    int first = samples.size() / COLD_WARM_UP_DIVISOR;
    samples.subList(0, first).forEach(sample -> isFound(name, sample, read));
    timed(name, "", samples.subList(first, samples.size()), read);
  }

  @CanIgnoreReturnValue
  private <T> Histogram timed(String name, String target, List<T> samples, Predicate<T> read) {
    Histogram nanos = new Histogram(3);
    long end = System.nanoTime() + LIMIT_NANOS;
    long misses = 0;
    for (int i = 0; i < samples.size() && System.nanoTime() < end; i++) {
      long startNanos = System.nanoTime();
      if (isFound(name, samples.get(i), read)) {
        nanos.recordValue(System.nanoTime() - startNanos);
      } else {
        misses++;
      }
    }
    add(name, target, nanos);
    add(name + ", not found or rejected", (double) misses, "reads", "");
    return nanos;
  }

  @CanIgnoreReturnValue
  private static <T> boolean isFound(String name, T sample, Predicate<T> read) {
    try {
      return read.test(sample);
    } catch (StatusRuntimeException e) {
      System.err.println(name + ": " + e.getStatus());
      return false;
    }
  }

  /** Adds the figures of reads that were timed. */
  public void add(String name, String target, Histogram nanos) {
    add(name + " p50", millis(nanos, 50), "ms", "");
    add(name + " p99", millis(nanos, 99), "ms", target);
  }

  private static double millis(Histogram nanos, double percentile) {
    return nanos.getTotalCount() == 0
        ? Double.NaN
        : nanos.getValueAtPercentile(percentile) / NANOS_PER_MILLI;
  }

  private void add(String measure, double value, String unit, String target) {
    figures.add(Figure.of(subject, measure, value, unit).withTarget(target));
  }
}
