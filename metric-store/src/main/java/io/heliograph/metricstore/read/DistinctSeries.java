package io.heliograph.metricstore.read;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.ByteHash;
import io.heliograph.storage.table.LongMap;

/**
 * Detects duplicate series across indexes by a 64-bit hash. With a million series, the chance of
 * any collision is about one in thirty million. Confined to one thread.
 */
public final class DistinctSeries {

  private static final long SEED = 0x9E3779B97F4A7C15L;

  private final LongMap hashes = new LongMap(1 << 9);
  private final Reservation memory;

  public DistinctSeries(SearchBudget budget) {
    this.memory = new Reservation(budget);
  }

  public int count() {
    return hashes.size();
  }

  /** Adds a series. Returns false if it was already present. */
  public boolean add(SeriesIndex index, int series) {
    long hash = SEED;
    for (PartKind kind : PartKind.all()) {
      hash = ByteHash.hash(index.partHash(kind, index.ordinal(kind, series))[0], hash);
    }
    boolean isNew = hashes.putIfAbsent(hash, 0) == LongMap.ABSENT;
    memory.growTo(hashes.sizeBytes());
    return isNew;
  }
}
