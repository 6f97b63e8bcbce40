package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.heliograph.base.text.EscapedText;
import io.heliograph.logql.literal.PlainNumbers;
import io.heliograph.logql.literal.TextPredicate;
import io.heliograph.logql.syntax.LabelCondition;
import io.heliograph.wire.Utf8;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * The value of a label. It stays a slice of the line until a string is needed. Reused for each
 * line. Confined to one thread.
 */
final class TextValue {

  /** How the bytes of a slice become text. */
  enum Decoding {
    NONE,

    /** An invalid character becomes a space, as in Loki's JSON and logfmt parsers. */
    UNQUOTED,

    /** The same, and a backslash begins an escape. */
    QUOTED;

    static Decoding of(boolean isQuoted) {
      return isQuoted ? QUOTED : UNQUOTED;
    }
  }

  private static final byte[] NO_BYTES = {};

  private final @Nullable StringCache strings;

  private byte[] source = NO_BYTES;
  private int from;
  private int to;
  private Decoding decoding = Decoding.NONE;

  /** Null while the value is only a slice. */
  private @Nullable String text;

  /**
   * @param strings decodes slices; null if the value is always a string
   */
  TextValue(@Nullable StringCache strings) {
    this.strings = strings;
  }

  static TextValue of(String text) {
    TextValue value = new TextValue(null);
    value.set(text);
    return value;
  }

  /** Sets the value to {@code utf8[start, end)}. */
  void set(byte[] utf8, int start, int end, Decoding how) {
    source = utf8;
    from = start;
    to = end;
    decoding = how;
    text = null;
  }

  void set(String value) {
    text = value;
  }

  boolean isEmpty() {
    return text == null ? from == to : text.isEmpty();
  }

  String text() {
    String known = text;
    if (known == null) {
      known =
          hasEscapes()
              ? EscapedText.decode(source, from, to)
              : requireNonNull(strings).of(source, from, to);
      known = decoding == Decoding.NONE ? known : known.replace('\ufffd', ' ');
      text = known;
    }
    return known;
  }

  private boolean hasEscapes() {
    return decoding == Decoding.QUOTED && EscapedText.hasEscapes(source, from, to);
  }

  boolean matches(TextPredicate test) {
    if (text == null
        && !hasEscapes()
        && (decoding == Decoding.NONE || Utf8.isAscii(source, from, to - from))) {
      return test.matches(source, from, to);
    }
    byte[] utf8 = text().getBytes(UTF_8);
    return test.matches(utf8, 0, utf8.length);
  }

  /** The value as a number; empty if it is not one. */
  OptionalDouble number(LabelCondition.Unit unit) {
    double plain =
        text != null
            ? Double.NaN
            : switch (unit) {
              case ONE -> PlainNumbers.decimal(source, from, to);
              case NANOSECOND -> PlainNumbers.durationNanos(source, from, to);
              case BYTE -> Double.NaN;
            };
    return Double.isNaN(plain) ? unit.parseValue(text()) : OptionalDouble.of(plain);
  }
}
