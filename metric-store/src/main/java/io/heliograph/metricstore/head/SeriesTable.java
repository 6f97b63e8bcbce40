package io.heliograph.metricstore.head;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesOfParts;
import io.heliograph.storage.table.SlotTable;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * The series of a generation: their parts by number, and their numbers by parts. Arrays of parts
 * hold ordinals by kind. Guarded by the generation's lock.
 */
final class SeriesTable {

  private static final int METRIC = PartKind.METRIC.index();
  private static final int ATTRIBUTES = PartKind.ATTRIBUTES.index();
  static final int RECENT_DIVISOR = 8;

  private final MetricVariants metrics;
  private final IntColumn[] ordinals = new IntColumn[PartKind.COUNT];

  /** The numbers whose definitions were in a corrupt increment. */
  private final BitSet lost = new BitSet();

  /** See {@link ReplicaSeries}. */
  private final BitSet copies = new BitSet();

  /** By attributes: their first series, plus one. Most have no other, and need no hash table. */
  private final IntColumn firstOfAttributes = new IntColumn();

  private final SlotTable others = new SlotTable();

  /** Lists each series under its first metric. */
  private final SeriesOfParts postings = new SeriesOfParts();

  /** By metric: the series that it got from {@link #describe}. */
  private final Map<Integer, RoaringBitmap> described = new HashMap<>();

  private int size;

  /** The first of the newest series; see {@link SeriesLimits#metricLimit}. */
  private int firstRecent;

  SeriesTable(MetricVariants metrics) {
    this.metrics = metrics;
    Arrays.setAll(ordinals, _ -> new IntColumn());
  }

  int size() {
    return size;
  }

  boolean isDefined(int series) {
    return series < size && !lost.get(series);
  }

  int ordinal(PartKind kind, int series) {
    return ordinals[kind.index()].at(series);
  }

  boolean consistsOf(int series, int[] parts) {
    return ordinals[METRIC].at(series) == parts[METRIC] && hasLabels(series, parts);
  }

  private boolean hasLabels(int series, int[] parts) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      if (kind != METRIC && ordinals[kind].at(series) != parts[kind]) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the series with these parts; otherwise the oldest that differs only in its variant of
   * the metric; otherwise -1.
   *
   * @param parts its metric is -1 for a new variant
   * @param group the metric's group of variants
   */
  int find(int[] parts, int group) {
    int first = firstOfAttributes.atOrZero(parts[ATTRIBUTES]) - 1;
    if (first < 0 || consistsOf(first, parts)) {
      return first;
    }
    int variant = isVariant(first, parts, group) ? first : -1;
    int hash = hash(parts, group);
    for (int slot = others.first(hash); others.isTaken(slot); slot = others.next(slot)) {
      int series = others.number(slot);
      if (others.hash(slot) == hash && isVariant(series, parts, group)) {
        if (ordinals[METRIC].at(series) == parts[METRIC]) {
          return series;
        }
        variant = variant < 0 ? series : Math.min(variant, series);
      }
    }
    return variant;
  }

  private boolean isVariant(int series, int[] parts, int group) {
    return metrics.group(ordinals[METRIC].at(series)) == group && hasLabels(series, parts);
  }

  private static int hash(int[] parts, int group) {
    long hash = 0;
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      hash = (hash ^ (kind == METRIC ? group : parts[kind])) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    return (int) hash;
  }

  /** Adds a series with the next number. */
  void add(int[] parts, boolean isCopy) {
    int series = size++;
    copies.set(series, isCopy);
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      ordinals[kind].set(series, parts[kind]);
    }
    if (firstOfAttributes.atOrZero(parts[ATTRIBUTES]) == 0) {
      firstOfAttributes.set(parts[ATTRIBUTES], series + 1);
    } else {
      others.add(hash(parts, metrics.group(parts[METRIC])), series);
    }
    postings.add(series, parts);
    metrics.addSeries(parts[METRIC], 1);
    if (!isCopy) {
      metrics.addToGroup(parts[METRIC]);
    }
    for (; firstRecent < size - size / RECENT_DIVISOR; firstRecent++) {
      if (isDefined(firstRecent) && !copies.get(firstRecent)) {
        metrics.addOlderSeries(ordinals[METRIC].at(firstRecent));
      }
    }
  }

  /** Leaves the next number undefined. */
  void skip() {
    for (IntColumn column : ordinals) {
      column.set(size, 0);
    }
    lost.set(size++);
  }

  /** Gives a series without metadata another variant of its metric. */
  void describe(int series, int metric) {
    metrics.addSeries(ordinals[METRIC].at(series), -1);
    metrics.addSeries(metric, 1);
    ordinals[METRIC].replace(series, metric);
    described.computeIfAbsent(metric, _ -> new RoaringBitmap()).add(series);
  }

  int count(PartKind kind, int ordinal) {
    return kind == PartKind.METRIC ? metrics.seriesOf(ordinal) : postings.count(kind, ordinal);
  }

  /** See {@link SeriesIndex#anySeries}. */
  boolean anySeries(PartKind kind, int ordinal, IntPredicate test) {
    int count = count(kind, ordinal);
    if (count < postings.count(kind, ordinal)) {
      return count > 0
          && postings.anySeries(
              kind, ordinal, series -> ordinal(kind, series) == ordinal && test.test(series));
    }
    RoaringBitmap gained = kind == PartKind.METRIC ? described.get(ordinal) : null;
    return postings.anySeries(kind, ordinal, test)
        || (gained != null && gained.stream().anyMatch(test));
  }

  /** The ordinals by kind, unaffected by later changes. */
  IntColumn[] snapshot() {
    IntColumn[] snapshot = ordinals.clone();
    snapshot[METRIC] = ordinals[METRIC].snapshot();
    return snapshot;
  }

  long sizeBytes() {
    return PartKind.COUNT * ordinals[METRIC].sizeBytes()
        + firstOfAttributes.sizeBytes()
        + others.sizeBytes()
        + postings.sizeBytes();
  }
}
