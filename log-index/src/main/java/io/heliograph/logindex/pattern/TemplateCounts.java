package io.heliograph.logindex.pattern;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.storage.table.Counts;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The counts and times of the records of one template. Confined to one thread at a time. */
final class TemplateCounts {

  private static final int OVERHEAD_BYTES = 240;
  private static final int NONE = -1;
  private static final int SEVERITIES = SeverityRange.values().length;

  final long[] bySeverity = new long[SEVERITIES];

  /** Number of time buckets. */
  private int buckets;

  /** Not tracked separately: {@link #sizeBytes} includes its memory. */
  private Counts byTime = new Counts(bytes -> {});

  long count;

  /** Number of records in the baseline range. */
  long baselineCount;

  /** Number of records examined in both ranges. */
  long lookedAt;

  long firstUnixNanos = Long.MAX_VALUE;

  /** The latest record among the finished pages. */
  @Nullable RecordKey last;

  /** The time and row of the latest record in the current page. */
  private long lastUnixNanos;

  private int lastRow = NONE;

  TemplateCounts(int buckets) {
    this.buckets = buckets;
  }

  int buckets() {
    return buckets;
  }

  /** Counts per time bucket. */
  long[] byTime() {
    long[] all = new long[buckets];
    Arrays.setAll(all, byTime::at);
    return all;
  }

  /**
   * Adds a record. A page's records must be added in arrival order.
   *
   * @param weight number of records that it represents
   */
  void add(int row, long timeUnixNanos, int severity, int bucket, long weight) {
    lookedAt++;
    count += weight;
    bySeverity[severity] += weight;
    byTime.add(bucket, weight);
    firstUnixNanos = Math.min(firstUnixNanos, timeUnixNanos);
    if (lastRow == NONE || timeUnixNanos >= lastUnixNanos) {
      lastRow = row;
      lastUnixNanos = timeUnixNanos;
    }
  }

  /** Adds the records of a summary's cell. */
  void add(SummaryCounts counts, int cell, int severity, int bucket) {
    long records = counts.count(cell);
    lookedAt += records;
    count += records;
    bySeverity[severity] += records;
    byTime.add(bucket, records);
    firstUnixNanos = Math.min(firstUnixNanos, counts.firstUnixNanos(cell));
    last = later(last, counts.last(cell));
  }

  /** See {@link TemplateTable#moveBuckets}. */
  void moveBuckets(int first, int total) {
    long[] counts = byTime();
    byTime = new Counts(bytes -> {});
    buckets = total;
    for (int bucket = 0; bucket < counts.length; bucket++) {
      byTime.add(first + bucket, counts[bucket]);
    }
  }

  /** Finishes the current page. */
  void end(MatchedPage page) {
    if (lastRow != NONE) {
      last = later(last, page.key(lastRow));
      lastRow = NONE;
    }
  }

  /** Adds a record of the baseline range. */
  void addBaseline(long weight) {
    lookedAt++;
    baselineCount += weight;
  }

  /** Adds the records of a summary's cell in the baseline range. */
  void addBaseline(SummaryCounts counts, int cell) {
    lookedAt += counts.count(cell);
    baselineCount += counts.count(cell);
  }

  void add(TemplateCounts other) {
    lookedAt += other.lookedAt;
    count += other.count;
    baselineCount += other.baselineCount;
    for (int severity = 0; severity < bySeverity.length; severity++) {
      bySeverity[severity] += other.bySeverity[severity];
    }
    byTime.add(other.byTime);
    firstUnixNanos = Math.min(firstUnixNanos, other.firstUnixNanos);
    if (other.last != null) {
      last = later(last, other.last);
    }
  }

  private static RecordKey later(@Nullable RecordKey one, RecordKey other) {
    return one == null || other.compareTo(one) > 0 ? other : one;
  }

  /** Approximate memory use. */
  long sizeBytes() {
    return OVERHEAD_BYTES + (long) Long.BYTES * (SEVERITIES + buckets);
  }

  void writeTo(ByteOutput out) {
    out.varint(buckets);
    for (int bucket = 0; bucket < buckets; bucket++) {
      out.varint(byTime.at(bucket));
    }
    Arrays.stream(bySeverity).forEach(out::varint);
    out.varint(baselineCount);
    out.varint(lookedAt);
    out.u8(last == null ? 0 : 1);
    if (last != null) {
      out.u64(firstUnixNanos);
      out.u64(last.orderUnixNanos());
      out.varint(last.partition());
      out.varint(last.offset());
      out.varint(last.index());
    }
  }

  static TemplateCounts readFrom(ByteInput in) {
    TemplateCounts read = new TemplateCounts(in.count());
    for (int bucket = 0; bucket < read.buckets; bucket++) {
      long records = in.varint();
      if (records != 0) {
        read.byTime.add(bucket, records);
      }
    }
    Arrays.setAll(read.bySeverity, _ -> in.varint());
    read.count = Arrays.stream(read.bySeverity).sum();
    read.baselineCount = in.varint();
    read.lookedAt = in.varint();
    if (in.u8() != 0) {
      read.firstUnixNanos = in.u64();
      read.last = new RecordKey(in.u64(), in.size(), in.varint(), in.size());
    }
    return read;
  }
}
