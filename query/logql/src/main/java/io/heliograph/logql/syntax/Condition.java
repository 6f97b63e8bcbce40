package io.heliograph.logql.syntax;

import io.heliograph.logql.literal.ByteSize;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.Decimal;
import io.heliograph.syntax.GoDuration;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** A condition on labels. Immutable. */
public sealed interface Condition {

  /** All parts are met. */
  record All(List<Condition> parts) implements Condition {
    public All {
      parts = List.copyOf(parts);
    }
  }

  /** One of the parts is met. */
  record Any(List<Condition> parts) implements Condition {
    public Any {
      parts = List.copyOf(parts);
    }
  }

  /** A label is or is not a text, or matches a regular expression or does not. */
  record Text(LabelMatcher matcher) implements Condition {}

  /** The unit of a number. */
  enum Unit {
    ONE("number"),
    NANOSECOND("duration"),
    BYTE("number of bytes");

    private final String text;

    Unit(String text) {
      this.text = text;
    }

    /** The name for such a number. */
    public String text() {
      return text;
    }

    /** The number that a text says; empty if it says none. */
    public OptionalDouble parse(String value) {
      return switch (this) {
        case ONE -> Decimal.parse(value);
        case BYTE -> ByteSize.parse(value);
        case NANOSECOND -> {
          OptionalLong nanos = GoDuration.nanos(value);
          yield nanos.isPresent()
              ? OptionalDouble.of((double) nanos.getAsLong())
              : OptionalDouble.empty();
        }
      };
    }
  }

  /**
   * A label's value compares so with a number.
   *
   * @param written the number as it was written, with its units
   */
  record Quantity(String label, BinaryOperator comparison, double value, Unit unit, String written)
      implements Condition {}

  /**
   * A label has an IP address out of some.
   *
   * @param isNegative whether it must not
   */
  record Address(String label, boolean isNegative, String addresses) implements Condition {}
}
