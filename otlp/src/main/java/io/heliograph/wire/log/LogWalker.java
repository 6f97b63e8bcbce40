package io.heliograph.wire.log;

import io.heliograph.wire.RequestWalker;

/**
 * Passes every item of a log request to a visitor, valid or not; {@code ItemValidator} passes only
 * the valid items.
 *
 * <p>Mutable and reusable, but not reentrant. Confined to one thread.
 */
public final class LogWalker {
  private final RequestWalker walker = new RequestWalker();
  private final LogRecordDecoder decoder = new LogRecordDecoder();

  /** Walks the LogsData or ExportLogsServiceRequest in the given bytes. */
  public void walk(byte[] array, int offset, int length, LogVisitor visitor) {
    walker.walk(array, offset, length, decoder.into(visitor));
  }
}
