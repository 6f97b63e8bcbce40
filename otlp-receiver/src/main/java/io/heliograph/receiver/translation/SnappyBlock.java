package io.heliograph.receiver.translation;

import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.RequestBuffer.Fill;
import io.heliograph.snappy.Snappy;
import io.heliograph.wire.Slice;
import java.io.IOException;

/** Decompresses a Snappy block within the limits of the target buffer. */
public final class SnappyBlock {

  private SnappyBlock() {}

  /**
   * Decodes {@code source} into {@code target}.
   *
   * @throws IOException if the source is not a complete Snappy block
   */
  public static Fill decode(RequestBuffer source, RequestBuffer target) throws IOException {
    Slice block = new Slice().wrap(source.bytes(), 0, source.length());
    Fill fill = target.extend(Snappy.decodedLength(block));
    if (fill == Fill.COMPLETE) {
      Snappy.decode(block, target.bytes());
    }
    return fill;
  }
}
