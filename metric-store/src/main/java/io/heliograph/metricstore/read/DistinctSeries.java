package io.heliograph.metricstore.read;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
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
    boolean isNew = hashes.putIfAbsent(hash(index, series), 0) == LongMap.ABSENT;
    memory.growTo(hashes.sizeBytes());
    return isNew;
  }

  /** A hash of a series' identity. It is equal in all indexes, and on all servers. */
  static long hash(SeriesIndex index, int series) {
    long hash = mix(index, PartKind.METRIC, series, SEED);
    hash = mix(index, PartKind.RESOURCE, series, hash);
    hash = mix(index, PartKind.SCOPE, series, hash);
    return mix(index, PartKind.ATTRIBUTES, series, hash);
  }

  private static long mix(SeriesIndex index, PartKind kind, int series, long hash) {
    return ByteHash.hash(index.partHash(kind, index.ordinal(kind, series))[0], hash);
  }

  /** Releases the memory reservation. */
  void release() {
    memory.release();
  }
}
