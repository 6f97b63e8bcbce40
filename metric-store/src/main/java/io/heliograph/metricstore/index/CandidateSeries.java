package io.heliograph.metricstore.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The series that have a part of each of several sets. It follows the postings of the set with the
 * fewest series, and tests these series against the other sets. Confined to one thread.
 */
public final class CandidateSeries {

  /** Above one candidate per this many series, a bitmap is smaller than a list of numbers. */
  private static final int SPARSE = Integer.SIZE;

  private final SeriesIndex index;
  private final List<PartSet> required = new ArrayList<>();
  private @Nullable PartSet leading;
  private int countMax;

  /** Begins with all defined series. */
  public CandidateSeries(SeriesIndex index) {
    this.index = index;
    this.countMax = index.seriesCount();
  }

  /** Excludes the series without any of these parts. Sets are tested in the order of the calls. */
  public void require(PartSet parts) {
    required.add(parts);
    int count = parts.seriesCount(countMax);
    if (count < countMax) {
      countMax = count;
      leading = parts;
    }
  }

  /** An upper bound of the number of candidates. */
  public int countMax() {
    return countMax;
  }

  /** The memory of the sets, and an upper bound of the memory that {@link #find} needs. */
  public long sizeBytes() {
    return required.stream().mapToLong(PartSet::sizeBytes).sum()
        + 3L * Integer.BYTES * Math.min(countMax, index.seriesCount() / SPARSE);
  }

  /** The candidates' number, and a stream of them in ascending order. */
  public record Found(int count, IntStream series) {}

  public Found find() {
    if (countMax < index.seriesCount() / SPARSE) {
      IntStream.Builder found = IntStream.builder();
      collect(found);
      int[] series = found.build().toArray();
      Arrays.sort(series);
      return new Found(series.length, Arrays.stream(series));
    }
    BitSet found = new BitSet(index.seriesCount());
    collect(found::set);
    return new Found(found.cardinality(), found.stream());
  }

  private void collect(IntConsumer sink) {
    PartSet first = leading;
    PartSet[] others = required.stream().filter(set -> !set.equals(first)).toArray(PartSet[]::new);
    if (first != null) {
      first.forEachSeries(series -> emitIfInAll(others, series, sink));
      return;
    }
    for (int series = 0; series < countMax; series++) {
      if (index.isDefined(series)) {
        emitIfInAll(others, series, sink);
      }
    }
  }

  private static void emitIfInAll(PartSet[] sets, int series, IntConsumer sink) {
    for (PartSet set : sets) {
      if (!set.hasPartOf(series)) {
        return;
      }
    }
    sink.accept(series);
  }
}
