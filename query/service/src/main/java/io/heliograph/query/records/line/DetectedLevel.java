package io.heliograph.query.records.line;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.logindex.body.LevelNames;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.storage.filter.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The level of a record as Loki names it. */
enum DetectedLevel {
  TRACE(1),
  DEBUG(5),
  INFO(9),
  WARN(13),
  ERROR(17),
  FATAL(21);

  static final String LABEL = "detected_level";

  /** The label's values: those of the levels, then the one for records without a level. */
  static final List<String> NAMES =
      Stream.concat(Arrays.stream(values()).map(DetectedLevel::text), Stream.of("unknown"))
          .toList();

  static final int UNKNOWN_INDEX = NAMES.size() - 1;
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
   * @param severityNumber the severity number as sent or detected; 0 if there is none
   */
  static String of(long severityNumber, String severityText) {
    int index = index(severityNumber);
    return NAMES.get(index == UNKNOWN_INDEX ? index(severityText) : index);
  }

  /** The index in {@link #NAMES} of a severity number's level. */
  static int index(long severityNumber) {
    int range = SeverityRange.numberOf(severityNumber);
    return range == 0 ? UNKNOWN_INDEX : range - 1;
  }

  /** The index of a severity text's level. A page need not store a number for it. */
  static int index(String severityText) {
    byte[] name = severityText.getBytes(UTF_8);
    return index(LevelNames.severity(name, 0, name.length));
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
