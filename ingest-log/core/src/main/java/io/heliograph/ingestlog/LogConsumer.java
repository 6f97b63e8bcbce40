package io.heliograph.ingestlog;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.CpuPriority;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * A store that consumes the log. It receives frames in order and reports how far it has made them
 * durable in its own files. Normal operation and crash recovery use the same calls: after a
 * restart, frames are replayed from {@link #checkpointedOffset}.
 *
 * <p>All methods are called on the thread of the consumer's {@link ConsumerAgent}, unless they say
 * otherwise.
 */
public interface LogConsumer {

  /** Short name for threads, logs and metrics, such as {@code traces}. */
  String name();

  /**
   * Whether a snapshot may omit this consumer's files, because the frames that it has applied have
   * left nothing in them. Thread-safe.
   */
  default boolean isUnused() {
    return false;
  }

  /** The priority of the agent's thread. Called from any thread. */
  default CpuPriority priority() {
    return CpuPriority.ACKNOWLEDGING;
  }

  /** The kinds of frames that are passed to {@link #apply}. */
  Set<FrameKind> kinds();

  /**
   * The number of frames dropped since startup, wholly or in part, by reason. Called from any
   * thread.
   */
  default Map<String, Long> omitted() {
    return Map.of();
  }

  /**
   * The number of requests of the consumer's signal that were skipped as retries since startup.
   * Called from any thread.
   */
  default long duplicates() {
    return 0;
  }

  /** The size of the files by which it recognizes retries. Called from any thread. */
  default long digestBytes() {
    return 0;
  }

  /**
   * The first offset whose frame the consumer would need again after a crash. Never decreases. The
   * log may delete the frames below it. Called from any thread.
   */
  long checkpointedOffset(int partition);

  /**
   * The lowest offset whose frame would be new to the consumer, which may skip frames below it as
   * already applied. A recreated log must not assign such lower offsets. {@link
   * #checkpointedOffset} is no substitute: after a restart it may be 0 until frames have been
   * applied. Called from any thread.
   */
  long passedOffset(int partition);

  /**
   * Applies one frame. The payload is valid until the call returns; the consumer must copy any
   * bytes that it keeps.
   *
   * <p>{@link io.heliograph.base.file.StorageUnavailableException} and {@link
   * io.heliograph.base.file.CapacityExceededException} mean that the frame was not applied: the
   * agent stalls and retries it. Any other exception indicates a bug or corruption that a retry
   * will not fix: the frame is dead-lettered and the consumer must {@link #rollBack}. If it cannot,
   * or if too many frames have been dead-lettered, the agent stops at this frame and reports
   * failure. The consumer should count and drop a record that it cannot store, rather than throw.
   *
   * <p>{@link RollBackException} means that the consumer must roll back to its checkpoint for a
   * reason unrelated to the frame. All other methods called on the agent's thread may also throw
   * it.
   */
  void apply(IngestFrame frame, LogPosition position);

  /** The payload bytes that may be read ahead for {@link #expect}; 0 to read no frame ahead. */
  default long readAheadBytes() {
    return 0;
  }

  /**
   * Announces a frame of a backlog, so that other threads can decode it while earlier frames are
   * applied. Its payload never changes, and {@link #apply} gets the same object. Frames may be
   * applied unannounced, or announced and never applied, so this call must not affect results.
   */
  default void expect(IngestFrame frame, LogPosition position) {}

  /**
   * Called before the first frame with the log's end offset at the time it was opened. Until all
   * frames below that offset are visible, the consumer must flag its query results as incomplete. A
   * consumer whose readers check {@link ConsumerAgent#hasCaughtUp} instead can ignore this call.
   *
   * @param reason the warning for users, from {@link ConsumerAgent#behindWarning}
   */
  default void behind(int partition, long endOffset, String reason) {}

  /**
   * Completes when readers no longer see the rows of a tenant's deletions that this store has
   * applied so far, and that another server or an earlier run may have acknowledged. A deletion no
   * longer delays it once an attempt has failed. May be called from any thread.
   */
  default CompletableFuture<Void> replayedDeletions(String tenant) {
    return CompletableFuture.allOf();
  }

  /**
   * Identifies the log to be read. Called before {@link #checkpointedOffset} determines the
   * starting offset. A consumer that followed another incarnation continues with this log: its
   * offsets are above all that the consumer has passed, and unread frames of the old log are
   * reported as a gap. A consumer that has never followed a log starts at {@code startOffset},
   * without a gap. {@link ConsumerLogState} keeps this state.
   *
   * @param startOffset the first offset that the log still has
   */
  default void follow(UUID incarnation, int partition, long startOffset) {}

  /**
   * Reports missing frames that may have been meant for this consumer. The same gap may be reported
   * again after a restart.
   */
  default void missing(LogEntry.Gap gap) {}

  /**
   * Rolls back to the last checkpoint, as a restart does: {@link #follow} and {@link #behind} are
   * called next, and frames are replayed from {@link #checkpointedOffset}. Called after {@link
   * #apply} has thrown an exception that a retry will not fix. The frame that caused it is not
   * replayed but reported as a gap.
   *
   * @throws UnsupportedOperationException if the consumer can only recover by a restart
   */
  default void rollBack() {
    throw new UnsupportedOperationException(name() + ": cannot roll back; restart the server");
  }

  /**
   * Called at least every {@link ConsumerAgent.Options#tickInterval}, busy or idle, unless a call
   * takes longer. The consumer flushes idle data and checkpoints here. Exceptions are handled as in
   * {@link #apply}.
   *
   * @param appliedOffset the offset below which every frame has been applied or belongs to another
   *     signal; a consumer with no buffered data may use it as its checkpointed offset
   */
  default void tick(int partition, long appliedOffset) {}

  /**
   * Makes all applied frames visible to queries, because a caller is waiting. At other times the
   * consumer decides when frames become visible. A consumer whose frames are visible immediately
   * can ignore this call. Exceptions are handled as in {@link #apply}.
   *
   * @param appliedOffset the offset below which every frame has been applied or belongs to another
   *     signal
   */
  default void publish(int partition, long appliedOffset) {}

  /**
   * Starts to make all applied frames durable ahead of the regular schedule, because a caller is
   * waiting. May be called repeatedly until {@link #checkpointedOffset} has advanced. Exceptions
   * are handled as in {@link #apply}.
   *
   * @param appliedOffset the offset below which every frame has been applied or belongs to another
   *     signal
   */
  default void checkpoint(int partition, long appliedOffset) {}

  /**
   * Starts a snapshot of the consumer's files as of a checkpoint, from which another server can
   * start. Called from any thread.
   *
   * @throws UnsupportedOperationException if the consumer's files cannot be copied while it runs
   */
  default StoreSnapshot snapshot(FileLinks links) {
    throw new UnsupportedOperationException(name() + " does not support snapshots");
  }
}
