package io.heliograph.metricstore.head;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * Counts the old points of a generation and the series that they created, and decides when the
 * generation ends early to make room for more. It depends only on the log, and is committed with
 * the log position. Confined to the consumer thread.
 */
public final class Backfill {

  /*
   * The series limits bound a generation's memory, and are meant for the series of two hours. A
   * backfill brings those of months in minutes. Ending the generation frees the memory and resets
   * the counts. It ends when the backfill has taken half of the room, so that the other half remains
   * for the next frame, for live series and for other tenants.
   */

  /** A point is old if it precedes its generation's window by more than this. */
  public static final long AGE_NANOS = Duration.ofHours(1).toNanos();

  /** Old points within this time are concurrent, as those of an exporter with a wrong clock are. */
  private static final long CONCURRENT_NANOS = Duration.ofHours(1).toNanos();

  /** Ending a generation for less than this share of its series would gain too little. */
  private static final int SHARE_DIVISOR = 20;

  /** Merges hold all points of one series in memory, so a generation should not span years. */
  private static final long DAYS_MAX = 30;

  /** Sealing writes a block per day. Below this density, those blocks would be too small. */
  private static final long POINTS_PER_DAY_MIN = 100_000;

  /** By the metric's ordinal in the generation. */
  private final Map<Integer, Integer> seriesOfMetrics = new TreeMap<>();

  private int series;
  private long points;
  private long firstUnixNanos = Long.MAX_VALUE;
  private long lastUnixNanos = Long.MIN_VALUE;

  void addPoint(long unixNanos) {
    points++;
    firstUnixNanos = Math.min(firstUnixNanos, unixNanos);
    lastUnixNanos = Math.max(lastUnixNanos, unixNanos);
  }

  void addSeries(int metric) {
    series++;
    seriesOfMetrics.merge(metric, 1, Integer::sum);
  }

  public boolean isEmpty() {
    return points == 0;
  }

  /** The time from the first old point to the last. */
  long spanNanos() {
    return isEmpty() ? 0 : lastUnixNanos - firstUnixNanos;
  }

  boolean isTooLong() {
    long days = Duration.ofNanos(spanNanos()).toDays();
    return days >= DAYS_MAX && points >= days * POINTS_PER_DAY_MIN;
  }

  /** Whether the backfill has taken half of the room below a limit. Requires the write lock. */
  boolean crowds(Generation generation, SeriesLimits limits, MetadataPolicy metadata) {
    if (series == 0 || spanNanos() <= CONCURRENT_NANOS) {
      return false;
    }
    long weight = (long) generation.weight() * series / generation.seriesCount();
    return crowds(series, generation.seriesCount(), limits.tenantLimit())
        || crowds(weight, generation.weight(), limits.serverLimit())
        || seriesOfMetrics.entrySet().stream()
            .anyMatch(metric ->
                crowds(
                    metric.getValue(),
                    generation.metrics().seriesOf(metric.getKey(), metadata),
                    limits.metricLimit(generation, metric.getKey())));
  }

  private static boolean crowds(long backfilled, long total, long limit) {
    return backfilled >= limit - total && backfilled * SHARE_DIVISOR >= total;
  }

  public void encode(ByteOutput out) {
    out.varint(points);
    out.u64(firstUnixNanos);
    out.u64(lastUnixNanos);
    out.varint(seriesOfMetrics.size());
    seriesOfMetrics.forEach((metric, count) -> {
      out.varint(metric);
      out.varint(count);
    });
  }

  public static Backfill decode(ByteInput in) {
    Backfill backfill = new Backfill();
    backfill.points = in.varint();
    backfill.firstUnixNanos = in.u64();
    backfill.lastUnixNanos = in.u64();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      backfill.seriesOfMetrics.put(in.size(), in.size());
    }
    backfill.series = backfill.seriesOfMetrics.values().stream().mapToInt(count -> count).sum();
    return backfill;
  }
}
