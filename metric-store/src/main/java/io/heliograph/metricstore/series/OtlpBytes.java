package io.heliograph.metricstore.series;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * An encoded OTLP message or bytes field, compared by content. The array is shared and must not be
 * modified.
 */
// OTLP bytes pass from the block to the response without a copy.
@SuppressWarnings("ArrayRecordComponent")
public record OtlpBytes(byte[] array) {

  public static final OtlpBytes EMPTY = new OtlpBytes(new byte[0]);

  public int length() {
    return array.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof OtlpBytes that && Arrays.equals(array, that.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(array);
  }
}
