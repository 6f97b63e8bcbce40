package io.heliograph.storage.rollup;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;

/** Deletions for tests that edit a summary without a store. */
public final class TestSlices {

  private TestSlices() {}

  /** A deletion in a slice with the times 0 to 99, whose partition has no other rollups. */
  public static SliceDeletion deletion(Filter filter, TimeRange range) {
    return new SliceDeletion(new EntryFilter(filter), range, TestSlices::emptyHour, 0, 99);
  }

  private static <S> SliceDeletion.Hour<S> emptyHour(RollupKind<S> kind, long unixNanos) {
    return new SliceDeletion.Hour<>(kind.newSummary(), kind.newSummary());
  }
}
