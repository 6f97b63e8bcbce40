package io.heliograph.metricstore.head;

import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.series.SeriesParts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * The series limits of a generation. Overflow series may exceed each limit by 10%, so that they can
 * still be created once a limit is reached. Created per frame; confined to the consumer thread.
 */
public final class SeriesLimits {

  /** The limits that reject a series. */
  public enum Kind {
    METRIC("metrics.max-series-per-metric"),
    TENANT("metrics.max-series or limits.series"),
    SERVER("the heap or metrics.max-total-series");

    private final String setting;

    Kind(String setting) {
      this.setting = setting;
    }

    /** The setting that raises the limit. */
    public String setting() {
      return setting;
    }
  }

  private static final Limit OF_TENANT =
      new Limit(
          "series",
          "Series",
          "New series are dropped or go to an overflow series. Remove labels with unbounded values, or raise the heap, metrics.max-series or limits.series.");
  private static final Limit OF_METRIC =
      new Limit(
          "series_per_metric",
          "Series, per metric",
          "The metric's new series are dropped or go to an overflow series. Remove labels with unbounded values, or raise metrics.max-series-per-metric.");

  private static final int UNKNOWN = -1;

  /** As a limit per metric: it follows from the tenant's limits. */
  public static final int AUTO = 0;

  /** The lowest automatic limit per metric, and the default under the basic rules. */
  public static final int AUTO_METRIC_LIMIT_MIN = 100_000;

  private final int tenantLimit;
  private final int metricLimit;
  private final long partBytesMax;
  private final IntSupplier allowance;
  private int serverLimit = UNKNOWN;
  private Kind reached = Kind.METRIC;

  /** The weight up to which series are accepted beyond the limits. */
  private IntSupplier ceiling = () -> 0;

  /**
   * @param tenantLimit maximum number of series in total
   * @param metricLimit maximum number of series per metric, or {@link #AUTO}
   * @param partBytesMax maximum memory of the parts
   * @param allowance the tenant's share of the server-wide limit, as a {@link Generation#weight};
   *     called only if the frame has a new series
   */
  public SeriesLimits(int tenantLimit, int metricLimit, long partBytesMax, IntSupplier allowance) {
    this.tenantLimit = tenantLimit;
    this.metricLimit = metricLimit;
    this.partBytesMax = partBytesMax;
    this.allowance = allowance;
  }

  /** Limits that admit no series. */
  static SeriesLimits none() {
    return new SeriesLimits(0, AUTO, 0, () -> 0);
  }

  /**
   * Accepts series beyond the limits, for a frame that is already acknowledged.
   *
   * @param weightMax protects a replay in a much smaller heap
   */
  public void waive(IntSupplier weightMax) {
    ceiling = weightMax;
  }

  /**
   * A lower bound of the series that any metric of a generation can add, apart from the server-wide
   * limit. Requires no lock.
   */
  public long room(Generation.Size size) {
    long ofTenant = (long) tenantLimit - size.counted();
    long ofMetric = (long) metricLimitMax() - size.seriesOfLargestMetric();
    if (metricLimit == AUTO) {
      // Each new series adds to the metric's recent growth, and takes from the free room.
      long free = Math.min(ofTenant, (long) serverLimit() - size.weight());
      long growth = (free - size.series() / SeriesTable.RECENT_DIVISOR) / 2;
      ofMetric =
          Math.min(
              ofMetric, Math.max(AUTO_METRIC_LIMIT_MIN - size.seriesOfLargestMetric(), growth));
    }
    return Math.min(ofTenant, ofMetric);
  }

  /** A generation's use of these limits. Must not be called while a frame is applied. */
  public List<LimitUse> uses(String tenant, Generation generation) {
    List<LimitUse> uses = new ArrayList<>();
    LimitUse ofHeap = OF_TENANT.ofTenant(tenant, generation.weight(), serverLimit());
    LimitUse configured = OF_TENANT.ofTenant(tenant, generation.size().counted(), tenantLimit);
    uses.add(configured.ratio() > ofHeap.ratio() ? configured : ofHeap);
    IntStream.range(0, generation.partCount(PartKind.METRIC))
        .filter(metric -> generation.hasPart(PartKind.METRIC, metric))
        .boxed()
        .max(Comparator.comparingDouble(metric -> use(tenant, generation, metric).ratio()))
        .ifPresent(
            metric -> uses.add(use(tenant, generation, metric).by(name(generation, metric))));
    return uses;
  }

  private LimitUse use(String tenant, Generation generation, int metric) {
    return OF_METRIC.ofTenant(
        tenant, generation.metrics().seriesOfGroup(metric), metricLimit(generation, metric));
  }

  /**
   * Empty if all of the metric's points were deleted. Its series count until the generation ends.
   */
  private static String name(Generation generation, int metric) {
    int group = generation.metrics().group(metric);
    boolean hasPoints =
        IntStream.range(group, generation.partCount(PartKind.METRIC))
            .filter(variant ->
                generation.hasPart(PartKind.METRIC, variant)
                    && generation.metrics().group(variant) == group)
            .anyMatch(variant ->
                generation.anySeries(
                    PartKind.METRIC,
                    variant,
                    series -> generation.leastTime(series) <= generation.greatestTime(series)));
    return hasPoints ? SeriesParts.metric(generation.part(PartKind.METRIC, metric)).name() : "";
  }

  /** The limit that most recently rejected a series. */
  public Kind reached() {
    return reached;
  }

  /**
   * @param newPartBytes length of the series' parts that the generation does not have yet
   * @param isCopy see {@link ReplicaSeries}
   */
  boolean hasRoom(
      Generation generation, int metric, int seriesOfMetric, long newPartBytes, boolean isCopy) {
    if (!isCopy && seriesOfMetric >= metricLimit(generation, metric)) {
      reached = Kind.METRIC;
    } else if (generation.countedWith(isCopy) > tenantLimit) {
      reached = Kind.TENANT;
    } else if (!fits(generation, newPartBytes, isCopy, serverLimit())) {
      reached = Kind.SERVER;
    } else {
      return true;
    }
    return generation.weightWith(newPartBytes, isCopy) <= ceiling.getAsInt();
  }

  /**
   * Whether a generation is within a tenth of a limit, because a pair has begun to store its label.
   * For example, 80,000 series without the label and their 160,000 copies count as 120,000. The
   * former get no more points, so in a new generation the pair counts as 80,000.
   */
  public boolean isCrowdedByReplacedSeries(Generation generation) {
    return generation.hasReplacedSeries()
        && (withExcess(generation.size().counted()) >= tenantLimit
            || withExcess(generation.weight()) >= serverLimit());
  }

  boolean hasRoomForOverflow(Generation generation, int seriesOfMetric, long newPartBytes) {
    return generation.countedWith(false) - 1 <= withExcess(tenantLimit)
        && seriesOfMetric <= withExcess(metricLimitMax())
        && hasRoomForParts(generation, newPartBytes);
  }

  /** Whether the parts of an overflow series fit, or the metadata of a known series. */
  boolean hasRoomForParts(Generation generation, long newPartBytes) {
    return fits(generation, newPartBytes, false, withExcess(serverLimit()));
  }

  private static long withExcess(int limit) {
    return limit + limit / 10L;
  }

  private boolean fits(Generation generation, long newPartBytes, boolean isCopy, long weight) {
    return generation.weightWith(newPartBytes, isCopy) <= weight
        && generation.partBytes() + newPartBytes <= partBytesMax;
  }

  int tenantLimit() {
    return tenantLimit;
  }

  /**
   * The number of series from which a metric gets no new ones.
   *
   * <p>Half of the tenant's limit would not protect the other metrics if they already use the other
   * half, or if a flood has long labels. So the automatic limit also stops a metric whose recent
   * growth, its part of the newest eighth of all series, equals the free room.
   *
   * <p>For example, 2 of 2.7 million series are in use. A flood stops at a total of 2.4 million: it
   * has all of the newest 300,000, and 300,000 are free. A histogram with a million older series
   * can still grow.
   *
   * @param metric its ordinal; negative for a new metric
   */
  int metricLimit(Generation generation, int metric) {
    if (metricLimit != AUTO || metric < 0) {
      return metricLimitMax();
    }
    long free =
        Math.min(
            tenantLimit + 1L - generation.countedWith(false),
            serverLimit() + 1L - generation.weightWith(0, false));
    return Math.clamp(
        generation.metrics().olderSeriesOf(metric) + free, AUTO_METRIC_LIMIT_MIN, metricLimitMax());
  }

  private int metricLimitMax() {
    return metricLimit == AUTO
        ? Math.max(AUTO_METRIC_LIMIT_MIN, Math.min(tenantLimit, serverLimit()) / 2)
        : metricLimit;
  }

  int serverLimit() {
    if (serverLimit == UNKNOWN) {
      serverLimit = allowance.getAsInt();
    }
    return serverLimit;
  }
}
