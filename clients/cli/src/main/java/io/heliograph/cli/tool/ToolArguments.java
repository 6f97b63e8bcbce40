package io.heliograph.cli.tool;

import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.text.TimeParser;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The arguments of a tool call. Confined to one call.
 *
 * @param values the parsed JSON values, by name
 * @param now the reference for relative times
 */
record ToolArguments(Map<String, Object> values, Instant now) {

  static final String MAX_BYTES = "max_bytes";

  /** Returns a string argument, or an empty string if it is absent. */
  String text(String name) {
    Object value = values.getOrDefault(name, "");
    if (value instanceof String text) {
      return text.strip();
    }
    throw new BadArgumentException(name, value + " (expected: a string)");
  }

  String requiredText(String name) {
    String text = text(name);
    if (text.isEmpty()) {
      throw new BadArgumentException(name, "missing (expected: a string)");
    }
    return text;
  }

  List<String> texts(String name) {
    return values.getOrDefault(name, List.of()) instanceof List<?> list
        ? list.stream().map(String::valueOf).toList()
        : List.of(text(name));
  }

  /** Returns an integer argument from 1 to {@code max}, or {@code fallback} if it is absent. */
  int count(String name, int fallback, int max) {
    Object value = values.getOrDefault(name, fallback);
    if (value instanceof Number number
        && number.doubleValue() == number.intValue()
        && number.intValue() >= 1
        && number.intValue() <= max) {
      return number.intValue();
    }
    throw new BadArgumentException(name, value + " (expected: 1 to " + max + ")");
  }

  /** Returns the time range. Without {@code since}, it covers all retained data. */
  TimeRange range() {
    return TimeRange.newBuilder()
        .setStartUnixNano(text("since").isEmpty() ? 0 : time("since"))
        .setEndUnixNano(text("until").isEmpty() ? 0 : time("until"))
        .build();
  }

  /**
   * Returns a range with both bounds set. Without {@code since}, its length is {@code fallback}.
   */
  TimeRange range(Duration fallback) {
    long end = text("until").isEmpty() ? TimeParser.unixNanos(now) : time("until");
    long start = text("since").isEmpty() ? Math.max(1, end - fallback.toNanos()) : time("since");
    if (start >= end) {
      throw new BadArgumentException("since", text("since") + " (expected: before the end)");
    }
    return TimeRange.newBuilder().setStartUnixNano(start).setEndUnixNano(end).build();
  }

  private long time(String name) {
    try {
      return TimeParser.time(text(name), now);
    } catch (IllegalArgumentException e) {
      throw new BadArgumentException(name, String.valueOf(e.getMessage()));
    }
  }

  Duration duration(String name, Duration fallback) {
    try {
      return text(name).isEmpty() ? fallback : TimeParser.duration(text(name));
    } catch (IllegalArgumentException e) {
      throw new BadArgumentException(name, String.valueOf(e.getMessage()));
    }
  }
}
