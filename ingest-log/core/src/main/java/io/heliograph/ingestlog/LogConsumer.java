package io.heliograph.ingestlog;

import io.heliograph.storage.LogPosition;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StoreSnapshot;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * A store that lives on the log. It is handed frames in order, and says how much of them it has
 * made durable itself. Normal operation and replay after a crash are the same calls: after a
 * restart the frames from {@link #checkpointedOffset} on come again.
 *
 * <p>All methods are called on the one thread of the consumer's {@link ConsumerAgent}, unless they
 * say otherwise.
 */
public interface LogConsumer {

  /** Short name for threads, logs and metrics, such as {@code traces}. */
  String name();

  /** The frames that are handed to {@link #apply}. */
  Set<FrameKind> kinds();

  /**
   * How many frames were left out since the start, wholly or in part, by reason. Called from any
   * thread.
   */
  default Map<String, Long> leftOut() {
    return Map.of();
  }

  /**
   * The first offset whose frame the consumer would need again after a crash. Never decreases. The
   * log may drop what is below. Called from any thread.
   */
  long checkpointedOffset(int partition);

  /**
   * The least offset whose frame would be new to the consumer; a frame below it may be passed over
   * as one that was applied. A log that begins anew must not give out such an offset. {@link
   * #checkpointedOffset} does not tell: after a restart it may be 0 until frames were applied.
   * Called from any thread.
   */
  long passedOffset(int partition);

  /**
   * Takes one frame. The payload may be read until the call returns; what is kept must be copied.
   *
   * <p>An exception of {@link io.heliograph.storage.file.StorageUnavailableException} or {@link
   * io.heliograph.storage.file.CapacityExceededException} says that the frame was not taken and may
   * be handed over again later: the agent stalls and retries. Any other exception is a bug or
   * damage that a retry won't cure: the frame is set aside, and the consumer has to {@link
   * #rollBack}; if it can't, or too many frames were set aside, the agent stops at this frame and
   * reports failure. A record that can't be stored is the consumer's own to count and leave out,
   * not a reason to throw.
   *
   * <p>{@link RollBackException} says that the consumer, through no fault of the frame, has to
   * return to its checkpoint before it can go on. All other methods that are called on the agent's
   * thread may throw it, too.
   */
  void apply(IngestFrame frame, LogPosition position);

  /**
   * Is told, before its first frame, where the log ended when it was opened. Until it shows readers
   * every frame below that offset, its answers lack something that was acknowledged, and say so.
   * Nothing to do for a consumer whose readers ask {@link ConsumerAgent#hasCaughtUp} instead.
   *
   * @param why for people: {@link ConsumerAgent#behindWarning}
   */
  default void behind(int partition, long endOffset, String why) {}

  /**
   * Is told which log it reads, before {@link #checkpointedOffset} is asked for where to begin. One
   * that knows another incarnation goes on with this log: its offsets are above all that the
   * consumer has passed, and what it still lacked of the other log is told as a gap. One that never
   * had a log begins at {@code startOffset}, and lacks nothing. {@link FollowedLog} notes all this.
   *
   * @param startOffset first frame that the log still has
   */
  default void follow(UUID incarnation, int partition, long startOffset) {}

  /**
   * Is told that frames are missing which may have been meant for it. After a restart it may be
   * told again.
   */
  default void missing(LogEntry.Gap gap) {}

  /**
   * Returns to the last checkpoint, as a restart does: {@link #follow} and {@link #behind} are
   * called next, and frames from {@link #checkpointedOffset} on come again. Called after {@link
   * #apply} has thrown what a retry won't cure; the frame that it was given then does not come
   * again, and is told as a gap.
   *
   * @throws UnsupportedOperationException by a consumer that needs a restart
   */
  default void rollBack() {
    throw new UnsupportedOperationException(name() + ": can't roll back (expected: a restart)");
  }

  /**
   * Called regularly, busy or idle, and at least every {@link ConsumerAgent.Options#tickInterval}
   * unless a call takes longer: the place to cut by quiet time and to checkpoint. Exceptions mean
   * what they mean in {@link #apply}.
   *
   * @param appliedOffset every frame below it has been applied or is of another signal; a consumer
   *     that holds nothing back may take it as its checkpointed offset
   */
  default void tick(int partition, long appliedOffset) {}

  /**
   * Shows readers everything that was applied, because somebody waits for it. When they see it
   * otherwise is the consumer's own affair. Nothing to do where a frame is visible as soon as it is
   * applied. Exceptions mean what they mean in {@link #apply}.
   *
   * @param appliedOffset every frame below it has been applied or is of another signal
   */
  default void publish(int partition, long appliedOffset) {}

  /**
   * Begins to make everything durable that was applied, because somebody waits for it; otherwise
   * that has its own time. May be called again until {@link #checkpointedOffset} says so.
   * Exceptions mean what they mean in {@link #apply}.
   *
   * @param appliedOffset every frame below it has been applied or is of another signal
   */
  default void checkpoint(int partition, long appliedOffset) {}

  /**
   * Begins a snapshot of the consumer's files as of a checkpoint, for another server to go on from.
   * Called from any thread.
   *
   * @throws UnsupportedOperationException by a consumer whose files can't be copied while it runs
   */
  default StoreSnapshot snapshot(FileLinks links) {
    throw new UnsupportedOperationException(name() + ": has no snapshots (expected: a store)");
  }
}
