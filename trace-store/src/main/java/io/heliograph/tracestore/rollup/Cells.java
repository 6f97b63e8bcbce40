package io.heliograph.tracestore.rollup;

import static java.util.Objects.requireNonNull;

import com.google.common.primitives.Ints;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.rollup.SliceTable;
import io.heliograph.tracestore.red.Red;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The encoding of one table of a time slice: a cell of sums per key. */
final class Cells {

  private Cells() {}

  /** Encodes sums by key number, and omits those whose spans were all retracted. */
  static SliceTable of(Map<Integer, Red> sums) {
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
    return SliceTable.of(out);
  }

  /**
   * Adds each cell to the accumulator of its key number.
   *
   * @param sums returns null to skip a key
   */
  static void addTo(SliceTable cells, IntFunction<@Nullable Red> sums) {
    ByteInput in = cells.input();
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
