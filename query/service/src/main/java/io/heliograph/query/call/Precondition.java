package io.heliograph.query.call;

import java.time.Duration;

/** A condition that a call waits for before it reads. See {@link StoreWaits}. Thread-safe. */
@FunctionalInterface
public interface Precondition {

  /** For a call that reads the data currently available. */
  Precondition NONE = (tenant, watermark, patience) -> {};

  /**
   * Blocks until the call can proceed.
   *
   * @throws io.heliograph.storage.paging.StoreBehindException if {@code patience} elapsed first
   */
  void await(String tenant, Watermark watermark, Duration patience) throws InterruptedException;
}
