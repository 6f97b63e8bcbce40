package io.heliograph.query.call;

import java.time.Duration;

/** A condition that a call waits for before it reads. See {@link StoreWaits}. Thread-safe. */
@FunctionalInterface
public interface Precondition {

  /** Of a call that reads whatever there is. */
  Precondition NONE = (tenant, watermark, patience) -> {};

  /**
   * Returns when the call can be answered.
   *
   * @throws io.heliograph.storage.paging.StoreBehindException when {@code patience} ran out first
   */
  void await(String tenant, Watermark watermark, Duration patience) throws InterruptedException;
}
