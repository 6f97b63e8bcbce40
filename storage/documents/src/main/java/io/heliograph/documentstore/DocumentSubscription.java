package io.heliograph.documentstore;

import java.time.Duration;
import java.util.List;

/** A subscription to the changes of a tenant's documents. Thread-safe. */
public interface DocumentSubscription extends AutoCloseable {

  /**
   * Waits for changes and returns them, oldest first. For a document that changed more than once
   * since the last call, only the newest version is returned.
   *
   * @return empty if {@code timeout} expired first
   */
  List<DocumentVersion> next(Duration timeout) throws InterruptedException;

  @Override
  void close();
}
