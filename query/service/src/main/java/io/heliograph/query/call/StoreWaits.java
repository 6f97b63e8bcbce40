package io.heliograph.query.call;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.paging.Cursor;
import io.heliograph.storage.paging.SearchableFrames;
import io.heliograph.storage.paging.StoreBehindException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * Delays requests that refer to an ingest log position, which may come from a server that is ahead
 * of this one. Only the queried store matters, so a failure in another store does not block
 * pagination. Thread-safe.
 */
public final class StoreWaits {

  private final SearchableFrames store;

  public StoreWaits(SearchableFrames store) {
    this.store = store;
  }

  /**
   * Waits until the frames that a cursor pins are searchable.
   *
   * @param cursor the cursor from the request; empty for none
   */
  public Precondition ofCursor(String cursor) {
    return ofCursor(cursor, text -> Cursor.decode(text).pinned());
  }

  /**
   * Waits for the frames of a cursor in another format.
   *
   * @param frames returns the frames that a cursor needs, or throws {@link
   *     IllegalArgumentException}
   */
  public Precondition ofCursor(String cursor, Function<String, LogEnds> frames) {
    if (cursor.isEmpty()) {
      return Precondition.NONE;
    }
    return (tenant, watermark, timeout) -> await(tenant, needed(cursor, frames), timeout);
  }

  /** Waits until the frames below {@code ends} are searchable. */
  public Precondition ofEnds(LogEnds ends) {
    return (tenant, watermark, timeout) -> await(tenant, ends, timeout);
  }

  /** Only partition 0 is this server's log. The other partitions are other shards. */
  private static LogEnds needed(String cursor, Function<String, LogEnds> frames) {
    try {
      return new LogEnds(List.of(new LogPosition(0, frames.apply(cursor).end(0))));
    } catch (IllegalArgumentException e) {
      throw ApiErrors.cursor();
    }
  }

  private void await(String tenant, LogEnds needed, Duration timeout) throws InterruptedException {
    store.await(tenant, needed, timeout);
    check(tenant, needed);
  }

  /**
   * Waits until a frame is searchable or is known not to exist: unlike a cursor, an ID may be made
   * up.
   */
  public Precondition ofFrame(LogPosition frame) {
    LogEnds needed = new LogEnds(List.of(new LogPosition(frame.partition(), frame.offset() + 1)));
    return (tenant, watermark, timeout) -> {
      if (!needed.isWithin(store.applied(tenant)) && !watermark.awaitApplied(timeout)) {
        check(tenant, needed);
      }
    };
  }

  private void check(String tenant, LogEnds needed) {
    LogEnds applied = store.applied(tenant);
    if (!needed.isWithin(applied)) {
      throw new StoreBehindException(applied, needed);
    }
  }
}
