package io.heliograph.storage.rollup;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.function.Supplier;

/**
 * One encoded table of a time slice. Immutable.
 *
 * @param bytes reads the table from memory or from an open file
 */
public record SliceTable(int sizeBytes, Supplier<byte[]> bytes) {

  public static SliceTable of(ByteOutput encoded) {
    return of(encoded.toByteArray());
  }

  private static SliceTable of(byte[] bytes) {
    return new SliceTable(bytes.length, () -> bytes);
  }

  /** Returns a copy that is held in memory. */
  SliceTable load() {
    return of(bytes.get());
  }

  public ByteInput input() {
    return new ByteInput(bytes.get());
  }
}
