package io.heliograph.query.logql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logindex.body.LevelNames;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.storage.filter.Value;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The level of a record as Loki names it. */
enum DetectedLevel {
  TRACE(1),
  DEBUG(5),
  INFO(9),
  WARN(13),
  ERROR(17),
  FATAL(21);

  static final String LABEL = "detected_level";

  private static final String UNKNOWN = "unknown";
  private static final int NUMBERS_PER_LEVEL = 4;
  private static final Field SEVERITY = Field.intrinsic("severity");

  private final int firstNumber;

  DetectedLevel(int firstNumber) {
    this.firstNumber = firstNumber;
  }

  private String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * @param severityNumber that was sent or found, 0 if there is none
   */
  static String of(long severityNumber, String severityText) {
    return Arrays.stream(values())
        .filter(level -> level.has(severityNumber))
        .findFirst()
        .or(() -> ofText(severityText))
        .map(DetectedLevel::text)
        .orElse(UNKNOWN);
  }

  private boolean has(long severityNumber) {
    return severityNumber >= firstNumber && severityNumber < firstNumber + NUMBERS_PER_LEVEL;
  }

  /* Pages of older versions know no severity that was only named. */
  private static Optional<DetectedLevel> ofText(String severityText) {
    byte[] name = severityText.getBytes(UTF_8);
    int severity = LevelNames.severity(name, 0, name.length);
    return Arrays.stream(values()).filter(level -> level.has(severity)).findFirst();
  }

  /** Records that can have the level of this name, including records without a number. */
  static Filter canBe(String name) {
    Filter unnumbered = Filter.not(Filter.exists(SEVERITY));
    return Arrays.stream(values())
        .filter(level -> level.text().equals(name))
        .findFirst()
        .map(level -> Filter.or(level.numbers(), unnumbered))
        .orElse(Filter.ALL);
  }

  private Filter numbers() {
    return Filter.and(
        Filter.compare(SEVERITY, Comparison.GREATER_OR_EQUAL, Value.of((long) firstNumber)),
        Filter.compare(
            SEVERITY, Comparison.LESS, Value.of((long) firstNumber + NUMBERS_PER_LEVEL)));
  }
}
