package io.heliograph.metricstore.read;

import com.google.common.primitives.Bytes;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import java.util.BitSet;

/**
 * An index in which the series outside a scope are undefined, so that no selection finds them.
 * Confined to the query thread.
 */
final class MaskedIndex implements SeriesIndex {
  private final SeriesIndex index;
  private final SeriesMask mask;

  /** By kind and ordinal, the complement of each part's facts; 0 until they are read. */
  private final byte[][] facts = new byte[PartKind.COUNT][0];

  /** The metrics with a visible series among the first {@link #checkedSeries}. */
  private final BitSet metrics = new BitSet();

  private int checkedSeries;

  MaskedIndex(SeriesIndex index, ServiceScope scope) {
    this.index = index;
    this.mask = new SeriesMask(scope);
  }

  @Override
  public boolean isDefined(int series) {
    return index.isDefined(series) && mask.contains(kind -> facts(kind, series));
  }

  private int facts(PartKind kind, int series) {
    int ordinal = index.ordinal(kind, series);
    byte[] known = Bytes.ensureCapacity(facts[kind.index()], ordinal + 1, ordinal);
    facts[kind.index()] = known;
    if (known[ordinal] == 0) {
      known[ordinal] = (byte) ~mask.facts(kind, index.part(kind, ordinal));
    }
    return ~known[ordinal];
  }

  /** Only metrics can be listed. Other parts must be reached through their series. */
  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    for (int count = index.seriesCount(); checkedSeries < count; checkedSeries++) {
      if (index.isDefined(checkedSeries)) {
        int metric = index.ordinal(PartKind.METRIC, checkedSeries);
        if (!metrics.get(metric) && isDefined(checkedSeries)) {
          metrics.set(metric);
        }
      }
    }
    return kind == PartKind.METRIC && metrics.get(ordinal);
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
  public boolean isSorted() {
    return index.isSorted();
  }

  @Override
  public int ordinal(PartKind kind, int series) {
    return index.ordinal(kind, series);
  }
}
