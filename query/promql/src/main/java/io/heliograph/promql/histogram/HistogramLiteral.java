package io.heliograph.promql.histogram;

import static java.util.Locale.ROOT;

import io.heliograph.syntax.GoNumbers;
import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A histogram in the syntax of Prometheus's test files, such as {@code {{schema:0 sum:5 count:4
 * buckets:[1 2 1]}}}. All keys are optional and may be in any order.
 *
 * @param histogram the histogram
 * @param hasResetHint whether the literal has an explicit counter reset hint
 */
public record HistogramLiteral(FloatHistogram histogram, boolean hasResetHint) {

  private static final Pattern LITERAL = Pattern.compile("\\{\\{(.*)}}", Pattern.DOTALL);
  private static final Pattern FIELD =
      Pattern.compile("\\s*(\\w+)\\s*:\\s*(?:\\[([^\\]]*)]|([^\\s\\[\\]]+))\\s*");
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final int CUSTOM = -53;

  /**
   * Parses a literal, including its braces.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public static HistogramLiteral parse(String text) {
    Matcher literal = LITERAL.matcher(text.strip());
    if (!literal.matches()) {
      throw new IllegalArgumentException(
          "invalid histogram: " + text + " (expected: {{key:value ...}})");
    }
    Map<String, String> fields = fields(literal.group(1));
    boolean hasResetHint = fields.containsKey("counter_reset_hint");
    FloatHistogram histogram = takeHistogram(fields);
    if (!fields.isEmpty()) {
      throw new IllegalArgumentException("unknown histogram keys: " + fields);
    }
    return new HistogramLiteral(histogram, hasResetHint);
  }

  /** Parses a literal and returns its histogram. */
  public static FloatHistogram histogram(String text) {
    return parse(text).histogram();
  }

  private static Map<String, String> fields(String text) {
    Map<String, String> fields = new HashMap<>();
    Matcher field = FIELD.matcher(text);
    int end = 0;
    while (field.find() && field.start() == end) {
      String value = field.group(2) == null ? field.group(3) : field.group(2);
      if (fields.put(field.group(1), value) != null) {
        throw new IllegalArgumentException(
            "duplicate histogram key: " + field.group(1) + " (expected: once)");
      }
      end = field.end();
    }
    if (!text.substring(end).isBlank()) {
      throw new IllegalArgumentException(
          "invalid histogram: " + text + " (expected: key:value ...)");
    }
    return fields;
  }

  private static FloatHistogram takeHistogram(Map<String, String> fields) {
    double[] customBounds = takeNumbers(fields, "custom_values");
    int schema = (int) takeNumber(fields, "schema");
    return new FloatHistogram(
        schema == CUSTOM ? BucketSchema.custom(customBounds) : BucketSchema.exponential(schema),
        new ZeroBucket(takeNumber(fields, "z_bucket_w"), takeNumber(fields, "z_bucket")),
        new BucketCounts((int) takeNumber(fields, "n_offset"), takeNumbers(fields, "n_buckets")),
        new BucketCounts((int) takeNumber(fields, "offset"), takeNumbers(fields, "buckets")),
        takeNumber(fields, "count"),
        takeNumber(fields, "sum"),
        CounterResetHint.valueOf(take(fields, "counter_reset_hint", "unknown").toUpperCase(ROOT)));
  }

  private static String take(Map<String, String> fields, String key, String defaultValue) {
    String value = fields.remove(key);
    return value == null ? defaultValue : value;
  }

  private static double takeNumber(Map<String, String> fields, String key) {
    return parseNumber(take(fields, key, "0"));
  }

  private static double[] takeNumbers(Map<String, String> fields, String key) {
    return WORD.matcher(take(fields, key, ""))
        .results()
        .mapToDouble(word -> parseNumber(word.group()))
        .toArray();
  }

  /**
   * Parses a number in Go's float syntax.
   *
   * @throws NumberFormatException if it is invalid
   */
  public static double parseNumber(String text) {
    return switch (text.toLowerCase(ROOT)) {
      case "inf", "+inf" -> Double.POSITIVE_INFINITY;
      case "-inf" -> Double.NEGATIVE_INFINITY;
      case "nan" -> Double.NaN;
      default -> Double.parseDouble(text);
    };
  }

  /** Formats a histogram as a literal, omitting keys with default values. */
  public static String write(FloatHistogram histogram) {
    StringJoiner fields = new StringJoiner(" ", "{{", "}}");
    if (histogram.schema().number() != 0) {
      fields.add("schema:" + histogram.schema().number());
    }
    add(fields, "count", histogram.count());
    add(fields, "sum", histogram.sum());
    add(fields, "z_bucket", histogram.zero().count());
    add(fields, "z_bucket_w", histogram.zero().threshold());
    if (histogram.schema() instanceof CustomSchema custom) {
      StringJoiner bounds = new StringJoiner(" ", "custom_values:[", "]");
      for (int i = 0; i < custom.lastIndex(); i++) {
        bounds.add(GoNumbers.shortest(custom.upperBound(i)));
      }
      fields.add(bounds.toString());
    }
    if (histogram.resetHint() != CounterResetHint.UNKNOWN) {
      fields.add("counter_reset_hint:" + histogram.resetHint().name().toLowerCase(ROOT));
    }
    add(fields, "", histogram.positive());
    add(fields, "n_", histogram.negative());
    return fields.toString();
  }

  private static void add(StringJoiner fields, String key, double value) {
    if (value != 0) {
      fields.add(key + ":" + GoNumbers.shortest(value));
    }
  }

  private static void add(StringJoiner fields, String prefix, BucketCounts counts) {
    if (counts.isEmpty()) {
      return;
    }
    if (counts.first() != 0) {
      fields.add(prefix + "offset:" + counts.first());
    }
    StringJoiner row = new StringJoiner(" ", prefix + "buckets:[", "]");
    for (int i = counts.first(); i < counts.end(); i++) {
      row.add(GoNumbers.shortest(counts.at(i)));
    }
    fields.add(row.toString());
  }
}
