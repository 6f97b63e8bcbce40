package io.heliograph.templates;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.syntax.Literals;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Go's {@code printf}. As in Go, a verb that does not match its value's type writes an error marker
 * instead of failing. Confined to one thread.
 */
final class GoFormat {

  /** The maximum width or precision, as in Go. */
  private static final int WIDTH_MAX = 1_000_000;

  /** The maximum number of fractional digits that a double can have. */
  private static final int FRACTION_MAX = 1_074;

  /** The maximum nesting depth of lists and maps. */
  private static final int DEPTH_MAX = 500;

  private final String format;
  private final List<Object> values;
  private final BoundedStringBuilder out = new BoundedStringBuilder();
  private int at;
  private int next;
  private int depth;

  // The flags, width and precision of the current verb.
  private String flags = "";
  private int width;
  private int precision = -1;

  private GoFormat(String format, List<Object> values) {
    this.format = format;
    this.values = values;
  }

  /** Formats a value as {@code print} does. */
  static String printed(Object value) {
    return switch (value) {
      case String text -> text;
      case Long number -> number.toString();
      case Double number -> GoNumbers.shortest(number);
      default -> {
        GoFormat printed = new GoFormat("", List.of());
        printed.write('v', value);
        yield printed.out.toString();
      }
    };
  }

  /** Formats values according to a format string. */
  static String formatted(String format, List<Object> values) {
    GoFormat formatted = new GoFormat(format, values);
    formatted.write();
    return formatted.out.toString();
  }

  private void write() {
    for (int verb = format.indexOf('%'); verb >= 0; verb = format.indexOf('%', at)) {
      out.append(format, at, verb);
      at = verb + 1;
      verb();
    }
    out.append(format, at, format.length());
    String separator = "%!(EXTRA ";
    for (Object extra : values.subList(next, values.size())) {
      out.append(separator).append(TemplateValues.type(extra)).append("=").append(printed(extra));
      separator = ", ";
    }
    out.append(next < values.size() ? ")" : "");
  }

  private void verb() {
    int start = at;
    while (at < format.length() && "-+# 0".indexOf(format.charAt(at)) >= 0) {
      at++;
    }
    flags = format.substring(start, at);
    width = number();
    boolean hasPrecision = format.startsWith(".", at);
    at += hasPrecision ? 1 : 0;
    precision = hasPrecision ? number() : -1;
    if (at == format.length()) {
      out.append("%!(NOVERB)");
      return;
    }
    int verb = format.codePointAt(at);
    at += Character.charCount(verb);
    if (verb == '%') {
      out.append("%");
    } else if (next < values.size()) {
      write(verb, values.get(next++));
    } else {
      out.append("%!" + Character.toString(verb) + "(MISSING)");
    }
  }

  private int number() {
    long number = 0;
    while (at < format.length() && format.charAt(at) >= '0' && format.charAt(at) <= '9') {
      number = number * 10 + format.charAt(at++) - '0';
      if (number > WIDTH_MAX) {
        throw new TemplateException("format width is too large (expected: <= " + WIDTH_MAX + ")");
      }
    }
    return (int) number;
  }

  private void write(int verb, Object value) {
    switch (value) {
      case List<?> list -> elements("[", verb, list, "]");
      case Map<?, ?> map -> elements("map[", verb, map.entrySet(), "]");
      case Struct struct when struct.text().isEmpty() ->
          elements("{", verb, struct.fields().values(), "}");
      default -> {
        String text = text(verb, value);
        if (text != null) {
          boolean isInteger = value instanceof Long && "cq".indexOf(verb) < 0;
          // An integer with a precision is already zero-padded.
          boolean hasZeros = has('0') && !(isInteger && precision >= 0);
          pad(text, isInteger || value instanceof Double, hasZeros);
        } else {
          String type = TemplateValues.NIL.equals(value) ? "" : TemplateValues.type(value) + "=";
          out.append("%!" + Character.toString(verb) + "(" + type);
          write('v', value);
          out.append(")");
        }
      }
    }
  }

  /** Applies the verb to each element. */
  private void elements(String open, int verb, Collection<?> elements, String close) {
    if (++depth > DEPTH_MAX) {
      throw new TemplateException("value: more than " + DEPTH_MAX + " nested lists or maps");
    }
    String separator = open;
    for (Object element : elements) {
      out.append(separator);
      separator = " ";
      if (element instanceof Map.Entry<?, ?> entry) {
        write(verb, entry.getKey());
        out.append(":");
        write(verb, entry.getValue());
      } else {
        write(verb, element);
      }
    }
    out.append(elements.isEmpty() ? open : "").append(close);
    depth--;
  }

  private boolean has(char flag) {
    return flags.indexOf(flag) >= 0;
  }

  private void pad(String text, boolean isNumber, boolean hasZeros) {
    boolean hasSign = isNumber && (text.startsWith("-") || text.startsWith("+"));
    String sign = !isNumber || hasSign ? "" : has('+') ? "+" : has(' ') ? " " : "";
    int missing = width - sign.length() - text.codePointCount(0, text.length());
    if (has('-')) {
      out.append(sign).append(text).repeat(" ", missing);
    } else if (hasZeros && !text.endsWith("Inf") && !text.equals("NaN")) {
      int digits = hasSign ? 1 : 0;
      out.append(sign).append(text, 0, digits).repeat("0", missing);
      out.append(text, digits, text.length());
    } else {
      out.repeat(" ", missing).append(sign).append(text);
    }
  }

  /** Formats a value with a verb, or returns null if the verb does not apply to its type. */
  private @Nullable String text(int verb, Object value) {
    return switch (value) {
      case String text -> string(verb, text);
      case Long number -> integer(verb, number);
      case Double number -> real(verb, number);
      case Boolean truth -> verb == 't' || verb == 'v' ? truth.toString() : null;
      case ZonedDateTime time -> string(verb, TimeLayout.PRINTED.format(time));
      case Duration duration -> string(verb, GoDuration.printed(duration.toNanos()));
      case Struct struct -> string(verb, struct.text());
      default -> verb == 'v' ? value.toString() : null;
    };
  }

  private @Nullable String string(int verb, String text) {
    boolean isLonger = precision >= 0 && text.codePointCount(0, text.length()) > precision;
    String truncated = isLonger ? text.substring(0, text.offsetByCodePoints(0, precision)) : text;
    return switch (verb) {
      case 's', 'v' -> truncated;
      case 'q' -> Literals.quoted(truncated);
      case 'x' -> HexFormat.of().formatHex(truncated.getBytes(UTF_8));
      case 'X' -> HexFormat.of().withUpperCase().formatHex(truncated.getBytes(UTF_8));
      default -> null;
    };
  }

  private @Nullable String integer(int verb, long number) {
    return switch (verb) {
      case 'd', 'v' -> digits(number, 10, "");
      case 'x' -> digits(number, 16, "0x");
      case 'X' -> digits(number, 16, "0x").toUpperCase(Locale.ROOT);
      case 'o' -> digits(number, 8, "0");
      case 'b' -> digits(number, 2, "0b");
      case 'c' -> character(number);
      case 'q' -> "'" + character(number) + "'";
      default -> null;
    };
  }

  /**
   * @param prefix the prefix that the # flag adds
   */
  private String digits(long number, int radix, String prefix) {
    String digits = Long.toString(number, radix).replace("-", "");
    int missing = Math.max(0, precision - digits.length());
    return (number < 0 ? "-" : "") + (has('#') ? prefix : "") + "0".repeat(missing) + digits;
  }

  private static String character(long number) {
    boolean isValid = number >= 0 && number <= Character.MAX_CODE_POINT;
    return Character.toString(isValid ? (int) number : 0xfffd);
  }

  private @Nullable String real(int verb, double number) {
    if (!Double.isFinite(number)) {
      return "vgGeEfF".indexOf(verb) >= 0 ? GoNumbers.shortest(number) : null;
    }
    int digits = precision < 0 ? 6 : Math.min(precision, FRACTION_MAX);
    return switch (verb) {
      case 'f', 'F' -> GoNumbers.plain(number, digits);
      case 'e' -> GoNumbers.scientific(number, digits);
      case 'v', 'g' ->
          precision < 0 ? GoNumbers.shortest(number) : GoNumbers.shortest(number, digits);
      case 'E', 'G' ->
          String.valueOf(real(Character.toLowerCase(verb), number)).toUpperCase(Locale.ROOT);
      default -> null;
    };
  }
}
