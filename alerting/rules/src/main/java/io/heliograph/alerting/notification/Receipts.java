package io.heliograph.alerting.notification;

import java.util.Optional;

/**
 * The port to the state of a tenant's messages that the servers on a log share: which server may
 * send, and the receipts, as JSON by name. Thread-safe; waits for nothing.
 */
public interface Receipts {

  /**
   * The epoch in which this server is the one that tells; 0 while it is not. When one begins, all
   * that was put in earlier ones can be found.
   */
  long epoch();

  /** Why this server sends in its {@link #epoch}. */
  enum Role {
    /** It holds the lease. */
    HOLDER,
    /** It held the lease last, and cannot write to the log. */
    STAND_IN,
    /** It was a stand-in, and only resolves the alerts that it sent as one. */
    FORMER_STAND_IN
  }

  default Role role() {
    return Role.HOLDER;
  }

  /** Whether rules lack recent data because of a log outage, so that no alert may resolve. */
  default boolean isDataMissing() {
    return false;
  }

  /** Empty if there is none of that name. */
  Optional<String> find(String name);

  /** Has a receipt kept soon, unless its epoch is over by then. */
  void put(String name, String json, long epoch);
}
