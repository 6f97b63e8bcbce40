package io.heliograph.tracestore.outline;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.read.TraceReads;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The cached outlines of a tenant's written pages. A search reads only the pages added since the
 * last update. Updates are serialized, because concurrent searches would read the same pages.
 * Thread-safe.
 */
public final class TenantOutlines {

  /** Interval at which a search that waits for the lock checks its time limit. */
  private static final Duration WAIT = Duration.ofMillis(20);

  private final ReentrantLock lock = new ReentrantLock();

  /** All outlines are joined with each other. Guarded by {@link #lock}. */
  private final Map<PageKey, PageOutline> kept = new HashMap<>();

  /** Joined with {@link #kept}. Guarded by {@link #lock}. */
  private final CopiedOutlines copied = new CopiedOutlines();

  /**
   * Returns the joined outlines of the pages {@linkplain TraceReads#scanAround around} a range,
   * excluding corrupt pages. Their memory is reserved from the read's budget. After a failure, the
   * next search resumes where this one stopped.
   *
   * @param sourceRowsMax the maximum number of spans that other shards may have to read for it
   * @throws SearchBudgetExceededException if the budget is exhausted, or other shards would exceed
   *     that number
   * @throws io.heliograph.base.file.CapacityExceededException if the outlines exceed the memory
   *     limit
   */
  public Map<PageKey, PageOutline> of(TraceReads reads, TimeRange range, long sourceRowsMax) {
    while (!Uninterruptibles.tryLockUninterruptibly(lock, WAIT)) {
      reads.budget().checkTime();
    }
    try {
      // All scopes share the outlines: hidden spans only widen their bounds.
      return OutlineUpdate.run(reads.unmasked(), range, kept, copied, sourceRowsMax);
    } finally {
      lock.unlock();
    }
  }
}
