package io.heliograph.tracestore.red;

import io.heliograph.storage.page.ColumnKey;

/**
 * The columns of a page table with one row per group of spans.
 *
 * @param spans per group: the span count
 * @param errors per group: the number of spans with status error
 * @param duration per group: total duration in nanoseconds, counting negative durations as 0
 * @param buckets a single value: the duration bucket of every span, group by group, encoded by
 *     {@link BucketList}
 */
public record RedColumns(ColumnKey spans, ColumnKey errors, ColumnKey duration, ColumnKey buckets) {

  public static RedColumns of(String table) {
    return new RedColumns(
        ColumnKey.intrinsic(table + ".spans"),
        ColumnKey.intrinsic(table + ".errors"),
        ColumnKey.intrinsic(table + ".duration"),
        ColumnKey.intrinsic(table + ".buckets"));
  }
}
