package io.heliograph.storage.paging;

import io.heliograph.base.log.LogEnds;
import java.time.Duration;

/** The log position up to which a store's data is searchable. Thread-safe. */
public interface SearchableFrames {

  /** The frames whose rows for this tenant are all visible to a search that starts now. */
  LogEnds applied(String tenant);

  /** Waits until {@code needed} is searchable, the store is closed or the timeout expires. */
  void await(String tenant, LogEnds needed, Duration timeout) throws InterruptedException;
}
