package io.heliograph.storage.engine;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.search.TimeRange;
import java.util.List;

/**
 * State that a store's consumer keeps about the log in addition to its position, such as gaps. The
 * store commits both atomically. Called on the consumer thread, except for {@link #missing}.
 */
public interface ConsumerState {

  /**
   * Restores the last committed state.
   *
   * @param committed the result of {@link #encode}; empty if nothing was ever committed
   */
  void restore(byte[] committed);

  byte[] encode();

  /**
   * Returns warnings about missing frames that may have had rows in the range. May be called from
   * any thread.
   */
  List<Warning> missing(TimeRange range);

  /** Called when retention has dropped all rows of the frames received before the given time. */
  void forget(long beforeUnixNanos);
}
