package io.heliograph.tracestore.red;

import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import java.util.Optional;

/** Reads the groups of a {@link RedTable} sequentially. Confined to one thread. */
public final class RedRows {

  private final LongColumn spans;
  private final LongColumn errors;
  private final LongColumn durations;
  private final BucketList.Reader buckets;
  private int group;

  public RedRows(PageReader page, RedColumns columns) {
    spans = page.longs(columns.spans());
    errors = page.longs(columns.errors());
    durations = page.longs(columns.duration());
    BytesColumn list = page.bytes(columns.buckets());
    buckets = new BucketList.Reader(list.data(), list.count() == 0 ? 0 : list.start(0));
  }

  /** Adds the next group to {@code sum}, or skips the group if the sum is absent. */
  public void next(Optional<Red> sum) {
    sum.ifPresent(red -> red.include(spans.at(group), errors.at(group), durations.at(group)));
    int stored = 0;
    long inBucket = 0;
    for (long left = spans.at(group); left > 0; left--) {
      int gap = buckets.nextGap();
      if (gap > 0) {
        add(sum, stored, inBucket);
        inBucket = 0;
      }
      stored += gap;
      inBucket++;
    }
    add(sum, stored, inBucket);
    group++;
  }

  private static void add(Optional<Red> sum, int stored, long count) {
    if (sum.isEmpty() || count == 0) {
      return;
    }
    if (stored == BucketList.ZERO) {
      sum.get().includeZeros(count);
    } else {
      sum.get().includeBucket(BucketList.bucket(stored), count);
    }
  }
}
