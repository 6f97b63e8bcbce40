package io.heliograph.metricstore.read;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.metricstore.index.IndexCost;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.PartSet;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.LongMap;
import java.util.BitSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * An index in which the series outside a scope are undefined, so that no selection finds them. Its
 * terms and counts are not masked: a term may be shown only after one of its series is found.
 * Confined to the query thread.
 *
 * <p>A narrow query tests its few series one by one. A wide one would test mostly other teams'
 * series, so after enough tests the scope's own series are looked up in the postings.
 */
final class MaskedIndex implements SeriesIndex {
  private final SeriesIndex index;
  private final SeriesMask mask;

  /** The facts of the parts that were read, by ordinal and kind. */
  private LongMap facts = new LongMap(16);

  /** The visible series among the first {@link #resolvedSeries}, and their parts. */
  private final RoaringBitmap visible = new RoaringBitmap();

  private final PartSet visibleParts;
  private final Reservation memory;

  /** The metrics of the visible series; null until they are needed. */
  private @Nullable BitSet visibleMetrics;

  private int resolvedSeries;
  private long tests;

  MaskedIndex(SeriesIndex index, ServiceScope scope, SearchBudget budget) {
    this.memory = new Reservation(budget);
    this.index = index;
    this.mask = new SeriesMask(scope);
    this.visibleParts = new PartSet(index);
  }

  /** Call this if the index may have changed: late metadata gives a series another metric. */
  MaskedIndex refreshed() {
    visibleMetrics = null;
    return this;
  }

  void release() {
    memory.release();
  }

  @Override
  public boolean isDefined(int series) {
    return isResolved() ? visible.contains(series) : test(series);
  }

  private boolean test(int series) {
    tests++;
    return index.isDefined(series)
        && mask.contains(kind -> facts(kind, index.ordinal(kind, series)));
  }

  private int facts(PartKind kind, int ordinal) {
    long key = (long) ordinal * PartKind.COUNT + kind.index();
    int known = facts.get(key);
    if (known == LongMap.ABSENT) {
      known = mask.facts(kind, index.part(kind, ordinal));
      var _ = facts.putIfAbsent(key, known);
      memory.growTo(facts.sizeBytes());
    }
    return known;
  }

  /** Finds all visible series, once single tests have cost about as much. */
  private boolean isResolved() {
    if (resolvedSeries == 0) {
      if (tests <= index.partCount(PartKind.RESOURCE) + index.seriesCount() / IndexCost.PART) {
        return false;
      }
      mask.requiredParts(index, this::facts).forEachSeries(this::addIfVisible);
      resolvedSeries = index.seriesCount();
      facts = new LongMap(16);
      memory.release();
      memory.growTo(visible.getLongSizeInBytes() + visibleParts.sizeBytes());
    }
    // The head grows between the calls of one read.
    for (; resolvedSeries < index.seriesCount(); resolvedSeries++) {
      addIfVisible(resolvedSeries);
    }
    return true;
  }

  private void addIfVisible(int series) {
    if (test(series)) {
      visible.add(series);
      visibleParts.addPartsOf(series);
    }
  }

  private boolean isOfVisible(PartKind kind, int ordinal) {
    if (kind != PartKind.METRIC || index.isSorted()) {
      return visibleParts.contains(kind, ordinal);
    }
    if (visibleMetrics == null) {
      BitSet metrics = new BitSet();
      visible.forEach((int series) -> metrics.set(index.ordinal(kind, series)));
      visibleMetrics = metrics;
    }
    return visibleMetrics.get(ordinal);
  }

  @Override
  public boolean anySeries(PartKind kind, int ordinal, IntPredicate test) {
    return (!isResolved() || isOfVisible(kind, ordinal))
        && index.anySeries(kind, ordinal, series -> isDefined(series) && test.test(series));
  }

  /** Whether a visible series has the part. */
  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    return isResolved() ? isOfVisible(kind, ordinal) : anySeries(kind, ordinal, _ -> true);
  }

  @Override
  public int partCount(PartKind kind) {
    return index.partCount(kind);
  }

  @Override
  public byte[] part(PartKind kind, int ordinal) {
    return index.part(kind, ordinal);
  }

  @Override
  public long[] partHash(PartKind kind, int ordinal) {
    return index.partHash(kind, ordinal);
  }

  @Override
  public TermLookup terms(PartKind kind) {
    return index.terms(kind);
  }

  @Override
  public int seriesCount() {
    return index.seriesCount();
  }

  @Override
  public int seriesCount(PartKind kind, int ordinal) {
    return index.seriesCount(kind, ordinal);
  }

  @Override
  public boolean isSorted() {
    return index.isSorted();
  }

  @Override
  public int ordinal(PartKind kind, int series) {
    return index.ordinal(kind, series);
  }
}
