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

  /** Empty if there is none of that name. */
  Optional<String> find(String name);

  /** Has a receipt kept soon, unless its epoch is over by then. */
  void put(String name, String json, long epoch);
}
