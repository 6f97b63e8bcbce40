package io.heliograph.storage.budget;

/**
 * The memory reserved for a structure that grows during a search. Any remainder is released when
 * the search ends. Confined to one thread.
 */
public final class Reservation {

  private static final int UNRESERVED_BYTES_MAX = 64 << 10;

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

  /**
   * As {@link #growTo}, but leaves up to 64 KiB unreserved, so that a loop can call it per item.
   */
  public void growRoughlyTo(long sizeBytes) {
    if (sizeBytes > reservedBytes + UNRESERVED_BYTES_MAX) {
      growTo(sizeBytes);
    }
  }

  /** Releases all reserved memory. The reservation can grow again. */
  public void release() {
    budget.release(reservedBytes);
    reservedBytes = 0;
  }
}
