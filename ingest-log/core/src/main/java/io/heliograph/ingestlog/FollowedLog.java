package io.heliograph.ingestlog;

import io.heliograph.storage.LogTime;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's notes on the log that it follows: which log that is, what time it is there, and
 * which frames are missing. The consumer commits the bytes of {@link #encode} together with its
 * position.
 *
 * <p>Confined to the consumer's thread, but for {@link #gaps} and {@link #missing(long, long)}.
 */
public final class FollowedLog {

  private @Nullable UUID incarnation;

  /** By partition: the log's time, as the frames tell that the consumer was given. */
  private final Map<Integer, Long> times = new ConcurrentSkipListMap<>();

  private final MissingFrames missing;

  /** The notes of a consumer that never had a log. */
  public FollowedLog() {
    this(new MissingFrames());
  }

  private FollowedLog(MissingFrames missing) {
    this.missing = missing;
  }

  /**
   * Reads the bytes that {@link #encode} wrote.
   *
   * @throws io.heliograph.storage.encoding.DamagedBytesException if it is something else
   */
  public static FollowedLog decode(ByteInput in) {
    UUID incarnation = in.u8() == 0 ? null : in.uuid();
    Map<Integer, Long> times = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      times.put(in.size(), in.u64());
    }
    FollowedLog log = new FollowedLog(MissingFrames.decode(in));
    log.incarnation = incarnation;
    log.times.putAll(times);
    return log;
  }

  /** Appends what {@link #decode} reads. */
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

  /** The log that was followed last; empty if there never was one. */
  public Optional<UUID> incarnation() {
    return Optional.ofNullable(incarnation);
  }

  /** Notes which log it is from now on. */
  public void follow(UUID newIncarnation) {
    incarnation = newIncarnation;
  }

  /**
   * The time in a partition, as far as the consumer has come, in nanoseconds since the epoch; 0
   * before the first frame.
   */
  public long unixNanos(int partition) {
    return times.getOrDefault(partition, 0L);
  }

  /** Notes the time of a frame that the consumer is given, of whatever kind. */
  public void given(int partition, long receivedUnixNanos) {
    times.merge(partition, receivedUnixNanos, LogTime::after);
    missing.end(partition, receivedUnixNanos);
  }

  /** Notes that frames are missing. A gap that is reported again after a restart counts once. */
  public void missing(LogEntry.Gap gap) {
    missing.add(gap, unixNanos(gap.partition()));
  }

  /** Forgets what is missing from before a time: retention has taken all else of then. */
  public void forget(long beforeUnixNanos) {
    missing.forget(beforeUnixNanos);
  }

  /** The missing frames; gaps that touch in time are one. Any thread. */
  public List<LogEntry.Gap> gaps() {
    return missing.gaps();
  }

  /**
   * Warnings for answers about items of these times, a line each; empty if they lack nothing. Any
   * thread.
   *
   * @param endUnixNanos the time after the greatest
   */
  public List<String> missing(long startUnixNanos, long endUnixNanos) {
    return missing.between(startUnixNanos, endUnixNanos);
  }

  /**
   * The same without the gaps that ended more than {@code retention} before the log's time. They
   * are hidden, not forgotten, so a clock that is ahead for a while loses none. Any thread.
   *
   * @param retention zero for no limit
   */
  public List<String> missing(long startUnixNanos, long endUnixNanos, Duration retention) {
    if (retention.isZero() || gaps().isEmpty()) {
      return missing(startUnixNanos, endUnixNanos);
    }
    long now = times.values().stream().mapToLong(Long::longValue).min().orElse(0);
    return missing(Math.max(startUnixNanos, now - retention.toNanos()), endUnixNanos);
  }
}
