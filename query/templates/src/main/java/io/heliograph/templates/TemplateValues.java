package io.heliograph.templates;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.syntax.Decimal;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;

/** The operations of Go's templates on values of any type. */
public final class TemplateValues {

  /** The missing value. */
  public static final Object NIL =
      new Object() {
        @Override
        public String toString() {
          return "<nil>";
        }
      };

  private TemplateValues() {}

  /** Whether a value is neither false, zero, empty nor missing. */
  public static boolean isTrue(Object value) {
    return switch (value) {
      case String text -> !text.isEmpty();
      case Boolean truth -> truth;
      case Long number -> number != 0;
      case Double number -> number != 0;
      case List<?> list -> !list.isEmpty();
      case Map<?, ?> map -> !map.isEmpty();
      case Duration duration -> !duration.isZero();
      default -> value != NIL;
    };
  }

  /** Returns a value's type name, as in Go's error messages. */
  static String type(Object value) {
    return switch (value) {
      case String text -> "string";
      case Boolean truth -> "bool";
      case Long number -> "int";
      case Double number -> "float64";
      case List<?> list -> "list";
      case Map<?, ?> map -> "map";
      case Duration duration -> "time.Duration";
      case ZonedDateTime time -> "time.Time";
      default -> value == NIL ? "nil" : "struct";
    };
  }

  /** Returns the exception for an argument of the wrong type. */
  public static TemplateException unexpected(Object value, String expected) {
    return new TemplateException(type(value) + " (expected: " + expected + ")");
  }

  private static TemplateException incomparable(Object left, Object right) {
    return new TemplateException(
        "incompatible types for comparison: " + type(left) + " and " + type(right));
  }

  /** Compares values of the same type; integers and floats cannot be mixed. Only nil equals nil. */
  static boolean areEqual(Object left, Object right) {
    if (left instanceof Double number && right instanceof Double other) {
      return number.doubleValue() == other.doubleValue();
    }
    boolean isComparable = left.getClass() == right.getClass() || left == NIL || right == NIL;
    if (!isComparable || left instanceof List || left instanceof Map || left instanceof Struct) {
      throw incomparable(left, right);
    }
    return left.equals(right);
  }

  /** Compares two strings, or two numbers of the same type. */
  static boolean isLess(Object left, Object right) {
    if (left instanceof Long number && right instanceof Long other) {
      return number < other;
    }
    if (left instanceof Double number && right instanceof Double other) {
      return number < other;
    }
    if (left instanceof String text && right instanceof String other) {
      return text.compareTo(other) < 0;
    }
    throw incomparable(left, right);
  }

  /** Returns the number of elements, or a string's length in UTF-8 bytes. */
  static long length(Object value) {
    return switch (value) {
      case String text -> text.getBytes(UTF_8).length;
      case List<?> list -> list.size();
      case Map<?, ?> map -> map.size();
      default -> throw new TemplateException("len of type " + type(value));
    };
  }

  /** Returns a map's value for a key, or nil. A map may return its own default for missing keys. */
  static Object element(Map<?, ?> map, String key) {
    Object value = map.get(key);
    return value == null ? NIL : value;
  }

  static Object element(Object container, Object key) {
    return switch (container) {
      case Map<?, ?> map -> element(map, String.valueOf(key));
      case List<?> list -> list.get(toIndex(key, list.size() - 1));
      case String text -> (long) text.getBytes(UTF_8)[toIndex(key, (int) length(text) - 1)] & 0xff;
      default -> throw new TemplateException("can't index item of type " + type(container));
    };
  }

  /** Converts a value to an index. Accepts floats, as from JSON, and strings, as from labels. */
  private static int toIndex(Object value, int last) {
    double index =
        value instanceof Number number
            ? number.doubleValue()
            : Decimal.parse(String.valueOf(value)).orElse(-1);
    if (index >= 0 && index <= last) {
      return (int) index;
    }
    throw new TemplateException("index " + value + " (expected: 0 to " + last + ")");
  }

  /**
   * Slices a string or a list.
   *
   * @param arguments the value, then an optional start (inclusive) and end (exclusive)
   */
  static Object slice(Arguments arguments) {
    Object container = arguments.value(0);
    int length = (int) length(container);
    int to = arguments.count() > 2 ? toIndex(arguments.value(2), length) : length;
    int from = arguments.count() > 1 ? toIndex(arguments.value(1), to) : 0;
    return switch (container) {
      case String text -> new String(text.getBytes(UTF_8), from, to - from, UTF_8);
      case List<?> list -> list.subList(from, to);
      default -> throw new TemplateException("can't slice item of type " + type(container));
    };
  }
}
