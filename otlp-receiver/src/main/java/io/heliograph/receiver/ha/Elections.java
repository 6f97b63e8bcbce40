package io.heliograph.receiver.ha;

import io.heliograph.receiver.ingest.RetryLaterException;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The elections that all servers share, by the name of their pair. Thread-safe. */
public interface Elections {

  /** Returns {@link Election#NONE} for an unknown name. */
  Election read(String name) throws RetryLaterException;

  /** Changes an election by compare-and-set, and waits until {@link #read} returns the result. */
  void update(String name, UnaryOperator<Election> change) throws RetryLaterException;

  /**
   * Changes many elections concurrently. One after another, hundreds would take longer than the
   * failover timeout, and other servers would replace healthy replicas.
   */
  void updateAll(Map<String, UnaryOperator<Election>> changes) throws RetryLaterException;

  /** Deletes the elections whose replica was last seen before a time. */
  void expire(long unixMillis) throws RetryLaterException;
}
