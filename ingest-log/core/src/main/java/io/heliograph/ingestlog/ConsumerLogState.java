package io.heliograph.ingestlog;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.log.LogTime;
import io.heliograph.base.warning.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's state about the log that it follows: the log's identity, the log's time and the
 * missing frames. The log does not report a gap again once the position has passed it, so the
 * consumer commits the output of {@link #encode} together with its position.
 *
 * <p>Confined to the consumer's thread, except for {@link #gaps} and {@link #missing(long, long)}.
 */
public final class ConsumerLogState {

  private @Nullable UUID incarnation;

  /** The log's time per partition, derived from the frames delivered to the consumer. */
  private final Map<Integer, Long> times = new ConcurrentSkipListMap<>();

  private final MissingFrames missing;

  /** Creates the state of a consumer that has never followed a log. */
  public ConsumerLogState() {
    this(new MissingFrames());
  }

  private ConsumerLogState(MissingFrames missing) {
    this.missing = missing;
  }

  /**
   * Reads the bytes that {@link #encode} wrote.
   *
   * @throws io.heliograph.base.encoding.CorruptBytesException if the bytes are corrupt
   */
  public static ConsumerLogState decode(ByteInput in) {
    UUID incarnation = in.u8() == 0 ? null : in.uuid();
    Map<Integer, Long> times = new TreeMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      times.put(in.size(), in.u64());
    }
    ConsumerLogState log = new ConsumerLogState(MissingFrames.decode(in));
    log.incarnation = incarnation;
    log.times.putAll(times);
    return log;
  }

  /** Appends this state in the format that {@link #decode} reads. */
  public void encode(ByteOutput out) {
    UUID known = incarnation;
    out.u8(known == null ? 0 : 1);
    if (known != null) {
      out.uuid(known);
    }
    out.varint(times.size());
    times.forEach((partition, time) -> {
      out.varint(partition);
      out.u64(time);
    });
    missing.encode(out);
  }

  /** The most recently followed log; empty if there was none. */
  public Optional<UUID> incarnation() {
    return Optional.ofNullable(incarnation);
  }

  /** Records the identity of the log that is followed from now on. */
  public void follow(UUID newIncarnation) {
    incarnation = newIncarnation;
  }

  /**
   * The log's time at the consumer's position in a partition, in nanoseconds since the epoch; 0
   * before the first frame.
   */
  public long unixNanos(int partition) {
    return times.getOrDefault(partition, 0L);
  }

  /** Records the receive time of a delivered frame of any kind. */
  public void given(int partition, long receivedUnixNanos) {
    times.merge(partition, receivedUnixNanos, LogTime::after);
    missing.end(partition, receivedUnixNanos);
  }

  /** Records a gap. A gap that is reported again after a restart counts once. */
  public void missing(LogEntry.Gap gap) {
    missing.add(gap, unixNanos(gap.partition()));
  }

  /**
   * Removes the gaps that ended before the given time, because retention has deleted all other data
   * of that period.
   */
  public void forget(long beforeUnixNanos) {
    missing.forget(beforeUnixNanos);
  }

  /** The gaps; those that overlap or touch in time are merged. Thread-safe. */
  public List<LogEntry.Gap> gaps() {
    return missing.gaps();
  }

  /**
   * Returns one warning per gap that may affect query results in a time range; empty if the range
   * is complete. Thread-safe.
   *
   * @param endUnixNanos end of the range, exclusive
   */
  public List<Warning> missing(long startUnixNanos, long endUnixNanos) {
    return missing.between(startUnixNanos, endUnixNanos);
  }

  /**
   * Returns the warnings for a time range, omitting gaps that ended more than {@code retention}
   * before the log's time. These gaps are only hidden, so none is lost if the clock is temporarily
   * ahead. Thread-safe.
   *
   * @param retention zero for no limit
   */
  public List<Warning> missing(long startUnixNanos, long endUnixNanos, Duration retention) {
    if (retention.isZero() || gaps().isEmpty()) {
      return missing(startUnixNanos, endUnixNanos);
    }
    long now = times.values().stream().mapToLong(Long::longValue).min().orElse(0);
    return missing(Math.max(startUnixNanos, now - retention.toNanos()), endUnixNanos);
  }
}
