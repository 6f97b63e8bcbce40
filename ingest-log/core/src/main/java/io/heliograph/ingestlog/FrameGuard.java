package io.heliograph.ingestlog;

import com.google.common.base.Throwables;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers frames to a consumer and dead-letters any frame on which the consumer fails. The
 * consumer then rolls back to its last checkpoint. Confined to the consumer's thread.
 */
final class FrameGuard {

  private static final Logger LOG = LoggerFactory.getLogger(FrameGuard.class);

  private final LogConsumer consumer;
  private final DeadLetterStore deadLetters;

  /** The consumer's exception while its rollback is pending; otherwise null. */
  private @Nullable Throwable failure;

  FrameGuard(LogConsumer consumer, DeadLetterStore deadLetters) {
    this.consumer = consumer;
    this.deadLetters = deadLetters;
  }

  /** Whether the last frame must be retried before any other call to the consumer. */
  boolean isBroken() {
    return failure != null;
  }

  /**
   * Delivers a frame, or skips it if it was dead-lettered.
   *
   * @return true if the next frame may follow; false if the consumer has rolled back to its
   *     checkpoint
   * @throws RuntimeException the consumer's exception if recovery is impossible, or a {@link
   *     StorageException} after which the frame can be retried
   */
  boolean apply(Delivered frame) {
    if (failure == null) {
      Optional<String> location = deadLetters.find(consumer.name(), frame.position());
      if (location.isPresent()) {
        skip(frame, location.get());
        return true;
      }
      failure = applyAndCatch(frame);
    }
    if (failure == null) {
      return true;
    }
    rollBack(failure);
    deadLetters.add(consumer.name(), frame.position(), frame.frame(), failure);
    LOG.error(
        "store {} failed to apply the frame at {}; the frame was dead-lettered",
        consumer.name(),
        frame.position(),
        failure);
    failure = null;
    return false;
  }

  /**
   * Applies the frame and returns the failure that it caused, or null. Other errors propagate,
   * because they come from the machine or the build and not from the frame.
   */
  private @Nullable Throwable applyAndCatch(Delivered frame) {
    try {
      consumer.apply(frame.frame(), frame.position());
      return null;
    } catch (StorageException | RollBackException e) {
      throw e;
    } catch (RuntimeException | StackOverflowError e) {
      return e;
    }
  }

  private void rollBack(Throwable error) {
    if (!deadLetters.hasRoom(consumer.name())) {
      throw unchecked(error);
    }
    try {
      consumer.rollBack();
    } catch (UnsupportedOperationException e) {
      throw unchecked(error);
    }
  }

  private static RuntimeException unchecked(Throwable error) {
    Throwables.throwIfUnchecked(error);
    return new IllegalStateException("unexpected checked exception", error);
  }

  private void skip(Delivered frame, String location) {
    LogPosition position = frame.position();
    long received = frame.frame().receivedUnixNanos();
    // Checkpoint here, so that the next failing frame causes no rollback past this position.
    consumer.checkpoint(position.partition(), position.offset());
    consumer.missing(
        new Gap(
            position.partition(),
            position.offset(),
            position.offset() + 1,
            GapReason.DEAD_LETTERED,
            location,
            received,
            received));
  }
}
