package io.heliograph.logindex;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.process.Tasks;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.Watermark;
import io.heliograph.logindex.record.OpenPages;
import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.search.SearchSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;

/**
 * A live tail: returns matching records as they arrive. It starts when it is opened, or resumes
 * from the cursor of another tail on any server that shares the ingest log.
 *
 * <p>Records are not queued; each call reads them from the index. A slow reader gets the latest
 * records and a count of the dropped ones. A resumed tail first catches up on its backlog, oldest
 * first and without dropping records, for up to {@value #BACKLOG_CAPACITIES} times its capacity. A
 * tail that exhausts its budget catches up in the same way with the next budgets. Confined to the
 * reading thread.
 */
public final class LogTail {

  /**
   * The records that arrived since the last call.
   *
   * @param batch the records, in order of arrival within each log partition
   * @param dropped number of matching records dropped because they exceeded the tail's capacity
   * @param warnings why an unknown number of records was skipped; usually empty
   */
  public record Arrived(LogBatch batch, long dropped, List<Warning> warnings) {

    public static final Arrived NOTHING = new Arrived(LogBatch.EMPTY, 0, List.of());

    /** Whether there is nothing to report. */
    public boolean isEmpty() {
      return batch.entries().isEmpty() && dropped == 0 && warnings.isEmpty();
    }
  }

  /** The cursor before the first record of any index. */
  public static final String BEGINNING = TailPosition.at(LogEnds.NONE).encode();

  /** Bounds how long a reader that is slower than ingestion keeps receiving old records. */
  static final int BACKLOG_CAPACITIES = 100;

  private final PageStore<OpenPages> store;
  private final Watermark visibleFrames;
  private final TenantScope scope;
  private final RecordQuery query;
  private final int capacity;

  /** Records up to this position have been delivered or are older than the tail. */
  private TailPosition position;

  /**
   * Number of further records to deliver without dropping any. Reaching the end of the index does
   * not reset it, because the index itself may be catching up.
   */
  private long backlogLeft;

  /**
   * Whether the last poll exhausted its budget at {@link #position}. The next poll has a new
   * budget. If that is too small for a single part of the backlog, the part is skipped with a
   * warning.
   */
  private boolean isStalled;

  LogTail(
      PageStore<OpenPages> store,
      Watermark visibleFrames,
      TenantScope scope,
      RecordQuery query,
      int capacity) {
    this.store = store;
    this.visibleFrames = visibleFrames;
    this.scope = scope;
    this.query = query;
    this.capacity = capacity;
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      this.position = TailPosition.at(snapshot.applied());
    }
  }

  /**
   * Returns the log position that an index must reach before a tail can resume from a cursor.
   *
   * @throws IllegalArgumentException if the string is not a tail cursor
   */
  public static LogEnds framesBefore(String cursor) {
    return TailPosition.decode(cursor).needed();
  }

  /**
   * Resumes after the records that another tail delivered. No records are returned until the index
   * reaches that position.
   *
   * @param cursor the other tail's cursor
   * @throws IllegalArgumentException if the string is not a tail cursor
   */
  public void resume(String cursor) {
    startAt(cursor);
    backlogLeft = (long) BACKLOG_CAPACITIES * capacity;
  }

  /** Like {@link #resume}, but a slow reader may miss records from the first call on. */
  public void startAt(String cursor) {
    position = TailPosition.decode(cursor);
  }

  /** Returns the position after all delivered and dropped records. Opaque and URL-safe. */
  public String cursor() {
    return position.encode();
  }

  /**
   * Waits up to {@code timeout} for matching records. Returns an empty batch if none arrive.
   *
   * @param budget the search budget for this call; once it is exceeded, the next call needs a new
   *     one
   * @throws io.heliograph.base.file.StorageUnavailableException if the backlog includes evicted
   *     records that cannot be read; the position is unchanged
   */
  public Arrived next(Duration timeout, SearchBudget budget) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      long visibleOffset = visibleFrames.offset();
      Arrived arrived = poll(budget);
      long remainingNanos = deadline - System.nanoTime();
      if (!arrived.batch().entries().isEmpty()
          || !budget.exceeded().isEmpty()
          || remainingNanos <= 0
          || !visibleFrames.await(visibleOffset + 1, remainingNanos)) {
        return arrived;
      }
    }
  }

  /** Runs the search on a query thread, because the tail's own thread mostly waits. */
  private Arrived poll(SearchBudget budget) {
    FutureTask<Arrived> search = new FutureTask<>(() -> arrived(budget));
    budget.fork(search);
    return Tasks.resultOf(search);
  }

  private Arrived arrived(SearchBudget budget) {
    try (SearchSnapshot snapshot = store.snapshot(scope)) {
      LogEnds appliedEnds = snapshot.applied();
      LogReads reads = new LogReads(snapshot, budget);
      if (!position.needed().isWithin(appliedEnds)) {
        // A store that was rolled back or lags another server will reach the same records later.
        return Arrived.NOTHING;
      }
      return backlogLeft > 0 ? catchUp(reads, appliedEnds) : latest(reads, appliedEnds);
    }
  }

  private Arrived latest(LogReads reads, LogEnds appliedEnds) {
    try {
      Arrived arrived =
          reads.arrived(position.narrow(query, appliedEnds), appliedEnds, position, capacity);
      position = TailPosition.at(appliedEnds);
      return arrived;
    } catch (SearchBudgetExceededException e) {
      backlogLeft = (long) BACKLOG_CAPACITIES * capacity;
      isStalled = true;
      return Arrived.NOTHING;
    }
  }

  /** Returns the next backlog records; none only if the backlog or the budget is exhausted. */
  private Arrived catchUp(LogReads reads, LogEnds appliedEnds) {
    while (true) {
      LogReads.Backlog part;
      try {
        part = reads.backlog(position.narrow(query, appliedEnds), position, capacity, isStalled);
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
      if (records > 0 || !arrived.warnings().isEmpty() || appliedEnds.isWithin(position.seen())) {
        return arrived;
      }
    }
  }
}
