package io.heliograph.ingestlog;

import io.heliograph.storage.LogPosition;
import java.util.Optional;

/** Keeps the frames that broke their consumers, and that these are not given again. Thread-safe. */
public interface SetAsideFrames {

  /** Has room for none: a consumer that breaks stops. */
  SetAsideFrames NONE =
      new SetAsideFrames() {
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
          throw new IllegalStateException("room for set-aside frames: 0 (expected: > 0)");
        }
      };

  /** Where a frame of a consumer is kept, for people; empty if it was not set aside. */
  Optional<String> find(String consumer, LogPosition position);

  /** Whether the consumer has fewer frames here than it may have. */
  boolean hasRoom(String consumer);

  /**
   * Keeps a frame durably.
   *
   * @param error what the consumer threw
   * @throws io.heliograph.storage.file.StorageUnavailableException if the disk refuses
   */
  void add(String consumer, LogPosition position, IngestFrame frame, Throwable error);
}
