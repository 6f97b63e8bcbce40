package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.index.CountingSort;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.Arrays;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.IntStream;

/** Iterates over the series of one source in merge order. Confined to one thread. */
final class MergeInput implements Comparable<MergeInput> {

  private final int number;
  private final MergeSource source;
  private final List<MergedParts> parts;

  /** The series in merge order. */
  private final PrimitiveIterator.OfInt order;

  /** The next series, or -1 at the end. */
  private int next;

  /** The merged ordinals of the next series' parts. */
  private int[] key = new int[0];

  /**
   * @param number the source's number; of two inputs at the same series, the lower number sorts
   *     first
   * @param parts by kind
   */
  MergeInput(int number, MergeSource source, List<MergedParts> parts) {
    this.number = number;
    this.source = source;
    this.parts = parts;
    // Merged parts are sorted by their bytes, and so are the parts of a sorted source.
    IntStream series = source.series();
    order =
        (source.index().isSorted() ? series : Arrays.stream(sorted(series.toArray()))).iterator();
    advance();
  }

  /** Radix-sorts by metric, resource, scope and attributes, least significant key first. */
  private int[] sorted(int[] series) {
    int[] sorted = series;
    for (PartKind kind : PartKind.all().reverse()) {
      sorted = CountingSort.sort(sorted, each -> map(kind, each), parts.get(kind.index()).count());
    }
    return sorted;
  }

  private int map(PartKind kind, int series) {
    return parts.get(kind.index()).map(number, source.index().ordinal(kind, series));
  }

  private void advance() {
    next = order.hasNext() ? order.nextInt() : -1;
    if (!isAtEnd()) {
      key = new int[PartKind.COUNT];
      for (PartKind kind : PartKind.all()) {
        key[kind.index()] = map(kind, next);
      }
    }
  }

  boolean isAtEnd() {
    return next < 0;
  }

  /** The key of the next series. Must not be modified. */
  int[] key() {
    return key;
  }

  /** Reads the points of the next series and advances. */
  SeriesPoints read() {
    SeriesPoints points = source.read(next);
    advance();
    return points;
  }

  @Override
  public int compareTo(MergeInput other) {
    int byKey = Arrays.compare(key, other.key);
    return byKey != 0 ? byKey : Integer.compare(number, other.number);
  }
}
