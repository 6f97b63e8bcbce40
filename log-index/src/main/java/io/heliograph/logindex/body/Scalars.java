package io.heliograph.logindex.body;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.regex.Pattern;

/** Parses unquoted values. */
final class Scalars {

  /** Digits that always fit into a long. */
  private static final int SHORT_DIGITS = 18;

  /** Longer values are not parsed as numbers. */
  private static final int LENGTH_MAX = 64;

  /*
   * A number with an exponent must have one digit before the point, as all writers emit it. This
   * leaves few forms per number, so the index can be queried for them.
   */
  private static final Pattern NUMBER =
      Pattern.compile(
          "-?(0|[1-9][0-9]*)(\\.[0-9]+)?|-?[1-9](\\.[0-9]+)?[eE]([+-][0-9]+|[1-9][0-9]*)");

  private Scalars() {}

  /**
   * Parses {@code text[from, to)} as a number, boolean or null and passes it to {@code sink}.
   *
   * @return false if the value is none of these
   */
  static boolean read(byte[] text, int from, int to, ValueSink sink) {
    if (from == to || to - from > LENGTH_MAX) {
      return false;
    }
    return switch (text[from]) {
      case 't' -> is(text, from, to, "true") && bool(sink, true);
      case 'f' -> is(text, from, to, "false") && bool(sink, false);
      case 'n' -> is(text, from, to, "null") && nullValue(sink);
      case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number(text, from, to, sink);
      default -> false;
    };
  }

  private static boolean is(byte[] text, int from, int to, String word) {
    return to - from == word.length() && word.equals(new String(text, from, to - from, ISO_8859_1));
  }

  private static boolean bool(ValueSink sink, boolean value) {
    sink.bool(value);
    return true;
  }

  private static boolean nullValue(ValueSink sink) {
    sink.other();
    return true;
  }

  private static boolean number(byte[] text, int from, int to, ValueSink sink) {
    int first = text[from] == '-' ? from + 1 : from;
    long value = 0;
    int at = first;
    while (at < to && text[at] >= '0' && text[at] <= '9') {
      value = value * 10 + text[at++] - '0';
    }
    int digits = at - first;
    if (at == to && digits > 0 && digits <= SHORT_DIGITS && (text[first] != '0' || digits == 1)) {
      sink.integer(first > from ? -value : value);
      return true;
    }
    return longOrReal(new String(text, from, to - from, ISO_8859_1), at == to, sink);
  }

  private static boolean longOrReal(String number, boolean isInteger, ValueSink sink) {
    if (!NUMBER.matcher(number).matches()) {
      return false;
    }
    if (isInteger) {
      try {
        sink.integer(Long.parseLong(number));
        return true;
      } catch (NumberFormatException e) {
        // An integer that overflows a long is parsed as a double.
      }
    }
    sink.real(Double.parseDouble(number));
    return true;
  }
}
