package io.heliograph.logql.pipeline;

import io.heliograph.promql.series.Labels;

/**
 * A line as it is stored.
 *
 * @param text of which {@code length} bytes from {@code offset} on are the line, in UTF-8; nobody
 *     writes to it
 * @param stream labels that identify where the line comes from; the lines of a source should share
 *     the object
 * @param metadata further labels, of this line alone
 */
// Lives for one line and is never compared.
@SuppressWarnings("ArrayRecordComponent")
public record LogLine(
    long unixNanos, byte[] text, int offset, int length, Labels stream, Labels metadata) {

  /** A line that is a whole array. */
  public LogLine(long unixNanos, byte[] text, Labels stream, Labels metadata) {
    this(unixNanos, text, 0, text.length, stream, metadata);
  }
}
