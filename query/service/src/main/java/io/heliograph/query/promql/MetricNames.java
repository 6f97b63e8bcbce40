package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.heliograph.api.v1.Metric;
import io.heliograph.query.call.GatewayApi;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The names that Prometheus gives to OTLP metrics: words and units, joined by underscores. */
@GatewayApi
public final class MetricNames {

  private static final Map<String, String> UNITS =
      Map.ofEntries(
          Map.entry("d", "days"),
          Map.entry("h", "hours"),
          Map.entry("min", "minutes"),
          Map.entry("s", "seconds"),
          Map.entry("ms", "milliseconds"),
          Map.entry("us", "microseconds"),
          Map.entry("ns", "nanoseconds"),
          Map.entry("By", "bytes"),
          Map.entry("KiBy", "kibibytes"),
          Map.entry("MiBy", "mebibytes"),
          Map.entry("GiBy", "gibibytes"),
          Map.entry("TiBy", "tebibytes"),
          Map.entry("kBy", "kilobytes"),
          Map.entry("MBy", "megabytes"),
          Map.entry("GBy", "gigabytes"),
          Map.entry("TBy", "terabytes"),
          Map.entry("m", "meters"),
          Map.entry("V", "volts"),
          Map.entry("A", "amperes"),
          Map.entry("J", "joules"),
          Map.entry("W", "watts"),
          Map.entry("g", "grams"),
          Map.entry("Cel", "celsius"),
          Map.entry("Hz", "hertz"),
          Map.entry("1", ""),
          Map.entry("%", "percent"));

  private static final Map<String, String> PER_UNITS =
      Map.of(
          "s", "second",
          "m", "minute",
          "h", "hour",
          "d", "day",
          "w", "week",
          "mo", "month",
          "y", "year");

  private static final Splitter WORDS =
      Splitter.on(CharMatcher.forPredicate(letter -> !isOfWord(letter))).omitEmptyStrings();

  /** The words that {@link #of} moves to the end of a name. */
  private static final byte[][] MOVED = {"total".getBytes(UTF_8), "ratio".getBytes(UTF_8)};

  private MetricNames() {}

  /**
   * Returns the Prometheus name, without histogram suffixes.
   *
   * @param unit the unit as sent, such as By or m/s
   * @param isCounter whether the metric is a monotonic sum
   * @param isGauge whether the metric is a gauge; false for a non-monotonic sum
   */
  public static String of(String name, String unit, boolean isCounter, boolean isGauge) {
    List<String> words = new ArrayList<>(words(name));
    String[] units = unit.split("/", 2);
    add(words, words(unit(units[0], UNITS)));
    if (units.length > 1) {
      List<String> per = words(unit(units[1], PER_UNITS));
      if (!per.isEmpty() && !words.containsAll(per)) {
        words.add("per");
        words.addAll(per);
      }
    }
    if (isCounter) {
      moveToEnd(words, "total");
    } else if (isGauge && unit.equals("1")) {
      moveToEnd(words, "ratio");
    }
    String joined = String.join("_", words);
    return joined.isEmpty() || !isDigit(joined.charAt(0)) ? joined : "_" + joined;
  }

  /** Returns the Prometheus name of a metric from the API. */
  public static String of(Metric metric) {
    return PrometheusOrigin.of(metric.getMetadataList()).isNamed()
        ? metric.getName()
        : of(
            metric.getName(),
            metric.getUnit(),
            metric.getMonotonic(),
            metric.getType().equals("gauge"));
  }

  /** A unit in words, such as meters_per_second; empty if dimensionless or only an annotation. */
  public static String unit(String code) {
    String[] units = code.split("/", 2);
    List<String> words = new ArrayList<>(words(unit(units[0], UNITS)));
    List<String> per = units.length > 1 ? words(unit(units[1], PER_UNITS)) : List.of();
    if (!per.isEmpty()) {
      words.add("per");
      words.addAll(per);
    }
    return String.join("_", words);
  }

  private static List<String> words(String text) {
    return WORDS.splitToList(text);
  }

  private static boolean isOfWord(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || isDigit(c) || c == ':';
  }

  /** The words of a name, without separators. */
  static String letters(String name) {
    return String.join("", words(name));
  }

  /**
   * False only if no name of a metric begins with these {@link #letters}. A translation changes
   * separators, appends words and moves two of them, so {@code http.total.size} can become {@code
   * http_size_bytes_total}, but nothing that begins with {@code rpc}.
   *
   * @param name has the OTLP name in {@code [from, to)}
   */
  static boolean mayBeginWith(byte[] name, int from, int to, String letters) {
    int matched = 0;
    boolean startsWord = true;
    for (int at = from; at < to && matched < letters.length(); at++) {
      char letter = (char) name[at];
      if (startsWord && isMoved(name, at, to)) {
        return true;
      }
      startsWord = !isOfWord(letter);
      if (!startsWord && letter != letters.charAt(matched++)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isMoved(byte[] name, int at, int to) {
    for (byte[] word : MOVED) {
      if (name[at] == word[0]
          && Arrays.equals(name, at, Math.min(to, at + word.length), word, 0, word.length)) {
        return true;
      }
    }
    return false;
  }

  /** A unit in words; text in braces is only an annotation. */
  private static String unit(String code, Map<String, String> known) {
    String trimmed = code.strip();
    return trimmed.contains("{") ? "" : known.getOrDefault(trimmed, trimmed);
  }

  private static void add(List<String> words, List<String> unit) {
    if (!words.containsAll(unit)) {
      words.addAll(unit);
    }
  }

  private static void moveToEnd(List<String> words, String word) {
    words.removeIf(word::equals);
    words.add(word);
  }

  static boolean isDigit(char letter) {
    return letter >= '0' && letter <= '9';
  }
}
