package io.heliograph.ingestlog;

/** Receives the result of an append. */
@FunctionalInterface
public interface AppendListener {

  /**
   * Called once per append; successful appends are reported in position order. Runs on the log's
   * own thread, or inside {@link IngestLog#append} if the result is known immediately, so it must
   * be fast, must not block and must not throw.
   */
  void completed(AppendResult result);
}
