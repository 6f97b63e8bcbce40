package io.heliograph.logindex;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.ingestlog.Watermark;
import io.heliograph.logindex.answer.LogBatch;
import io.heliograph.logindex.record.RecordRows;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.storage.LogEnds;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.search.SearchSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Matching records as they arrive, from the moment at which the tail was opened, or from where
 * another tail had come, on whichever server of the log.
 *
 * <p>Nothing is queued: records are read from the index when asked for. Who asks too seldom gets
 * the latest records and the number of those left out. A tail that goes on from a cursor first
 * catches up with what it has missed, oldest first and without leaving anything out, for up to
 * {@value #BACKLOG_CAPACITIES} times its capacity. A tail whose budget runs out catches up in the
 * same way with the next budgets. Confined to the thread that reads it.
 */
public final class LogTail {

  /**
   * The records that arrived since the last call.
   *
   * @param batch in order of arrival within each log partition
   * @param dropped matching records that were left out because there were more than the tail holds
   * @param warnings why an unknown number of records was skipped; usually empty
   */
  public record Arrived(LogBatch batch, long dropped, List<String> warnings) {

    static final Arrived NOTHING = new Arrived(LogBatch.EMPTY, 0, List.of());
  }

  /** Bounds how long a reader that is slower than the senders is given old records. */
  static final int BACKLOG_CAPACITIES = 100;

  private final PageStore<RecordRows> store;
  private final Watermark visibleFrames;
  private final String tenant;
  private final RecordQuery query;
  private final int capacity;

  /**
   * The position up to which the tenant's records were delivered already, or are older than the
   * tail.
   */
  private TailPosition position;

  /**
   * Records that are still given without leaving any out. Having reached the end of the index does
   * not end that: the index may be catching up itself.
   */
  private long backlogLeft;

  /**
   * Whether the last look ran out of budget at {@link #position}. The next one has a new budget; if
   * that is too small for a single part of the backlog, the part is skipped with a warning.
   */
  private boolean isStalled;

  LogTail(
      PageStore<RecordRows> store,
      Watermark visibleFrames,
      String tenant,
      RecordQuery query,
      int capacity) {
    this.store = store;
    this.visibleFrames = visibleFrames;
    this.tenant = tenant;
    this.query = query;
    this.capacity = capacity;
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      this.position = TailPosition.at(snapshot.applied());
    }
  }

  /**
   * The frames that an index must show before a tail can go on from a cursor.
   *
   * @throws IllegalArgumentException if it is not the cursor of a tail
   */
  public static LogEnds framesBefore(String cursor) {
    return TailPosition.decode(cursor).needed();
  }

  /**
   * Goes on behind what another tail had given. Nothing comes until the index has come that far.
   *
   * @param cursor of that tail
   * @throws IllegalArgumentException if it is not the cursor of a tail
   */
  public void resume(String cursor) {
    position = TailPosition.decode(cursor);
    backlogLeft = (long) BACKLOG_CAPACITIES * capacity;
  }

  /** Where the tail is: behind everything that it has given or left out. Opaque, URL-safe. */
  public String cursor() {
    return position.encode();
  }

  /**
   * Waits up to {@code timeout} for matching records; an empty batch if none came.
   *
   * @param budget for this call; once it is exceeded, the next call needs a new one
   * @throws io.heliograph.storage.file.StorageUnavailableException if it has to catch up with
   *     evicted records that can't be read; it stays where it was
   */
  public Arrived next(Duration timeout, SearchBudget budget) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      long looked = visibleFrames.offset();
      Arrived arrived = look(budget);
      long leftNanos = deadline - System.nanoTime();
      if (!arrived.batch().entries().isEmpty()
          || !budget.exceeded().isEmpty()
          || leftNanos <= 0
          || !visibleFrames.await(looked + 1, leftNanos)) {
        return arrived;
      }
    }
  }

  /** The reading thread mostly waits; the search is done where others are. */
  private Arrived look(SearchBudget budget) {
    FutureTask<Arrived> search = new FutureTask<>(() -> arrived(budget));
    budget.fork(search);
    try {
      return Uninterruptibles.getUninterruptibly(search);
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }

  private Arrived arrived(SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(tenant)) {
      LogEnds now = snapshot.applied();
      LogReads reads = new LogReads(snapshot, budget);
      if (!position.needed().isWithin(now)) {
        // A store that was rolled back, or is behind another server, comes to the same records.
        return Arrived.NOTHING;
      }
      return backlogLeft > 0 ? catchUp(reads, now) : latest(reads, now);
    }
  }

  private Arrived latest(LogReads reads, LogEnds now) {
    try {
      Arrived arrived = reads.arrived(position.narrow(query, now), now, position, capacity);
      position = TailPosition.at(now);
      return arrived;
    } catch (SearchBudgetExceededException e) {
      backlogLeft = (long) BACKLOG_CAPACITIES * capacity;
      isStalled = true;
      return Arrived.NOTHING;
    }
  }

  /** The next records of the backlog; none only if it has no more, or the budget is used up. */
  private Arrived catchUp(LogReads reads, LogEnds now) {
    while (true) {
      LogReads.Backlog part;
      try {
        part = reads.backlog(position.narrow(query, now), position, capacity, isStalled);
      } catch (SearchBudgetExceededException e) {
        if (isStalled) {
          // Not even the index could be read: the tail ends with this error.
          throw e;
        }
        isStalled = true;
        return Arrived.NOTHING;
      }
      isStalled = false;
      position = part.position();
      Arrived arrived = part.arrived();
      int records = arrived.batch().entries().size();
      backlogLeft -= records;
      if (records > 0 || !arrived.warnings().isEmpty() || now.isWithin(position.seen())) {
        return arrived;
      }
    }
  }
}
