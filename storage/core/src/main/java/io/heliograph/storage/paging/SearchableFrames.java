package io.heliograph.storage.paging;

import io.heliograph.storage.LogEnds;
import java.time.Duration;

/** How far into the log the searches of one store see. Thread-safe. */
public interface SearchableFrames {

  /** The frames of which a search that begins now finds all the tenant's rows. */
  LogEnds applied(String tenant);

  /** Waits until those include {@code needed}, the store is closed or the time is over. */
  void await(String tenant, LogEnds needed, Duration patience) throws InterruptedException;
}
