package io.heliograph.traceql.metrics;

import io.heliograph.storage.page.Bytes;

/**
 * A span that counted for a value of a series. Immutable.
 *
 * @param traceId 16 bytes
 * @param spanId 8 bytes, the first one highest
 * @param value the span's value; where spans are only counted, the series' value
 * @param startUnixNanos when the span began
 */
public record Exemplar(Bytes traceId, long spanId, double value, long startUnixNanos) {

  Exemplar with(double other) {
    return new Exemplar(traceId, spanId, other, startUnixNanos);
  }
}
