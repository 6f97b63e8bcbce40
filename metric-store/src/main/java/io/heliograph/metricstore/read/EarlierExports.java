package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.LongMap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;

/**
 * Finds the export of a process that precedes a point of one of its counters. The store keeps no
 * exports, so a <em>witness</em> stands for one: another counter of that process.
 *
 * <p>Example: {@code requests{code="200"}} has points at 10:04 and 10:05, and {@code
 * requests{code="500"}} has one at 10:05. Both have the same resource and start time. The first is
 * a witness of the export at 10:04. Some SDKs read the clock for each instrument, so the witness's
 * nearest point counts as part of the same export, and the point before it as the earlier export.
 *
 * <p>Without start times, nothing identifies a process, and a target can have samples such as
 * {@code up} while its scrapes fail. The witness must then be of the same metric and scrape.
 *
 * <p>Confined to one thread.
 */
final class EarlierExports {

  /** The result if no earlier export is known. */
  static final long NONE = 0;

  /** The shortest interval between two exports. */
  private static final long EXPORT_NANOS = Duration.ofMillis(500).toNanos();

  /** The start times of a process can differ, because it creates one instrument after another. */
  private static final long STARTUP_NANOS = Duration.ofMinutes(1).toNanos();

  private static final long GAP_NANOS_MAX = Duration.ofHours(1).toNanos();
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Bounds the work for a resource whose series all have timestamps of their own. */
  private static final int WITNESSES_MAX = 32;

  private static final int SIBLING_BYTES = 64;
  private static final byte[] NO_PART = {};

  /**
   * A row of a counter of the resource.
   *
   * @param identity a hash of its metric, scope and attributes
   */
  record Sibling(
      ReadSource source, int row, long first, long last, boolean isSameMetric, long identity) {}

  /** Parts are compared by identity, because a selection has one array for each. */
  @SuppressWarnings("ArrayRecordComponent")
  private record Key(int source, byte[] resource, byte[] metric, boolean hasStart) {}

  private interface ResourceVisitor {
    void visit(ReadSource source, SeriesIndex index, int resource);
  }

  private final ReadSession session;
  private final SearchBudget memory;
  private final IdentityHashMap<ReadSource, LongMap> resourcesByHash = new IdentityHashMap<>();

  /** Series are read in the order of their metrics and resources, so one entry suffices. */
  private Key key = new Key(-1, NO_PART, NO_PART, false);

  private final List<Sibling> siblings = new ArrayList<>();
  private final Map<Sibling, List<long[]>> timesOfSiblings = new HashMap<>();

  /**
   * The times and start times without a result. All series of a restarted process have the same.
   */
  private final Set<List<Long>> failed = new HashSet<>();

  /** The time of the oldest point, by a key without a metric. */
  private final Map<Key, Long> oldestTimes = new HashMap<>();

  /** The rows of the series that {@link #find} is testing. */
  private List<Sibling> witness = List.of();

  EarlierExports(ReadSession session, SearchBudget memory) {
    this.session = session;
    this.memory = memory;
  }

  /** See {@link SeriesScan.Reader#exportBefore}. */
  long before(SelectedSeries series, long unixNanos, long startUnixNanos) {
    if (!mayFollowExport(series, unixNanos)) {
      return NONE;
    }
    SeriesParts parts = series.parts();
    load(new Key(source(series, unixNanos), parts.resource(), parts.metric(), startUnixNanos != 0));
    List<Long> times = List.of(unixNanos, startUnixNanos);
    long export = failed.contains(times) ? NONE : find(unixNanos, startUnixNanos);
    if (export == NONE) {
      failed.add(times);
    }
    return export;
  }

  /** Whether the resource has an older point. Most new series belong to a new resource. */
  boolean mayFollowExport(SelectedSeries series, long unixNanos) {
    Key resource =
        new Key(source(series, unixNanos), series.part(PartKind.RESOURCE), NO_PART, false);
    return resource.source >= 0
        && oldestTimes.computeIfAbsent(resource, this::oldestTime) < unixNanos - EXPORT_NANOS;
  }

  /** The number of the source that has a point; -1 if there is none. */
  private int source(SelectedSeries series, long unixNanos) {
    for (int place = 0; place < series.placeCount(); place++) {
      ReadSource source = session.sources().get(series.sourceAt(place));
      int row = series.rowAt(place);
      if (source.firstTime(row) < unixNanos + NANOS_PER_MILLI
          && source.lastTime(row) >= unixNanos) {
        return series.sourceAt(place);
      }
    }
    return -1;
  }

  /** The rows of the witness of the export that was just found. */
  List<Sibling> witness() {
    return witness;
  }

  private long find(long time, long start) {
    List<Sibling> older =
        siblings.stream()
            .filter(one -> one.first < time - EXPORT_NANOS && one.last >= time - GAP_NANOS_MAX)
            .sorted(Comparator.comparing(one -> one.last < time - EXPORT_NANOS))
            .limit(WITNESSES_MAX)
            .toList();
    for (Sibling candidate : older) {
      witness = siblings.stream().filter(one -> one.identity == candidate.identity).toList();
      long together = nearest(time);
      long export = newestBefore(together);
      boolean isTogether =
          start == 0
              ? together / NANOS_PER_MILLI == time / NANOS_PER_MILLI && hasValue(together, 0)
              : Math.abs(together - time) < (together - export) / 2;
      // The first export that arrives can lack whole metrics, if a Collector has split it.
      if (isTogether
          && export > Math.max(start, time - GAP_NANOS_MAX)
          && (candidate.isSameMetric || witness.stream().anyMatch(one -> one.first < export))
          && hasValue(export, start)) {
        return hasLostSeries(export, time) ? NONE : export;
      }
    }
    return NONE;
  }

  /**
   * A process keeps its counters. If one ends where another begins, a Collector has probably
   * renamed it, or changed its attributes.
   */
  private boolean hasLostSeries(long export, long time) {
    long margin = (time - export) / 2;
    Set<Long> lost = new HashSet<>();
    siblings.stream()
        .filter(one -> Math.abs(one.last - export) < margin)
        .forEach(one -> lost.add(one.identity));
    siblings.stream()
        .filter(one -> !lost.isEmpty() && one.last >= export + margin)
        .forEach(one -> lost.remove(one.identity));
    return !lost.isEmpty();
  }

  /** The time of the witness's point that is nearest to a time. */
  private long nearest(long time) {
    long before = newestBefore(time + NANOS_PER_MILLI);
    return before == NONE ? NONE : Math.max(before, newestBefore(2 * time - before));
  }

  private long newestBefore(long end) {
    long newest = NONE;
    for (Sibling row : witness) {
      for (long[] times : timesOf(row)) {
        int found = Arrays.binarySearch(times, end);
        int next = found < 0 ? -found - 1 : found;
        newest = next > 0 ? Math.max(newest, times[next - 1]) : newest;
      }
    }
    return newest;
  }

  private List<long[]> timesOf(Sibling sibling) {
    if (timesOfSiblings.size() > 2 * WITNESSES_MAX) {
      timesOfSiblings.clear();
    }
    return timesOfSiblings.computeIfAbsent(
        sibling,
        _ -> {
          List<long[]> times = new ArrayList<>();
          sibling.source.times(sibling.row, times::add);
          return times;
        });
  }

  /**
   * @param start a start time of the process that must have sent the value; 0 for any process
   */
  private boolean hasValue(long time, long start) {
    List<SeriesPoints> runs = new ArrayList<>();
    witness.forEach(one -> one.source.read(one.row, false, runs::add));
    for (SeriesPoints points : runs) {
      int point = points.indexOf(time);
      if (point < points.size()
          && points.timeUnixNanos(point) == time
          && points.hasValue(point)
          && (start == 0 || Math.abs(points.startUnixNanos(point) - start) <= STARTUP_NANOS)) {
        return true;
      }
    }
    return false;
  }

  private long oldestTime(Key wanted) {
    memory.reserve(SIBLING_BYTES);
    LongSummaryStatistics times = new LongSummaryStatistics();
    forEachSource(
        wanted,
        (source, index, resource) -> {
          var _ =
              index.anySeries(
                  PartKind.RESOURCE,
                  resource,
                  row -> {
                    times.accept(source.firstTime(row));
                    return false;
                  });
        });
    return times.getMin();
  }

  private void load(Key wanted) {
    if (!wanted.equals(key)) {
      key = wanted;
      memory.release((long) SIBLING_BYTES * siblings.size());
      siblings.clear();
      failed.clear();
      timesOfSiblings.clear();
      forEachSource(wanted, this::addSiblings);
      memory.reserve((long) SIBLING_BYTES * siblings.size());
    }
  }

  /** Two consecutive exports are in one source, in adjacent ones, or among the copies. */
  private void forEachSource(Key wanted, ResourceVisitor visitor) {
    long hash = SeriesParts.hash(wanted.resource)[0];
    List<ReadSource> sources = session.sources();
    for (int number = 0; number < sources.size(); number++) {
      ReadSource source = sources.get(number);
      if ((Math.abs(number - wanted.source) <= 1 || source instanceof CopiedSource)
          && !session.warnings().isUnreachable(source)) {
        source.withIndex(index -> {
          int resource = resourcesByHash.computeIfAbsent(source, _ -> resources(index)).get(hash);
          if (resource != LongMap.ABSENT) {
            visitor.visit(source, index, resource);
          }
        });
      }
    }
    memory.checkTime();
  }

  private void addSiblings(ReadSource source, SeriesIndex index, int resource) {
    long metricHash = SeriesParts.hash(key.metric)[0];
    Map<Integer, Boolean> areCounters = new HashMap<>();
    var _ =
        index.anySeries(
            PartKind.RESOURCE,
            resource,
            row -> {
              long metric = hash(index, PartKind.METRIC, row);
              boolean isWanted =
                  metric == metricHash
                      || (key.hasStart
                          && areCounters.computeIfAbsent(
                              index.ordinal(PartKind.METRIC, row),
                              one ->
                                  SeriesParts.metric(index.part(PartKind.METRIC, one))
                                      .isCounter()));
              if (isWanted && source.isInRange(row)) {
                long identity =
                    (metric * 31 + hash(index, PartKind.SCOPE, row)) * 31
                        + hash(index, PartKind.ATTRIBUTES, row);
                siblings.add(
                    new Sibling(
                        source,
                        row,
                        source.firstTime(row),
                        source.lastTime(row),
                        metric == metricHash,
                        identity));
              }
              return false;
            });
  }

  private static long hash(SeriesIndex index, PartKind kind, int row) {
    return index.partHash(kind, index.ordinal(kind, row))[0];
  }

  private LongMap resources(SeriesIndex index) {
    LongMap ordinals = new LongMap(index.partCount(PartKind.RESOURCE));
    memory.reserve(ordinals.sizeBytes());
    for (int ordinal = 0; ordinal < index.partCount(PartKind.RESOURCE); ordinal++) {
      if (index.hasPart(PartKind.RESOURCE, ordinal)) {
        var _ = ordinals.putIfAbsent(index.partHash(PartKind.RESOURCE, ordinal)[0], ordinal);
      }
    }
    return ordinals;
  }
}
