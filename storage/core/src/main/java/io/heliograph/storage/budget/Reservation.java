package io.heliograph.storage.budget;

/**
 * The memory of something that grows during a search. What isn't released before is released with
 * the search. Confined to one thread.
 */
public final class Reservation {

  private final SearchBudget budget;
  private long reservedBytes;

  public Reservation(SearchBudget budget) {
    this.budget = budget;
  }

  /**
   * Reserves what is missing to a size; a smaller one than before costs nothing.
   *
   * @throws io.heliograph.storage.file.CapacityExceededException if there is no room for it
   */
  public void growTo(long sizeBytes) {
    if (sizeBytes > reservedBytes) {
      budget.reserve(sizeBytes - reservedBytes);
      reservedBytes = sizeBytes;
    }
  }

  /** Gives everything back; the reservation can grow again. */
  public void release() {
    budget.release(reservedBytes);
    reservedBytes = 0;
  }
}
