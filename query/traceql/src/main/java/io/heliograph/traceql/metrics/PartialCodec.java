package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.storage.table.Counts;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.SpanKind;
import io.heliograph.traceql.syntax.SpanStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Encodes the plain values of a partial result, for a merge on another server. */
final class PartialCodec {

  /** Exceeds the magnitude of every bucket number and every step of a histogram or a tally. */
  private static final int NUMBER_LIMIT = 1 << 20;

  /** Deeper than the arrays of any valid span. */
  private static final int DEPTH_MAX = 200;

  private static final int NIL = 0;
  private static final int TEXT = 1;
  private static final int INT = 2;
  private static final int REAL = 3;
  private static final int DURATION = 4;
  private static final int BOOL = 5;
  private static final int STATUS = 6;
  private static final int KIND = 7;
  private static final int ARRAY = 8;
  private static final int OPAQUE = 9;

  private PartialCodec() {}

  static void write(FieldValue value, ByteOutput out) {
    switch (value) {
      case FieldValue.Nil _ -> out.u8(NIL);
      case FieldValue.Text(String text) -> typed(TEXT, out).string(text);
      case FieldValue.Int(long number) -> typed(INT, out).zigzag(number);
      case FieldValue.Real(double number) -> write(number, typed(REAL, out));
      case FieldValue.Duration(long nanos) -> typed(DURATION, out).zigzag(nanos);
      case FieldValue.Bool(boolean flag) -> typed(BOOL, out).u8(flag ? 1 : 0);
      case FieldValue.Status(SpanStatus status) -> typed(STATUS, out).string(status.name());
      case FieldValue.Kind(SpanKind kind) -> typed(KIND, out).string(kind.name());
      case FieldValue.Array(List<FieldValue> elements) -> {
        typed(ARRAY, out).varint(elements.size());
        elements.forEach(element -> write(element, out));
      }
      case FieldValue.Opaque(String text) -> typed(OPAQUE, out).string(text);
    }
  }

  private static ByteOutput typed(int type, ByteOutput out) {
    out.u8(type);
    return out;
  }

  static FieldValue readValue(ByteInput in) {
    return readValue(in, 0);
  }

  private static FieldValue readValue(ByteInput in, int depth) {
    int type = in.u8();
    return switch (type) {
      case NIL -> FieldValue.nil();
      case TEXT -> new FieldValue.Text(in.string());
      case INT -> new FieldValue.Int(in.zigzag());
      case REAL -> new FieldValue.Real(readDouble(in));
      case DURATION -> new FieldValue.Duration(in.zigzag());
      case BOOL -> new FieldValue.Bool(in.u8() != 0);
      case STATUS -> new FieldValue.Status(readConstant(SpanStatus.class, in));
      case KIND -> new FieldValue.Kind(readConstant(SpanKind.class, in));
      case ARRAY -> {
        List<FieldValue> elements = new ArrayList<>();
        for (int remaining = in.size("array size", depth < DEPTH_MAX ? in.remaining() : 0);
            remaining > 0;
            remaining--) {
          elements.add(readValue(in, depth + 1));
        }
        yield new FieldValue.Array(elements);
      }
      case OPAQUE -> new FieldValue.Opaque(in.string());
      default -> throw new CorruptBytesException("unknown type of a TraceQL value: " + type);
    };
  }

  private static <E extends Enum<E>> E readConstant(Class<E> type, ByteInput in) {
    String name = in.string();
    try {
      return Enum.valueOf(type, name);
    } catch (IllegalArgumentException e) {
      throw new CorruptBytesException("unknown " + type.getSimpleName() + ": " + name);
    }
  }

  static void write(double number, ByteOutput out) {
    out.doubleBits(Double.doubleToRawLongBits(number));
  }

  static double readDouble(ByteInput in) {
    return Double.longBitsToDouble(in.doubleBits());
  }

  /** Writes each count that is not 0 with its distance from the previous one, and then a 0. */
  static void write(@Nullable Counts counts, ByteOutput out) {
    if (counts != null) {
      int previous = 0;
      for (int number = counts.from(); number < counts.to(); number++) {
        if (counts.at(number) != 0) {
          out.varint(counts.at(number));
          out.zigzag((long) number - previous);
          previous = number;
        }
      }
    }
    out.varint(0);
  }

  /**
   * Adds encoded counts.
   *
   * @param target called only if there is a count
   */
  static void addCounts(ByteInput in, Supplier<Counts> target) {
    long number = 0;
    for (long count = in.varint(); count != 0; count = in.varint()) {
      number += in.zigzag();
      if (number < -NUMBER_LIMIT || number > NUMBER_LIMIT) {
        throw new CorruptBytesException("number of a bucket or step is out of range: " + number);
      }
      target.get().add((int) number, count);
    }
  }
}
