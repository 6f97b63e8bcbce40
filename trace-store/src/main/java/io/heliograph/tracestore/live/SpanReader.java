package io.heliograph.tracestore.live;

import io.heliograph.wire.trace.SpanView;
import java.nio.ByteBuffer;

/** Reads live spans one at a time. Confined to one thread. */
final class SpanReader {

  private final SpanView span = new SpanView();
  private byte[] message = new byte[1_024];

  /** Reads an encoded span. The view is valid until the next call. */
  SpanView read(ByteBuffer source, int offset, int length) {
    if (length > message.length) {
      message = new byte[Math.max(length, 2 * message.length)];
    }
    source.get(offset, message, 0, length);
    return span.wrap(message, 0, length);
  }
}
