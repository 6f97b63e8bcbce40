package io.heliograph.templates;

import static java.util.Map.entry;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DecimalStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Go time layout, which describes a format by showing the reference time: 3:04:05 PM on Monday, 2
 * January 2006, at UTC-7. Immutable.
 */
public final class TimeLayout {

  private static final Pattern PART =
      Pattern.compile(
          "January|Jan(?![a-z])|Monday|Mon(?![a-z])|MST|2006|__2|_2(?!006)|002|0[1-6]|15|PM|pm"
              + "|Z07:00|Z0700|Z07|-07:00|-0700|-07|[.,](?:0+|9+)(?![0-9])|[1-5]");

  /** Maps layout elements to the equivalent Java patterns, where one exists. */
  private static final Map<String, String> PATTERNS =
      Map.ofEntries(
          entry("2006", "uuuu"),
          entry("January", "MMMM"),
          entry("Jan", "MMM"),
          entry("01", "MM"),
          entry("1", "M"),
          entry("Monday", "EEEE"),
          entry("Mon", "EEE"),
          entry("002", "DDD"),
          entry("__2", "pppD"),
          entry("02", "dd"),
          entry("_2", "ppd"),
          entry("2", "d"),
          entry("15", "HH"),
          entry("03", "hh"),
          entry("3", "h"),
          entry("04", "mm"),
          entry("4", "m"),
          entry("05", "ss"),
          entry("5", "s"),
          entry("PM", "a"),
          entry("MST", "zzz"),
          entry("Z07:00", "XXX"),
          entry("Z0700", "XX"),
          entry("Z07", "X"),
          entry("-07:00", "xxx"),
          entry("-0700", "xx"),
          entry("-07", "x"));

  private static final int FRACTION_DIGITS_MAX = 9;

  /** Go's default time format. */
  public static final TimeLayout PRINTED = of("2006-01-02 15:04:05.999999999 -0700 MST");

  private final DateTimeFormatter formatter;
  private final DateTimeFormatter parser;

  private TimeLayout(DateTimeFormatter formatter, DateTimeFormatter parser) {
    this.formatter = formatter;
    this.parser = parser;
  }

  public static TimeLayout of(String layout) {
    return new TimeLayout(formatter(layout, false), formatter(layout, true));
  }

  private static DateTimeFormatter formatter(String layout, boolean isForParsing) {
    DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder();
    Set<String> parts = new HashSet<>();
    Matcher matcher = PART.matcher(layout);
    int end = 0;
    while (matcher.find()) {
      builder.appendLiteral(layout.substring(end, matcher.start()));
      end = matcher.end();
      parts.add(matcher.group());
      part(matcher.group(), isForParsing, builder);
    }
    builder.appendLiteral(layout.substring(end));
    if (isForParsing) {
      addMissing(parts, builder);
    }
    boolean hasComma = layout.contains(",0") || layout.contains(",9");
    return builder
        .toFormatter(Locale.ENGLISH)
        .withDecimalStyle(DecimalStyle.STANDARD.withDecimalSeparator(hasComma ? ',' : '.'));
  }

  private static void part(String part, boolean isForParsing, DateTimeFormatterBuilder builder) {
    String pattern = PATTERNS.get(part);
    if (pattern != null) {
      builder.appendPattern(pattern);
    } else if (part.equals("06")) {
      builder.appendValueReduced(ChronoField.YEAR, 2, 2, 1969);
    } else if (part.equals("pm")) {
      builder.appendText(ChronoField.AMPM_OF_DAY, Map.of(0L, "am", 1L, "pm"));
    } else if (!isForParsing) {
      // Zeros mean a fixed number of digits. Nines mean that trailing zeros are dropped.
      int digits = Math.min(FRACTION_DIGITS_MAX, part.length() - 1);
      int minDigits = part.charAt(1) == '0' ? digits : 0;
      builder.appendFraction(ChronoField.NANO_OF_SECOND, minDigits, digits, true);
    }
    if (isForParsing && part.endsWith("5") && !part.equals("15")) {
      // Seconds may have a fraction even if the layout has none. The fraction is consumed here, so
      // the layout's own fraction element is ignored when parsing.
      builder.appendFraction(ChronoField.NANO_OF_SECOND, 0, FRACTION_DIGITS_MAX, true);
    }
  }

  /** Defaults the fields that the input lacks to their lowest values. */
  private static void addMissing(Set<String> parts, DateTimeFormatterBuilder builder) {
    builder.parseDefaulting(ChronoField.YEAR, 0);
    if (!parts.contains("002") && !parts.contains("__2")) {
      builder.parseDefaulting(ChronoField.MONTH_OF_YEAR, 1);
      builder.parseDefaulting(ChronoField.DAY_OF_MONTH, 1);
    }
    boolean hasHalfDays = parts.contains("3") || parts.contains("03");
    builder.parseDefaulting(hasHalfDays ? ChronoField.AMPM_OF_DAY : ChronoField.HOUR_OF_DAY, 0);
  }

  public String format(ZonedDateTime time) {
    return formatter.format(time);
  }

  /**
   * Parses a time.
   *
   * @param zone the time zone to use if the string has none
   * @throws TemplateException if the string does not match the layout
   */
  public ZonedDateTime parse(String text, ZoneId zone) {
    try {
      TemporalAccessor time = parser.parse(text);
      ZoneId written = time.query(TemporalQueries.zone());
      return LocalDateTime.from(time).atZone(written == null ? zone : written);
    } catch (DateTimeException e) {
      throw new TemplateException("time: does not match the layout");
    }
  }
}
