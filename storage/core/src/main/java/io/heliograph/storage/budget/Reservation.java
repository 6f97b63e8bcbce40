package io.heliograph.storage.budget;

/**
 * The memory reserved for a structure that grows during a search. Any remainder is released when
 * the search ends. Confined to one thread.
 */
public final class Reservation {

  private final SearchBudget budget;
  private long reservedBytes;

  public Reservation(SearchBudget budget) {
    this.budget = budget;
  }

  /**
   * Grows the reservation to the given size; does nothing if it is already as large.
   *
   * @throws io.heliograph.base.file.CapacityExceededException if the memory is not available
   */
  public void growTo(long sizeBytes) {
    if (sizeBytes > reservedBytes) {
      budget.reserve(sizeBytes - reservedBytes);
      reservedBytes = sizeBytes;
    }
  }

  /** Releases all reserved memory. The reservation can grow again. */
  public void release() {
    budget.release(reservedBytes);
    reservedBytes = 0;
  }
}
