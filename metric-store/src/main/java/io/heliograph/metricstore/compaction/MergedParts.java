package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.wire.Longs;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * The distinct parts of one kind in several sources, numbered in the order of their bytes. The
 * parts stay in the sources: this class holds only their ordinals. Confined to one thread.
 */
final class MergedParts {

  private final PartKind kind;
  private final List<SeriesIndex> indexes;

  /** By source and its ordinal: the merged ordinal. */
  private final int[][] mapped;

  /**
   * By merged ordinal: a source with the part in the high half, and its ordinal in the low half.
   */
  private final Longs origins = new Longs();

  /** Iterates over the parts of a source in the order of their bytes. */
  private final class Cursor implements Comparable<Cursor> {
    final int source;
    final PrimitiveIterator.OfInt ordinals;
    int ordinal;
    byte[] part = {};

    Cursor(int source, IntStream ordinals) {
      this.source = source;
      this.ordinals = ordinals.iterator();
    }

    void advance(PriorityQueue<Cursor> queue) {
      if (ordinals.hasNext()) {
        ordinal = ordinals.nextInt();
        part = indexes.get(source).part(kind, ordinal);
        queue.add(this);
      }
    }

    @Override
    public int compareTo(Cursor other) {
      int order = Arrays.compareUnsigned(part, other.part);
      return order != 0 ? order : Integer.compare(source, other.source);
    }
  }

  MergedParts(PartKind kind, List<MergeSource> sources) {
    this.kind = kind;
    indexes = sources.stream().map(MergeSource::index).toList();
    mapped = new int[sources.size()][];
    PriorityQueue<Cursor> queue = new PriorityQueue<>();
    for (int source = 0; source < mapped.length; source++) {
      mapped[source] = new int[indexes.get(source).partCount(kind)];
      new Cursor(source, inOrder(sources.get(source))).advance(queue);
    }
    byte[] previous = null;
    while (!queue.isEmpty()) {
      Cursor least = queue.remove();
      if (!Arrays.equals(previous, least.part)) {
        origins.add(((long) least.source << Integer.SIZE) | least.ordinal);
        previous = least.part;
      }
      mapped[least.source][least.ordinal] = origins.size() - 1;
      least.advance(queue);
    }
  }

  private IntStream inOrder(MergeSource source) {
    SeriesIndex index = source.index();
    if (index.isSorted()) {
      return IntStream.range(0, index.partCount(kind));
    }
    BitSet used = new BitSet();
    source.series().forEach(series -> used.set(index.ordinal(kind, series)));
    int[] ordinals = used.stream().toArray();
    PartSorter.sort(ordinals, ordinal -> index.part(kind, ordinal));
    return Arrays.stream(ordinals);
  }

  int count() {
    return origins.size();
  }

  /** Reads a part from a source, which is cheap for ascending ordinals. */
  byte[] part(int ordinal) {
    long origin = origins.at(ordinal);
    return indexes.get((int) (origin >>> Integer.SIZE)).part(kind, (int) origin);
  }

  int map(int source, int ordinal) {
    return mapped[source][ordinal];
  }
}
