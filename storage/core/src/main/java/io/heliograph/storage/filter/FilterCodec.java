package io.heliograph.storage.filter;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.storage.attribute.Level;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Encodes and decodes filters, for deletions in the log and in manifests. */
public final class FilterCodec {

  /*
   * A filter is a type byte and its operands:
   *
   *   0 all | 1 none | 2 and, 3 or: varint count, filters | 4 not: filter
   *   5 comparison: field, byte (0 to 5, as in COMPARISONS), value
   *   6 one of: field, varint count, values | 7 exists: field | 8 regular expression: field, text
   *   9 substring: field, text, byte ignoreCase | 10 word, 11 phrase, 12 word prefix:
   *   field, text
   *
   * A field is a byte with a bit for each level's code, 0 for an intrinsic one, and its name. A
   * value is a byte and its content: 0 text | 1 signed varint | 2 eight bytes of a double |
   * 3 a byte, 0 or 1 | 4 bytes. Strings and bytes have a varint length.
   */

  private static final int ALL = 0;
  private static final int NONE = 1;
  private static final int AND = 2;
  private static final int OR = 3;
  private static final int NOT = 4;
  private static final int COMPARE = 5;
  private static final int IN = 6;
  private static final int EXISTS = 7;
  private static final int REGEX = 8;
  private static final int SUBSTRING = 9;
  private static final int WORD = 10;
  private static final int PHRASE = 11;
  private static final int WORD_PREFIX = 12;

  private static final int TEXT = 0;
  private static final int INT = 1;
  private static final int REAL = 2;
  private static final int BOOL = 3;
  private static final int BINARY = 4;

  private static final List<Filter.Comparison> COMPARISONS =
      List.of(
          Filter.Comparison.EQUAL,
          Filter.Comparison.NOT_EQUAL,
          Filter.Comparison.LESS,
          Filter.Comparison.LESS_OR_EQUAL,
          Filter.Comparison.GREATER,
          Filter.Comparison.GREATER_OR_EQUAL);

  private FilterCodec() {}

  /** Appends a filter. */
  public static void encode(Filter filter, ByteOutput out) {
    switch (filter) {
      case Filter.All ignored -> out.u8(ALL);
      case Filter.None ignored -> out.u8(NONE);
      case Filter.And(List<Filter> parts) -> putAll(AND, parts, out);
      case Filter.Or(List<Filter> parts) -> putAll(OR, parts, out);
      case Filter.Not(Filter part) -> {
        out.u8(NOT);
        encode(part, out);
      }
      case Filter.Compare compare -> {
        put(COMPARE, compare.field(), out);
        out.u8(COMPARISONS.indexOf(compare.comparison()));
        put(compare.value(), out);
      }
      case Filter.In in -> {
        put(IN, in.field(), out);
        out.list(in.values(), value -> put(value, out));
      }
      case Filter.Exists exists -> put(EXISTS, exists.field(), out);
      case Filter.Regex(Field field, String pattern) -> put(REGEX, field, pattern, out);
      case Filter.Substring substring -> {
        put(SUBSTRING, substring.field(), substring.text(), out);
        out.u8(substring.ignoreCase() ? 1 : 0);
      }
      case Filter.Word(Field field, String word) -> put(WORD, field, word, out);
      case Filter.Phrase(Field field, String text) -> put(PHRASE, field, text, out);
      case Filter.WordPrefix(Field field, String prefix) -> put(WORD_PREFIX, field, prefix, out);
    }
  }

  private static void put(int code, Field field, String text, ByteOutput out) {
    put(code, field, out);
    out.string(text);
  }

  private static void putAll(int code, List<Filter> parts, ByteOutput out) {
    out.u8(code);
    out.list(parts, part -> encode(part, out));
  }

  private static void put(int code, Field field, ByteOutput out) {
    out.u8(code);
    int levels = 0;
    if (field instanceof Field.Attribute attribute) {
      for (Level level : attribute.levels()) {
        levels |= 1 << level.code();
      }
    }
    out.u8(levels);
    out.string(field.name());
  }

  private static void put(Value value, ByteOutput out) {
    switch (value) {
      case Value.Text(Bytes utf8) -> {
        out.u8(TEXT);
        out.byteString(utf8.toArray());
      }
      case Value.Int(long number) -> {
        out.u8(INT);
        out.zigzag(number);
      }
      case Value.Real(double number) -> {
        out.u8(REAL);
        out.u64(Double.doubleToRawLongBits(number));
      }
      case Value.Bool(boolean bool) -> {
        out.u8(BOOL);
        out.u8(bool ? 1 : 0);
      }
      case Value.Binary(Bytes bytes) -> {
        out.u8(BINARY);
        out.byteString(bytes.toArray());
      }
    }
  }

  /**
   * Reads a filter written by {@link #encode}.
   *
   * @throws CorruptBytesException if the bytes are invalid
   */
  public static Filter decode(ByteInput in) {
    int code = in.u8();
    return switch (code) {
      case ALL -> Filter.ALL;
      case NONE -> Filter.NONE;
      case AND -> new Filter.And(list(in, FilterCodec::decode));
      case OR -> new Filter.Or(list(in, FilterCodec::decode));
      case NOT -> new Filter.Not(decode(in));
      case COMPARE -> new Filter.Compare(field(in), COMPARISONS.get(in.u8()), value(in));
      case IN -> new Filter.In(field(in), list(in, FilterCodec::value));
      case EXISTS -> new Filter.Exists(field(in));
      case REGEX -> new Filter.Regex(field(in), in.string());
      case SUBSTRING -> new Filter.Substring(field(in), in.string(), in.u8() != 0);
      case WORD -> new Filter.Word(field(in), in.string());
      case PHRASE -> new Filter.Phrase(field(in), in.string());
      case WORD_PREFIX -> new Filter.WordPrefix(field(in), in.string());
      default ->
          throw new CorruptBytesException("unknown filter code: " + code + " (expected: 0 to 12)");
    };
  }

  private static <T> List<T> list(ByteInput in, Function<ByteInput, T> element) {
    List<T> list = new ArrayList<>();
    for (int i = in.size(); i > 0; i--) {
      list.add(element.apply(in));
    }
    return list;
  }

  private static Field field(ByteInput in) {
    int levels = in.u8();
    if (levels == 0) {
      return Field.intrinsic(in.string());
    }
    Set<Level> found = EnumSet.noneOf(Level.class);
    for (Level level : Level.values()) {
      if ((levels & 1 << level.code()) != 0) {
        found.add(level);
      }
    }
    return new Field.Attribute(found, in.string());
  }

  private static Value value(ByteInput in) {
    int code = in.u8();
    return switch (code) {
      case TEXT -> new Value.Text(Bytes.copyOf(in.byteString()));
      case INT -> new Value.Int(in.zigzag());
      case REAL -> new Value.Real(Double.longBitsToDouble(in.u64()));
      case BOOL -> new Value.Bool(in.u8() != 0);
      case BINARY -> new Value.Binary(Bytes.copyOf(in.byteString()));
      default ->
          throw new CorruptBytesException("unknown value code: " + code + " (expected: 0 to 4)");
    };
  }
}
