package io.heliograph.gateway.prometheus;

import io.heliograph.wire.WireType;
import io.heliograph.wire.WireWriter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The fields that Prometheus's messages for remote read and for scrapes share. */
final class SampleFields {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private SampleFields() {}

  /** The tag of a message, string or packed field. */
  static int nested(int field) {
    return field << WireType.BITS | WireType.LENGTH_DELIMITED;
  }

  static int integer(int field) {
    return field << WireType.BITS | WireType.VARINT;
  }

  static int real(int field) {
    return field << WireType.BITS | WireType.FIXED64;
  }

  static long millis(long unixNanos) {
    return unixNanos / NANOS_PER_MILLI;
  }

  /** Labels are field 1 of a series in both messages. Receivers require them sorted by name. */
  static void writeLabels(WireWriter out, Map<String, String> labels) {
    new TreeMap<>(labels)
        .forEach((name, value) ->
            out.begin(nested(1)).string(nested(1), name).string(nested(2), value).end());
  }

  /**
   * Writes the buckets on one side of zero as a single bucket span.
   *
   * @param field the field number of the spans; the counts are in field + 2
   */
  static void writeBuckets(WireWriter out, int field, int offset, List<Double> counts) {
    out.begin(nested(field)).sint32(integer(1), offset).varint(integer(2), counts.size()).end();
    writeReals(out, field + 2, counts);
  }

  static void writeReals(WireWriter out, int field, List<Double> values) {
    if (!values.isEmpty()) {
      out.begin(nested(field));
      values.forEach(value -> out.fixed64Value(Double.doubleToRawLongBits(value)));
      out.end();
    }
  }
}
