package io.heliograph.storage.paging;

import io.heliograph.storage.LogEnds;

/**
 * A request goes on from frames that the store does not show yet: another server on the log was
 * further, or this one before it started again. The same request will be answered later.
 */
public final class StoreBehindException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param applied the frames that the store shows
   * @param needed the frames that it would have to show
   */
  public StoreBehindException(LogEnds applied, LogEnds needed) {
    super(
        "this server is behind: log offset: "
            + offsets(applied, needed)
            + " (expected: >= "
            + offsets(needed, needed)
            + "); ask again, or ask another server");
  }

  private static String offsets(LogEnds ends, LogEnds partitions) {
    return String.join(
        ", ",
        partitions.positions().stream()
            .map(position -> Long.toString(ends.end(position.partition())))
            .toList());
  }
}
