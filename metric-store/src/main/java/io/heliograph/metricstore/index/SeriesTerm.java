package io.heliograph.metricstore.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.filter.ValuePredicate;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The encoding of a term: an attribute or field marker, the key length, the key, the value type and
 * the value. All values of a key sort next to each other.
 */
public final class SeriesTerm {

  static final int ATTRIBUTE = 'a';
  static final int FIELD = 'f';

  private SeriesTerm() {}

  /** The common prefix of all terms of an attribute. */
  public static byte[] attributePrefix(String key) {
    return prefix(ATTRIBUTE, key.getBytes(UTF_8));
  }

  public static byte[] fieldPrefix(String name) {
    return prefix(FIELD, name.getBytes(UTF_8));
  }

  private static byte[] prefix(int kind, byte[] key) {
    ByteOutput out = new ByteOutput(key.length + 8);
    putPrefix(out, kind, key, 0, key.length);
    return out.toByteArray();
  }

  static void putPrefix(ByteOutput out, int kind, byte[] key, int offset, int length) {
    out.u8(kind);
    out.byteString(key, offset, length);
  }

  public static byte[] of(byte[] prefix, ValueType type, byte[] value) {
    return join(prefix, value(type, value));
  }

  public static byte[] join(byte[] begin, byte[] end) {
    byte[] term = Arrays.copyOf(begin, begin.length + end.length);
    System.arraycopy(end, 0, term, begin.length, end.length);
    return term;
  }

  /** Encodes the type and value of a term. */
  static byte[] value(ValueType type, byte[] content) {
    return join(new byte[] {(byte) type.code()}, content);
  }

  /** Big-endian, so that terms sort by their bits. */
  private static byte[] number(long bits) {
    return ByteBuffer.allocate(Long.BYTES).putLong(bits).array();
  }

  /** All encoded values that equal a constant. Integers and doubles are compared numerically. */
  public static List<byte[]> valuesEqualTo(Value constant) {
    return switch (constant) {
      case Value.Text text -> List.of(value(ValueType.STRING, text.utf8().toArray()));
      case Value.Binary binary -> List.of(value(ValueType.BYTES, binary.bytes().toArray()));
      case Value.Bool bool ->
          List.of(value(ValueType.BOOL, new byte[] {(byte) (bool.value() ? 1 : 0)}));
      case Value.Int number -> equalTo(number.value());
      case Value.Real number -> equalTo(number.value());
    };
  }

  private static List<byte[]> equalTo(long number) {
    List<byte[]> equal = new ArrayList<>();
    equal.add(value(ValueType.INT, number(number)));
    double same = number;
    if (same < 0x1p63 && (long) same == number) {
      addDouble(same, equal);
    }
    return equal;
  }

  private static List<byte[]> equalTo(double number) {
    List<byte[]> equal = new ArrayList<>();
    if (number >= -0x1p63 && number < 0x1p63 && number == Math.rint(number)) {
      equal.add(value(ValueType.INT, number((long) number)));
    }
    addDouble(number, equal);
    return equal;
  }

  /** Adds the doubles that equal a number: two if it is 0, none if it is NaN. */
  private static void addDouble(double number, List<byte[]> equal) {
    if (number == 0) {
      equal.add(value(ValueType.DOUBLE, number(Double.doubleToRawLongBits(-0.0))));
      equal.add(value(ValueType.DOUBLE, number(Double.doubleToRawLongBits(0.0))));
    } else if (!Double.isNaN(number)) {
      equal.add(value(ValueType.DOUBLE, number(Double.doubleToRawLongBits(number))));
    }
  }

  /**
   * Whether a term's value satisfies the predicate.
   *
   * @param at the offset of the type byte; the value follows it and ends at {@code end}
   */
  static boolean hasValue(ValuePredicate wanted, byte[] term, int at, int end) {
    int start = at + 1;
    return switch (ValueType.of(term[at])) {
      case STRING -> wanted.text(term, start, end - start);
      case BYTES -> wanted.binary(term, start, end - start);
      case BOOL -> wanted.bool(term[start] != 0);
      case INT -> wanted.integer(ByteBuffer.wrap(term).getLong(start));
      case DOUBLE -> wanted.real(ByteBuffer.wrap(term).getDouble(start));
      case ABSENT, EMPTY, VERBATIM, ARRAY, KVLIST -> wanted.other();
    };
  }

  /** Length of the prefix that all terms of its key share. */
  static int prefixLength(byte[] term) {
    ByteInput in = new ByteInput(term, 1);
    int keyLength = in.size();
    return in.position() + keyLength;
  }

  static String key(byte[] term) {
    ByteInput in = new ByteInput(term, 1);
    return in.string();
  }

  /** Converts an attribute term's value back to the OTLP bytes of an AnyValue. */
  public static byte[] anyValue(byte[] term) {
    int at = prefixLength(term);
    byte[] content = Arrays.copyOfRange(term, at + 1, term.length);
    WireWriter out = new WireWriter(content.length + 16);
    switch (ValueType.of(term[at])) {
      case STRING -> out.bytes(OtlpTag.AnyValue.STRING_VALUE, content);
      case BYTES -> out.bytes(OtlpTag.AnyValue.BYTES_VALUE, content);
      case ARRAY -> out.bytes(OtlpTag.AnyValue.ARRAY_VALUE, content);
      case KVLIST -> out.bytes(OtlpTag.AnyValue.KVLIST_VALUE, content);
      case BOOL -> out.varint(OtlpTag.AnyValue.BOOL_VALUE, content[0]);
      case INT -> out.varint(OtlpTag.AnyValue.INT_VALUE, ByteBuffer.wrap(content).getLong());
      case DOUBLE -> out.fixed64(OtlpTag.AnyValue.DOUBLE_VALUE, ByteBuffer.wrap(content).getLong());
      case ABSENT, EMPTY, VERBATIM -> {}
    }
    return out.toByteArray();
  }

  /** Writes the type and value of a term. */
  static void putValue(ByteOutput out, AnyValueView value) {
    switch (value.type()) {
      case STRING -> putContent(out, ValueType.STRING, value.content());
      case BYTES -> putContent(out, ValueType.BYTES, value.content());
      case ARRAY -> putContent(out, ValueType.ARRAY, value.content());
      case KVLIST -> putContent(out, ValueType.KVLIST, value.content());
      case BOOL -> {
        out.u8(ValueType.BOOL.code());
        out.u8(value.boolValue() ? 1 : 0);
      }
      case INT -> putNumber(out, ValueType.INT, value.intValue());
      case DOUBLE ->
          putNumber(out, ValueType.DOUBLE, Double.doubleToRawLongBits(value.doubleValue()));
      case EMPTY, STRING_INDEX -> out.u8(ValueType.EMPTY.code());
    }
  }

  private static void putContent(ByteOutput out, ValueType type, Slice content) {
    out.u8(type.code());
    out.bytes(content.array(), content.offset(), content.length());
  }

  private static void putNumber(ByteOutput out, ValueType type, long bits) {
    out.u8(type.code());
    out.bytes(number(bits));
  }
}
