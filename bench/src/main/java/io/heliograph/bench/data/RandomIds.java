package io.heliograph.bench.data;

import com.google.protobuf.ByteString;
import io.heliograph.demo.simulation.RandomValues;
import java.nio.ByteBuffer;

/** Draws the IDs of traces and spans. */
final class RandomIds {
  private RandomIds() {}

  static ByteString traceId(RandomValues random) {
    return ByteString.copyFrom(
        ByteBuffer.allocate(16).putLong(random.bits()).putLong(random.bits()).flip());
  }

  static ByteString spanId(RandomValues random) {
    return ByteString.copyFrom(ByteBuffer.allocate(8).putLong(random.bits()).flip());
  }
}
