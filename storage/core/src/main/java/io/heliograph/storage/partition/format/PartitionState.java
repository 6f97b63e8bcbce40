package io.heliograph.storage.partition.format;

import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.storage.index.PageSummary;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The state of a partition at a commit; kept as the user data of the Lucene commit. Immutable.
 *
 * @param endOffset exclusive end of the frames whose rows are in the partition
 * @param pageFileLength length of the page file, without a footer
 * @param pages pages in the page file
 * @param removedPages the pages in the file that are no longer in the partition
 * @param rows rows in the partition
 * @param minTimeUnixNanos earliest event time, {@link Long#MAX_VALUE} without rows
 * @param maxTimeUnixNanos latest event time, {@link Long#MIN_VALUE} without rows
 * @param frames the frames that have rows in the partition
 * @param isClosed whether the partition accepts no more rows
 */
public record PartitionState(
    long endOffset,
    long pageFileLength,
    int pages,
    int removedPages,
    long rows,
    long minTimeUnixNanos,
    long maxTimeUnixNanos,
    PartitionFrames frames,
    boolean isClosed) {

  /** Version of the partition as a whole: directory, page file, index and this state. */
  static final int FORMAT_VERSION = 5;

  private static final String FORMAT = "format";
  private static final String END = "log.end";
  private static final String LENGTH = "pages.length";
  private static final String PAGES = "pages";
  private static final String REMOVED_PAGES = "pages.removed";
  private static final String ROWS = "rows";
  private static final String TIME_MIN = "time.min";
  private static final String TIME_MAX = "time.max";
  private static final String RECEIVED_START = "received.start";
  private static final String RECEIVED_FIRST = "received.first";
  private static final String RECEIVED_LAST = "received.last";
  private static final String PAYLOAD_BYTES = "payload.bytes";
  private static final String CLOSED = "closed";

  /** The state of a new partition. */
  public static PartitionState empty(PartitionId id) {
    return new PartitionState(
        id.startOffset(),
        PageFileLayout.FILE_HEADER_LENGTH,
        0,
        0,
        0,
        Long.MAX_VALUE,
        Long.MIN_VALUE,
        PartitionFrames.NONE,
        false);
  }

  /** Returns the state after appending a page, given the new length of the page file. */
  public PartitionState with(PageSummary page, long newLength) {
    return new PartitionState(
        endOffset,
        newLength,
        pages + 1,
        removedPages,
        rows + page.rowCount(),
        Math.min(minTimeUnixNanos, page.minTimeUnixNanos()),
        Math.max(maxTimeUnixNanos, page.maxTimeUnixNanos()),
        frames,
        isClosed);
  }

  /** Returns a copy with a new end offset, frames and closed flag. */
  public PartitionState upTo(long offset, PartitionFrames newFrames, boolean closed) {
    return new PartitionState(
        offset,
        pageFileLength,
        pages,
        removedPages,
        rows,
        minTimeUnixNanos,
        maxTimeUnixNanos,
        newFrames,
        closed);
  }

  /** Returns the state after removing a page. Its bytes stay, and the time bounds do not shrink. */
  public PartitionState without(PageSummary page) {
    return new PartitionState(
        endOffset,
        pageFileLength,
        pages,
        removedPages + 1,
        rows - page.rowCount(),
        minTimeUnixNanos,
        maxTimeUnixNanos,
        frames,
        isClosed);
  }

  public Map<String, String> toUserData() {
    Map<String, String> data = new HashMap<>();
    data.put(FORMAT, Integer.toString(FORMAT_VERSION));
    data.put(END, Long.toString(endOffset));
    data.put(LENGTH, Long.toString(pageFileLength));
    data.put(PAGES, Integer.toString(pages));
    if (removedPages > 0) {
      data.put(REMOVED_PAGES, Integer.toString(removedPages));
    }
    data.put(ROWS, Long.toString(rows));
    data.put(TIME_MIN, Long.toString(minTimeUnixNanos));
    data.put(TIME_MAX, Long.toString(maxTimeUnixNanos));
    data.put(RECEIVED_START, Long.toString(frames.startUnixNanos()));
    data.put(RECEIVED_FIRST, Long.toString(frames.minUnixNanos()));
    data.put(RECEIVED_LAST, Long.toString(frames.maxUnixNanos()));
    data.put(PAYLOAD_BYTES, Long.toString(frames.payloadBytes()));
    data.put(CLOSED, Boolean.toString(isClosed));
    return data;
  }

  /**
   * Parses the result of {@link #toUserData}.
   *
   * @param index the index directory, for error messages
   * @throws IllegalArgumentException if a key is missing
   * @throws UnknownVersionException if another version of the program wrote it
   */
  public static PartitionState ofUserData(Path index, Map<String, String> data) {
    UnknownVersionException.check(index, number(data, FORMAT), FORMAT_VERSION);
    return new PartitionState(
        number(data, END),
        number(data, LENGTH),
        Math.toIntExact(number(data, PAGES)),
        data.containsKey(REMOVED_PAGES) ? Math.toIntExact(number(data, REMOVED_PAGES)) : 0,
        number(data, ROWS),
        number(data, TIME_MIN),
        number(data, TIME_MAX),
        frames(data),
        Boolean.parseBoolean(data.get(CLOSED)));
  }

  private static PartitionFrames frames(Map<String, String> data) {
    return new PartitionFrames(
        number(data, RECEIVED_START),
        number(data, RECEIVED_FIRST),
        number(data, RECEIVED_LAST),
        number(data, PAYLOAD_BYTES));
  }

  private static long number(Map<String, String> data, String name) {
    String value = data.get(name);
    if (value == null) {
      throw new IllegalArgumentException(
          "index commit is missing " + name + " (expected: a number)");
    }
    return Long.parseLong(value);
  }
}
