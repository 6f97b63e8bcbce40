package io.heliograph.query.log;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.query.call.MessageMemory;
import io.heliograph.storage.budget.SearchBudget;
import java.util.function.IntFunction;

/**
 * Chooses how many records of a search go into one message. Their sizes are unknown until they are
 * read, so a chunk that is too large for the free memory is read again with fewer records. Confined
 * to the searching thread.
 */
final class SearchChunks {

  private static final int RECORDS_MAX = 500;

  /** Divides the number of records if they did not even fit as bytes. */
  private static final int DIVISOR = 8;

  private final SearchBudget budget;
  private final long reservedBytes;
  private int records = RECORDS_MAX;

  SearchChunks(SearchBudget budget) {
    this.budget = budget;
    this.reservedBytes = budget.reservedBytes();
  }

  /**
   * Releases the memory of the last chunk, and reads the next.
   *
   * @param search reads up to the given number of records
   */
  LogSearchResult next(int remaining, IntFunction<LogSearchResult> search) {
    while (true) {
      budget.releaseAbove(reservedBytes);
      long bytesMax = budget.memory().freeBytes() / MessageMemory.EXPANSION_MAX;
      int limit = Math.min(remaining, records);
      try {
        LogSearchResult result = search.apply(limit);
        int found = result.batch().entries().size();
        long sizeBytes = result.batch().sizeBytes();
        records = Math.clamp(found * bytesMax / Math.max(1, sizeBytes), 1, RECORDS_MAX);
        if (records >= found) {
          return result;
        }
      } catch (CapacityExceededException e) {
        if (limit == 1) {
          throw e;
        }
        budget.forgetExceeded();
        records = Math.ceilDiv(limit, DIVISOR);
      }
    }
  }
}
