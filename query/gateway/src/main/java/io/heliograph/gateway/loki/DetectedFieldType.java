package io.heliograph.gateway.loki;

import io.heliograph.logql.literal.ByteSize;
import io.heliograph.syntax.Decimal;
import io.heliograph.syntax.GoDuration;
import java.util.Collection;
import java.util.Locale;
import java.util.regex.Pattern;

/** The type of a field's values: clients make charts of numeric fields. */
enum DetectedFieldType {
  INT,
  FLOAT,
  BOOLEAN,
  DURATION,
  BYTES,
  STRING;

  private static final Pattern INTEGER = Pattern.compile("[+-]?[0-9]{1,18}");

  private boolean accepts(String value) {
    return switch (this) {
      case INT -> INTEGER.matcher(value).matches();
      case FLOAT -> Decimal.parse(value).isPresent();
      case BOOLEAN -> value.equalsIgnoreCase("true") || value.equalsIgnoreCase("false");
      case DURATION -> GoDuration.nanos(value).isPresent();
      case BYTES -> ByteSize.parse(value).isPresent();
      case STRING -> true;
    };
  }

  /** The narrowest type of more than half of the values, so that a few bad values are ignored. */
  static DetectedFieldType of(Collection<String> values) {
    for (DetectedFieldType type : values()) {
      if (2 * values.stream().filter(type::accepts).count() > values.size()) {
        return type;
      }
    }
    return STRING;
  }

  String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
