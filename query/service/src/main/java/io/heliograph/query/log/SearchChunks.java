package io.heliograph.query.log;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.logindex.search.BatchBuilder;
import io.heliograph.logindex.search.FoundRecord;
import io.heliograph.query.call.MessageMemory;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Chooses how many records of a search are read at once, and how many go into one message. Their
 * sizes are unknown until they are read, so a chunk that is too large for the free memory is read
 * again with fewer records. Confined to the searching thread.
 */
final class SearchChunks {

  private static final int RECORDS_MAX = 500;

  /** Divides the number of records if they did not even fit as bytes. */
  private static final int DIVISOR = 8;

  /**
   * A chunk may take the free memory divided by this. The rest is for decoding its largest record.
   */
  private static final int FREE_PER_CHUNK = 8;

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
      long bytesMax = budget.memory().freeBytes() / FREE_PER_CHUNK;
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

  /** Splits a chunk into at least one batch, each of which can be decoded in the free memory. */
  List<LogBatch> split(LogBatch chunk) {
    long bytesMax = budget.memory().freeBytes() / MessageMemory.EXPANSION_MAX;
    if (chunk.sizeBytes() <= bytesMax) {
      return List.of(chunk);
    }
    List<FoundRecord> all = BatchBuilder.records(chunk);
    List<LogBatch> batches = new ArrayList<>();
    int from = 0;
    long bytes = 0;
    for (int at = 0; at < all.size(); at++) {
      long nextBytes = BatchBuilder.batch(all.subList(at, at + 1)).sizeBytes();
      if (at > from && bytes + nextBytes > bytesMax) {
        batches.add(BatchBuilder.batch(all.subList(from, at)));
        from = at;
        bytes = 0;
      }
      bytes += nextBytes;
    }
    batches.add(BatchBuilder.batch(all.subList(from, all.size())));
    return List.copyOf(batches);
  }
}
