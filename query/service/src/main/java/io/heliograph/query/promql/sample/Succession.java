package io.heliograph.query.promql.sample;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.promql.series.SampleRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Determines whether the exporters of colliding series replace each other, as after a deployment,
 * or run concurrently. Times are Unix milliseconds. Immutable.
 */
public final class Succession {

  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * An exporter has stopped once its silence exceeds its longest gap by that gap divided by this
   * value.
   */
  private static final int GAP_TOLERANCE_DIVISOR = 10;

  /** A series is stale after this long without a sample. */
  private static final long STALE_AFTER_MILLIS = Duration.ofMinutes(5).toMillis();

  /**
   * The time from which an exporter owns the series.
   *
   * @param sender the exporter's index
   */
  private record OwnershipPeriod(int sender, long from) {}

  private final List<OwnershipPeriod> periods = new ArrayList<>();
  private final long[] first;
  private final long[] last;
  private final long[] greatestGap;
  private int changes;
  private boolean hasSimultaneousSamples;
  private int senders;

  private Succession(int count) {
    first = new long[count];
    last = new long[count];
    greatestGap = new long[count];
    Arrays.fill(first, Long.MAX_VALUE);
    Arrays.fill(last, Long.MIN_VALUE);
  }

  /**
   * @param times the timestamps of the samples of each exporter, in order
   */
  public static Succession of(List<long[]> times) {
    int size = times.stream().mapToInt(one -> one.length).sum();
    long[] all = new long[size];
    int[] senders = new int[size];
    Succession succession = new Succession(times.size());
    int filled = 0;
    for (int sender = 0; sender < times.size(); sender++) {
      long[] own = times.get(sender);
      System.arraycopy(own, 0, all, filled, own.length);
      Arrays.fill(senders, filled, filled + own.length, sender);
      filled += own.length;
      succession.measure(sender, own);
    }
    int previous = -1;
    for (int sample : IndirectSort.mergesort(0, size, (a, b) -> Long.compare(all[a], all[b]))) {
      if (previous >= 0 && senders[sample] != senders[previous]) {
        succession.changes++;
        succession.hasSimultaneousSamples |= all[sample] == all[previous];
      }
      previous = sample;
      succession.next(senders[sample], all[sample]);
    }
    return succession;
  }

  /**
   * Returns the distinct sample times within a range, sorted.
   *
   * @param times the sample times in Unix nanoseconds, as stored
   */
  public static long[] millis(Collection<long[]> times, SampleRange range) {
    return times.stream()
        .flatMapToLong(LongStream::of)
        .map(nanos -> nanos / NANOS_PER_MILLI)
        .filter(millis -> millis >= range.from() && millis <= range.to())
        .sorted()
        .distinct()
        .toArray();
  }

  private void measure(int sender, long[] times) {
    if (times.length > 0) {
      senders++;
      first[sender] = times[0];
      last[sender] = times[times.length - 1];
      for (int i = 1; i < times.length; i++) {
        greatestGap[sender] = Math.max(greatestGap[sender], times[i] - times[i - 1]);
      }
    }
  }

  /** The newest exporter owns the series from its first sample until it stops. */
  private void next(int sender, long time) {
    int owner = periods.isEmpty() ? sender : periods.getLast().sender;
    boolean isNewer =
        first[sender] > first[owner] || (first[sender] == first[owner] && sender > owner);
    boolean hasOwnerStopped =
        last[owner] < time && time - last[owner] > timeoutMillis(owner, sender);
    if (periods.isEmpty() || (sender != owner && (isNewer || hasOwnerStopped))) {
      periods.add(new OwnershipPeriod(sender, time));
    }
  }

  /**
   * How long to wait for an exporter's next sample.
   *
   * @param other a similar exporter, whose interval is used if this one's is unknown
   */
  private long timeoutMillis(int sender, int other) {
    long gap = greatestGap[sender] == 0 ? greatestGap[other] : greatestGap[sender];
    return gap == 0
        ? STALE_AFTER_MILLIS
        : Math.min(STALE_AFTER_MILLIS, gap + gap / GAP_TOLERANCE_DIVISOR);
  }

  /**
   * Whether several exporters are active at the same time.
   *
   * @param areOneProcess whether they report the same instance; if so, an exporter that returns
   *     once counts as a redeployment
   */
  public boolean isSideBySide(boolean areOneProcess) {
    int returns = changes - (senders - 1);
    return hasSimultaneousSamples
        || (areOneProcess ? returns > 1 : returns > 0 || maySeveralBeActive());
  }

  /** Whether more than one exporter may still be active at the end. */
  private boolean maySeveralBeActive() {
    long newest = Arrays.stream(last).max().orElse(0);
    int activeCount = 0;
    for (int sender = 0; sender < last.length; sender++) {
      boolean hasSamples = last[sender] != Long.MIN_VALUE;
      activeCount += hasSamples && newest - last[sender] < timeoutMillis(sender, sender) ? 1 : 0;
    }
    return activeCount > 1;
  }

  /** Whether an exporter owns the series at a time. */
  public boolean has(int sender, long time) {
    int period = periods.size() - 1;
    while (period >= 0 && periods.get(period).from > time) {
      period--;
    }
    return period >= 0 && periods.get(period).sender == sender;
  }

  /** The times at which other exporters took over the series from this one. */
  public long[] ends(int sender) {
    List<Long> ends = new ArrayList<>();
    for (int period = 1; period < periods.size(); period++) {
      if (periods.get(period - 1).sender == sender) {
        ends.add(periods.get(period).from);
      }
    }
    return ends.stream().mapToLong(Long::longValue).toArray();
  }
}
