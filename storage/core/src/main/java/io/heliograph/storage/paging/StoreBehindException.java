package io.heliograph.storage.paging;

import io.heliograph.base.log.LogEnds;

/**
 * Thrown when a request depends on frames that the store has not made visible yet, because its
 * cursor came from a server that was further ahead, or from this one before a restart. The request
 * can be retried.
 */
public final class StoreBehindException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * @param applied the frames that are visible
   * @param needed the frames that the request requires
   */
  public StoreBehindException(LogEnds applied, LogEnds needed) {
    super(
        "this server is behind: log offset: "
            + offsets(applied, needed)
            + " (expected: >= "
            + offsets(needed, needed)
            + "); retry, or query another server");
  }

  private static String offsets(LogEnds ends, LogEnds partitions) {
    return String.join(
        ", ",
        partitions.positions().stream()
            .map(position -> Long.toString(ends.end(position.partition())))
            .toList());
  }
}
