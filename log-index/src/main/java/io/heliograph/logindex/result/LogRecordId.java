package io.heliograph.logindex.result;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The permanent ID of a log record: its position in the ingest log. Ordered by log partition, then
 * by arrival.
 *
 * @param partition number of the log partition
 * @param offset offset of the frame that contained the record
 * @param index zero-based index of the record in that frame
 */
public record LogRecordId(int partition, long offset, int index)
    implements Comparable<LogRecordId> {

  private static final Pattern TEXT = Pattern.compile("(\\d{1,9})-(\\d{1,18})-(\\d{1,9})");

  public LogRecordId {
    checkArgument(partition >= 0, "invalid log partition: %s (expected: >= 0)", partition);
    checkArgument(offset >= 0, "invalid log offset: %s (expected: >= 0)", offset);
    checkArgument(index >= 0, "invalid index in the frame: %s (expected: >= 0)", index);
  }

  /**
   * Parses the output of {@link #toString}.
   *
   * @throws IllegalArgumentException if {@code text} is not a record ID
   */
  public static LogRecordId parse(String text) {
    Matcher matcher = TEXT.matcher(text);
    checkArgument(
        matcher.matches(),
        "invalid log record id: %s (expected: an ID from a query response)",
        text);
    return new LogRecordId(
        Integer.parseInt(matcher.group(1)),
        Long.parseLong(matcher.group(2)),
        Integer.parseInt(matcher.group(3)));
  }

  @Override
  public int compareTo(LogRecordId other) {
    int byPartition = Integer.compare(partition, other.partition);
    if (byPartition != 0) {
      return byPartition;
    }
    int byOffset = Long.compare(offset, other.offset);
    return byOffset != 0 ? byOffset : Integer.compare(index, other.index);
  }

  /** The opaque string form used by clients. */
  @Override
  public String toString() {
    return partition + "-" + offset + "-" + index;
  }
}
