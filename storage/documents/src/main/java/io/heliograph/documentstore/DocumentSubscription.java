package io.heliograph.documentstore;

import java.time.Duration;
import java.util.List;

/** Changes of a tenant's documents from some moment on. Thread-safe. */
public interface DocumentSubscription extends AutoCloseable {

  /**
   * Waits for changes and takes them, oldest first. Of a document that changed more than once since
   * the last call there is the newest version alone.
   *
   * @return empty when {@code patience} ran out first
   */
  List<DocumentVersion> next(Duration patience) throws InterruptedException;

  @Override
  void close();
}
