package io.heliograph.metricstore.index;

import io.heliograph.storage.budget.Reservation;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.roaringbitmap.RoaringBitmap;

/**
 * Some parts of an index, of any kinds. It stands for the series that have at least one of them.
 * Confined to one thread.
 */
public final class PartSet {

  private final SeriesIndex index;
  private final RoaringBitmap[] ordinals = new RoaringBitmap[PartKind.COUNT];

  public PartSet(SeriesIndex index) {
    this.index = index;
    Arrays.setAll(ordinals, _ -> new RoaringBitmap());
  }

  public void add(PartKind kind, int ordinal) {
    ordinals[kind.index()].add(ordinal);
  }

  /** Adds the four parts of a series. */
  public void addPartsOf(int series) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      ordinals[kind].add(index.ordinal(PartKind.all().get(kind), series));
    }
  }

  public boolean contains(PartKind kind, int ordinal) {
    return ordinals[kind.index()].contains(ordinal);
  }

  /** The ordinals of one kind, in ascending order. */
  public int[] ordinals(PartKind kind) {
    return ordinals[kind.index()].toArray();
  }

  /** The approximate memory used. */
  public long sizeBytes() {
    return Arrays.stream(ordinals).mapToLong(RoaringBitmap::getLongSizeInBytes).sum();
  }

  /**
   * A dictionary that has the terms of the set's parts, and possibly those of others. Searching the
   * index's postings for a few parts takes longer than indexing these parts again.
   *
   * @param memory grows to the size of a new dictionary
   */
  public TermLookup terms(PartKind kind, Reservation memory) {
    if (ordinals[kind.index()].getCardinality() * IndexCost.PART > index.partCount(kind)) {
      return index.terms(kind);
    }
    GrowingTerms terms = new GrowingTerms();
    TermExtractor extractor = new TermExtractor();
    for (int ordinal : ordinals(kind)) {
      extractor.extract(
          kind, index.part(kind, ordinal), (term, length) -> terms.add(term, length, ordinal));
      memory.growTo(terms.sizeBytes());
    }
    return terms;
  }

  /** Whether a series has one of the parts. */
  public boolean hasPartOf(int series) {
    return hasPartOf(series, PartKind.COUNT);
  }

  /** Considers only the first kinds. */
  private boolean hasPartOf(int series, int kinds) {
    for (int kind = 0; kind < kinds; kind++) {
      if (!ordinals[kind].isEmpty()
          && ordinals[kind].contains(index.ordinal(PartKind.all().get(kind), series))) {
        return true;
      }
    }
    return false;
  }

  /** An upper bound of the number of series, or {@code max} if that is less. */
  public int seriesCount(int max) {
    if (Arrays.stream(ordinals).mapToLong(RoaringBitmap::getCardinality).sum() >= max) {
      return max;
    }
    long count = 0;
    for (PartKind kind : PartKind.all()) {
      var parts = ordinals[kind.index()].getIntIterator();
      while (parts.hasNext() && count < max) {
        count += index.seriesCount(kind, parts.next());
      }
    }
    return (int) Math.min(count, max);
  }

  /** Visits each defined series once, in no particular order. */
  public void forEachSeries(IntConsumer visitor) {
    for (PartKind kind : PartKind.all()) {
      IntPredicate visit =
          series -> {
            if (!hasPartOf(series, kind.index())) {
              visitor.accept(series);
            }
            return false;
          };
      for (var parts = ordinals[kind.index()].getIntIterator(); parts.hasNext(); ) {
        var _ = index.anySeries(kind, parts.next(), visit);
      }
    }
  }
}
