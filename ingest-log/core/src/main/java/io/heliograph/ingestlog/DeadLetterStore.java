package io.heliograph.ingestlog;

import io.heliograph.base.log.LogPosition;
import java.util.Optional;

/**
 * The dead-letter store: keeps frames on which a consumer failed, so that they are not delivered to
 * it again. Thread-safe.
 */
public interface DeadLetterStore {

  /** Keeps no frames, so a consumer that fails on a frame stops. */
  DeadLetterStore NONE =
      new DeadLetterStore() {
        @Override
        public Optional<String> find(String consumer, LogPosition position) {
          return Optional.empty();
        }

        @Override
        public boolean hasRoom(String consumer) {
          return false;
        }

        @Override
        public void add(String consumer, LogPosition position, IngestFrame frame, Throwable error) {
          throw new IllegalStateException("cannot dead-letter the frame: no capacity left");
        }
      };

  /** The location of a consumer's dead-lettered frame, for messages; empty if there is none. */
  Optional<String> find(String consumer, LogPosition position);

  /** Whether the consumer is below its limit of dead-lettered frames. */
  boolean hasRoom(String consumer);

  /**
   * Stores a frame durably.
   *
   * @param error the exception that the consumer threw
   * @throws io.heliograph.base.file.StorageUnavailableException on a disk error
   */
  void add(String consumer, LogPosition position, IngestFrame frame, Throwable error);
}
