package io.heliograph.analysis.slo.openslo;

import io.heliograph.syntax.file.BooleanValues;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.YamlMapping;
import io.heliograph.syntax.file.YamlValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value in an OpenSLO file. Accessors throw an {@link IllegalArgumentException} with the file and
 * position if the value has another type. Immutable.
 *
 * @param key the name of the field that holds the value
 */
record SpecValue(String file, String key, YamlValue yaml) {

  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})([eE][+-]?\\d{1,2})?");

  /** The fields of a mapping that have a value. */
  List<SpecValue> fields() {
    return located(yaml::mapping).fields().stream()
        .filter(field -> !field.value().isNull())
        .map(this::child)
        .toList();
  }

  private SpecValue child(YamlMapping.Field field) {
    return new SpecValue(file, field.name(), field.value());
  }

  /** The first field with one of the names, in any letter case. */
  Optional<SpecValue> find(String... names) {
    return fields().stream()
        .filter(field -> Stream.of(names).anyMatch(field.key::equalsIgnoreCase))
        .findFirst();
  }

  SpecValue require(String... names) {
    return find(names).orElseThrow(() -> error("no " + String.join(" or ", names)));
  }

  /** The items of a list field. A single value counts as a list of one. */
  List<SpecValue> list(String... names) {
    return find(names).map(SpecValue::items).orElse(List.of());
  }

  List<SpecValue> items() {
    return yaml.items().stream()
        .filter(item -> !item.isNull())
        .map(item -> new SpecValue(file, key, item))
        .toList();
  }

  /** The text of a field that may be prose; empty if it is absent. */
  String prose(String name) {
    return find(name).map(value -> located(value.yaml::text).strip()).orElse("");
  }

  /** A name, keyword or query. */
  String literal() {
    return located(yaml::literal).strip();
  }

  /** A keyword in lower case. */
  String keyword() {
    return literal().toLowerCase(Locale.ROOT);
  }

  boolean flag() {
    return BooleanValues.parse(literal()).orElseThrow(() -> invalid("true or false"));
  }

  BigDecimal number() {
    return number(literal());
  }

  /**
   * A percentage. A percent sign is accepted in any field.
   *
   * @param isFraction whether a plain number is a fraction of 1
   */
  double percent(boolean isFraction) {
    String text = literal();
    if (text.endsWith("%")) {
      return number(text.replaceFirst("\\h*%$", "")).doubleValue();
    }
    BigDecimal number = number(text);
    if (isFraction && number.compareTo(BigDecimal.ONE) > 0) {
      throw invalid("a fraction such as 0.999, or a percentage such as 99.9%");
    }
    return number.movePointRight(isFraction ? 2 : 0).doubleValue();
  }

  private BigDecimal number(String text) {
    if (!NUMBER.matcher(text).matches()) {
      throw invalid("a number with a decimal point, such as 0.999");
    }
    return new BigDecimal(text);
  }

  /** Prefixes a message with the file and position. */
  String at(String message) {
    return file + ":" + yaml.position() + ": " + message;
  }

  IllegalArgumentException error(String problem) {
    return new IllegalArgumentException(at(problem));
  }

  IllegalArgumentException invalid(String expected) {
    return error("%s: '%s' (expected: %s)".formatted(key, literal(), expected));
  }

  private <T> T located(Supplier<T> access) {
    try {
      return access.get();
    } catch (FileSyntaxException e) {
      throw new IllegalArgumentException(file + ":" + e.getMessage(), e);
    }
  }
}
