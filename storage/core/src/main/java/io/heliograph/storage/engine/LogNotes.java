package io.heliograph.storage.engine;

import io.heliograph.storage.search.TimeRange;
import java.util.List;

/**
 * The notes of a store's consumer on the log that it follows, beyond its position there. The store
 * commits both at once. Called on the consumer thread, but for {@link #missing}.
 */
public interface LogNotes {

  /** The notes of a store without a log. */
  LogNotes NONE =
      new LogNotes() {
        @Override
        public void restore(byte[] committed) {}

        @Override
        public byte[] encode() {
          return new byte[0];
        }

        @Override
        public List<String> missing(TimeRange range) {
          return List.of();
        }

        @Override
        public void forget(long beforeUnixNanos) {}
      };

  /**
   * Goes back to what was committed last.
   *
   * @param committed what {@link #encode} returned; empty if nothing was ever committed
   */
  void restore(byte[] committed);

  byte[] encode();

  /** Which frames the store lacks that can have had rows in a range, for people. Any thread. */
  List<String> missing(TimeRange range);

  /** Retention has dropped all rows of frames that were received before a time. */
  void forget(long beforeUnixNanos);
}
