package io.heliograph.tracestore.red;

import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import java.util.Arrays;

/**
 * Aggregates groups of a page's spans. The sums are stored in the page, so no separate state has to
 * be kept consistent with it. Confined to the thread of its page builder.
 */
public final class RedTable {

  private final LongColumnBuilder spanColumn;
  private final LongColumnBuilder errorColumn;
  private final LongColumnBuilder durationColumn;
  private final BytesColumnBuilder bucketColumn;

  private int[] spans = new int[16];
  private int[] errors = new int[16];
  private long[] durations = new long[16];
  private int groupCount;

  /** The group and the bucket of each span counted. */
  private int[] groups = new int[256];

  private short[] buckets = new short[256];
  private int size;

  public RedTable(PageBuilder page, RedColumns columns) {
    spanColumn = page.longs(columns.spans());
    errorColumn = page.longs(columns.errors());
    durationColumn = page.longs(columns.duration());
    bucketColumn = page.bytes(columns.buckets());
    page.onClear(this::clear);
  }

  /** Counts a span. Groups must be numbered from 0 in order of first appearance. */
  public void count(int group, boolean isError, long nanos) {
    if (group == groupCount) {
      addGroup();
    }
    if (size == groups.length) {
      groups = Arrays.copyOf(groups, 2 * size);
      buckets = Arrays.copyOf(buckets, 2 * size);
    }
    spans[group]++;
    errors[group] += isError ? 1 : 0;
    durations[group] += Math.max(0, nanos);
    groups[size] = group;
    buckets[size] = nanos <= 0 ? BucketList.ZERO : BucketList.stored(DurationBuckets.of(nanos));
    size++;
  }

  private void addGroup() {
    if (groupCount == spans.length) {
      spans = Arrays.copyOf(spans, 2 * groupCount);
      errors = Arrays.copyOf(errors, 2 * groupCount);
      durations = Arrays.copyOf(durations, 2 * groupCount);
    }
    groupCount++;
  }

  /** Writes the sums in the order of the groups. */
  public void finish() {
    int[] ends = new int[groupCount];
    short[] byGroup = bucketsByGroup(ends);
    BucketList list = new BucketList(size);
    for (int group = 0; group < groupCount; group++) {
      spanColumn.add(spans[group]);
      errorColumn.add(errors[group]);
      durationColumn.add(durations[group]);
      int from = ends[group] - spans[group];
      Arrays.sort(byGroup, from, ends[group]);
      list.add(byGroup, from, ends[group]);
    }
    list.writeTo(bucketColumn);
  }

  /**
   * The buckets of each group's spans, group by group.
   *
   * @param ends receives the end index of each group
   */
  private short[] bucketsByGroup(int[] ends) {
    for (int group = 1; group < groupCount; group++) {
      ends[group] = ends[group - 1] + spans[group - 1];
    }
    short[] byGroup = new short[size];
    for (int i = 0; i < size; i++) {
      byGroup[ends[groups[i]]++] = buckets[i];
    }
    return byGroup;
  }

  private void clear() {
    Arrays.fill(spans, 0, groupCount, 0);
    Arrays.fill(errors, 0, groupCount, 0);
    Arrays.fill(durations, 0, groupCount, 0);
    groupCount = 0;
    size = 0;
  }
}
