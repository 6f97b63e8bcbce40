package io.heliograph.query.call;

import java.time.Duration;

/** A condition that a call waits for before it reads. See {@link StoreWaits}. Thread-safe. */
@FunctionalInterface
public interface Precondition {

  /** The precondition for a call that reads the data currently available. */
  Precondition NONE = (tenant, watermark, timeout) -> {};

  /**
   * Blocks until the call can proceed.
   *
   * @throws io.heliograph.storage.paging.StoreBehindException if {@code timeout} elapsed first
   */
  void await(String tenant, ReadWatermark watermark, Duration timeout) throws InterruptedException;
}
