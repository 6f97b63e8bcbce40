package io.heliograph.storage.budget;

import java.util.function.Consumer;

/**
 * Reserves memory for the columns that one thread decodes. A scan drops each page at once, so the
 * number of threads bounds its memory. But a read that sends rows keeps their page while it waits
 * for the client, and any number of reads can wait.
 */
public final class HeldColumns {

  private static final ScopedValue<SearchBudget> HELD = ScopedValue.newInstance();

  private HeldColumns() {}

  /**
   * Runs a read of one page, and then releases its memory.
   *
   * @param read gets a budget for its buffers, which are released too
   */
  public static void during(SearchBudget budget, Consumer<SearchBudget> read) {
    try (SearchBudget held = budget.branch()) {
      ScopedValue.where(HELD, held).run(() -> read.accept(held));
    }
  }

  static void decoding(long rawBytes) {
    if (HELD.isBound()) {
      HELD.get().reserve(rawBytes);
    }
  }
}
