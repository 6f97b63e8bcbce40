package io.heliograph.logql.pipeline;

import io.heliograph.promql.series.Labels;

/**
 * A stored line.
 *
 * @param text holds the line as {@code length} UTF-8 bytes at {@code offset}; read-only
 * @param stream the stream labels; lines of one stream should share the object
 * @param metadata the line's structured metadata
 */
// Lives for one line and is never compared.
@SuppressWarnings("ArrayRecordComponent")
public record LogLine(
    long unixNanos, byte[] text, int offset, int length, Labels stream, Labels metadata) {

  /** Creates a line from a whole array. */
  public LogLine(long unixNanos, byte[] text, Labels stream, Labels metadata) {
    this(unixNanos, text, 0, text.length, stream, metadata);
  }
}
