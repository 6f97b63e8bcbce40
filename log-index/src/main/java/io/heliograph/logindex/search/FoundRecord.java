package io.heliograph.logindex.search;

import io.heliograph.logindex.answer.SharedMessage;
import io.heliograph.storage.page.Bytes;

/**
 * A record that was found.
 *
 * @param message encoded OTLP LogRecord
 * @param foundSeverity the detected severity of a record without a severity number; 0 if none was
 *     detected
 */
public record FoundRecord(
    RecordKey key, Bytes message, int foundSeverity, SharedMessage resource, SharedMessage scope) {

  /** Memory per record, excluding its message. Resources are shared. */
  private static final int OVERHEAD_BYTES = 128;

  long sizeBytes() {
    return (long) message.length() + OVERHEAD_BYTES;
  }
}
