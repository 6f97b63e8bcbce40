package io.heliograph.tracestore.rollup;

import static java.util.Objects.requireNonNull;

import com.google.common.primitives.Ints;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.tracestore.red.Red;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The encoded sums of one table in one time slice, a cell per key. Immutable.
 *
 * @param bytes reads the cells from memory or from an open file
 */
record Cells(int sizeBytes, Supplier<byte[]> bytes) {

  static Cells of(byte[] bytes) {
    return new Cells(bytes.length, () -> bytes);
  }

  /** Encodes sums by key number, and omits those whose spans were all retracted. */
  static Cells of(Map<Integer, Red> sums) {
    int[] keys = Ints.toArray(sums.keySet());
    Arrays.sort(keys);
    ByteOutput out = new ByteOutput(32 * keys.length);
    ByteOutput cell = new ByteOutput(256);
    int previous = 0;
    for (int key : keys) {
      Red red = requireNonNull(sums.get(key));
      if (red.normalize()) {
        cell.clear();
        red.encode(cell);
        out.varint(key - previous);
        out.byteString(cell);
        previous = key;
      }
    }
    return of(out.toByteArray());
  }

  /** Returns a copy that is held in memory. */
  Cells load() {
    return of(bytes.get());
  }

  /**
   * Adds each cell to the accumulator of its key number.
   *
   * @param sums returns null to skip a key
   */
  void addTo(IntFunction<@Nullable Red> sums) {
    ByteInput in = new ByteInput(bytes.get());
    int key = 0;
    while (in.remaining() > 0) {
      key += in.size();
      int length = in.count();
      Red sum = sums.apply(key);
      if (sum == null) {
        var _ = in.skip(length);
      } else {
        sum.include(in);
      }
    }
  }
}
