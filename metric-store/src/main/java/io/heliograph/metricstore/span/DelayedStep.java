package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Bytes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts late items once more, in the step of their arrival, for anomaly detection.
 *
 * <p>Anomaly detection scores each step once, so it cannot use later additions to a step. But a
 * service behind a tail sampler that waits for 30 s has only late spans, and would look silent.
 * They are therefore counted when they arrive, which keeps their rate.
 *
 * <p>A backlog does not keep its rate: after an outage of two minutes, a Collector sends the spans
 * of twelve steps in one. A service's late items are a backlog, and are dropped here, if their
 * times are far apart and their delay is new. An exporter that sends once per minute always has the
 * same mean delay, so its spans count. Confined to one thread at a time.
 */
final class DelayedStep {

  /** Older items, and older delays, say nothing about the present. */
  private static final long DELAY_NANOS_MAX = Duration.ofMinutes(5).toNanos();

  /** The items that arrive steadily during one step lie within this time. */
  private static final long SPREAD_NANOS_MAX = Duration.ofSeconds(20).toNanos();

  /** The mean delay falls by more per step if a queue is sent 1.5 times as fast as it fills. */
  private static final long JITTER_NANOS = Duration.ofSeconds(5).toNanos();

  /** The items of further sources are never taken for a backlog. */
  private static final int SOURCES_MAX = 10_000;

  private static final int SOURCE_BYTES = 120;

  /** The kinds of items, which have delays of their own. The value seeds the hash of a service. */
  static final int SPANS = 1;

  static final int CALLS = 2;
  static final int RECORDS = 3;

  /** The delays of one service's items of one kind. */
  private static final class Delays {
    long count;
    long sumMicros;
    long minNanos = Long.MAX_VALUE;
    long maxNanos;

    /** The mean of the last earlier step that had late items, and its start; 0 if there is none. */
    long previousNanos;

    long previousUnixNanos;

    long meanNanos() {
      return sumMicros / count * 1_000;
    }

    boolean isBacklog() {
      return count > 0
          && maxNanos - minNanos > SPREAD_NANOS_MAX
          && (previousUnixNanos == 0 || Math.abs(meanNanos() - previousNanos) > JITTER_NANOS);
    }
  }

  private final Map<Long, Delays> sources = new LinkedHashMap<>();
  private @Nullable OpenStep step;

  /**
   * Records an item's delay, and returns the sums for it; null if it is on time, or too late.
   *
   * @param openUnixNanos the start of the oldest open step
   */
  @Nullable OpenStep of(int kind, Bytes service, long unixNanos, long openUnixNanos) {
    long delay = openUnixNanos - unixNanos;
    if (delay <= 0 || delay > DELAY_NANOS_MAX) {
      return null;
    }
    Delays delays =
        sources.computeIfAbsent(
            source(kind, service), _ -> sources.size() < SOURCES_MAX ? new Delays() : null);
    if (delays != null) {
      delays.count++;
      delays.sumMicros += delay / 1_000;
      delays.minNanos = Math.min(delays.minNanos, delay);
      delays.maxNanos = Math.max(delays.maxNanos, delay);
    }
    if (step == null) {
      step = new OpenStep(openUnixNanos);
    }
    return step;
  }

  private static long source(int kind, Bytes service) {
    return ByteHash.hash(service.unsafeArray(), 0, service.length(), kind);
  }

  private boolean isBacklog(int kind, Bytes service) {
    Delays delays = sources.get(source(kind, service));
    return delays != null && delays.isBacklog();
  }

  /** Passes the sums without backlogs to the consumer, when the step with this start closes. */
  void close(long startUnixNanos, Consumer<OpenStep> closed) {
    if (step != null) {
      if (sources.values().stream().anyMatch(Delays::isBacklog)) {
        step.operations().removeServices(service -> isBacklog(SPANS, service));
        step.versions().removeServices(service -> isBacklog(SPANS, service));
        step.instances().removeServices(service -> isBacklog(SPANS, service));
        step.calls().removeServices(service -> isBacklog(CALLS, service));
        step.errorPatterns()
            .removeServices(service -> isBacklog(SPANS, service) || isBacklog(RECORDS, service));
      }
      closed.accept(step);
      step = null;
    }
    sources.replaceAll((_, delays) -> delays.count == 0 ? delays : next(delays, startUnixNanos));
    sources
        .values()
        .removeIf(delays -> startUnixNanos - delays.previousUnixNanos >= DELAY_NANOS_MAX);
  }

  private static Delays next(Delays ended, long startUnixNanos) {
    Delays next = new Delays();
    next.previousNanos = ended.meanNanos();
    next.previousUnixNanos = startUnixNanos;
    return next;
  }

  /** Visits the sums, if there are any. */
  void ifPresent(Consumer<OpenStep> visitor) {
    if (step != null) {
      visitor.accept(step);
    }
  }

  void clear() {
    sources.clear();
    step = null;
  }

  boolean isEmpty() {
    return sources.isEmpty();
  }

  long sizeBytes() {
    return (long) SOURCE_BYTES * sources.size() + (step == null ? 0 : step.sizeBytes());
  }

  void encode(ByteOutput out) {
    out.varint(sources.size());
    sources.forEach((source, delays) -> {
      out.u64(source);
      out.varint(delays.count);
      out.varint(delays.sumMicros);
      out.varint(delays.minNanos);
      out.varint(delays.maxNanos);
      out.varint(delays.previousNanos);
      out.u64(delays.previousUnixNanos);
    });
    out.u8(step == null ? 0 : 1);
    ifPresent(sums -> sums.encode(out));
  }

  void decode(ByteInput in) {
    for (int remaining = in.count(); remaining > 0; remaining--) {
      Delays delays = new Delays();
      sources.put(in.u64(), delays);
      delays.count = in.varint();
      delays.sumMicros = in.varint();
      delays.minNanos = in.varint();
      delays.maxNanos = in.varint();
      delays.previousNanos = in.varint();
      delays.previousUnixNanos = in.u64();
    }
    step = in.u8() == 0 ? null : OpenStep.decode(in);
  }
}
