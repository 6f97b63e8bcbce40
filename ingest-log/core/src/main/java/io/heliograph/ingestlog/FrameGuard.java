package io.heliograph.ingestlog;

import com.google.common.base.Throwables;
import io.heliograph.ingestlog.LogEntry.Delivered;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.file.StorageException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands frames to a consumer, and sets aside any that breaks it. The consumer returns to its last
 * checkpoint then. Confined to the consumer's thread.
 */
final class FrameGuard {

  private static final Logger LOG = LoggerFactory.getLogger(FrameGuard.class);

  private final LogConsumer consumer;
  private final SetAsideFrames aside;

  /** The consumer's exception; null unless it still has to return to its checkpoint. */
  private @Nullable Throwable breakage;

  FrameGuard(LogConsumer consumer, SetAsideFrames aside) {
    this.consumer = consumer;
    this.aside = aside;
  }

  /** Whether the last frame has to be handed over again before the consumer can do anything. */
  boolean isBroken() {
    return breakage != null;
  }

  /**
   * Hands over a frame, or passes over it if it was set aside.
   *
   * @return whether the next frame may follow; if not, the consumer has returned to its checkpoint
   * @throws RuntimeException what the consumer threw, if it can't be helped; or {@link
   *     StorageException}: the frame can be handed over again
   */
  boolean apply(Delivered frame) {
    if (breakage == null) {
      Optional<String> place = aside.find(consumer.name(), frame.position());
      if (place.isPresent()) {
        passOver(frame, place.get());
        return true;
      }
      breakage = breakageBy(frame);
    }
    if (breakage == null) {
      return true;
    }
    rollBack(breakage);
    aside.add(consumer.name(), frame.position(), frame.frame(), breakage);
    LOG.error("frame set aside, it broke: {} at {}", consumer.name(), frame.position(), breakage);
    breakage = null;
    return false;
  }

  /** Other errors are not the frame's: of the machine, or of how the program was built. */
  private @Nullable Throwable breakageBy(Delivered frame) {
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
    if (!aside.hasRoom(consumer.name())) {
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
    return new IllegalStateException("checked exception (expected: none)", error);
  }

  private void passOver(Delivered frame, String place) {
    LogPosition position = frame.position();
    long received = frame.frame().receivedUnixNanos();
    // The next frame that breaks the consumer needn't take it back farther than here.
    consumer.checkpoint(position.partition(), position.offset());
    consumer.missing(
        new Gap(
            position.partition(),
            position.offset(),
            position.offset() + 1,
            GapReason.SET_ASIDE,
            place,
            received,
            received));
  }
}
