package io.heliograph.metricstore.series;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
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

  /** The attributes of a series or of a resource, which have them in the same field. */
  public AttributesView attributes() {
    return new AttributesView().wrapValues(new Slice().wrap(array, 0, array.length));
  }

  /** The first of the {@link #attributes} with a key; empty if it is missing or is not a string. */
  public String attribute(String key) {
    return attributes().string(key.getBytes(UTF_8)).map(Slice::utf8).orElse("");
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
