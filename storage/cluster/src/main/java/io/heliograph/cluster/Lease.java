package io.heliograph.cluster;

import io.heliograph.ingestlog.IngestLog;
import java.time.Duration;

/**
 * The right to do what must happen once among the servers on a log. It can be lost between any two
 * statements, so whatever its holder changes goes through {@link #log}. Thread-safe.
 */
public interface Lease {

  /**
   * The epoch in which this server holds the lease; 0 while it does not. Each new holding has a
   * greater one. When a holding begins, this server's stores show all that earlier holders wrote.
   */
  long epoch();

  /**
   * The epoch in which this server held the lease last, even if its term is over; 0 once it knows
   * that the lease was released or taken by another server.
   */
  default long lastEpoch() {
    return epoch();
  }

  /** How long this server has been unable to append to the shared log; close to zero if it can. */
  default Duration logUnavailableFor() {
    return Duration.ZERO;
  }

  /** This server's name in the cluster; empty if it has none. */
  default String name() {
    return "";
  }

  /** Whether this server holds the lease now. */
  default boolean isHeld() {
    return epoch() != 0;
  }

  /**
   * The log for what the holder writes. An append is refused with {@code NO_LEASE} while the lease
   * is not held. A frame that gets into the log after another server has taken the lease is given
   * to no consumer, though it was appended.
   */
  IngestLog log();

  /** The lease of a server that has its log to itself: held for good. */
  static Lease ofSingleServer(IngestLog log) {
    return new Lease() {
      @Override
      public long epoch() {
        return 1;
      }

      @Override
      public IngestLog log() {
        return log;
      }
    };
  }
}
