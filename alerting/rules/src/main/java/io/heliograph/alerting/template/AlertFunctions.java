package io.heliograph.alerting.template;

import io.heliograph.alerting.query.ExpressionLink;
import io.heliograph.promql.syntax.Durations;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.templates.Arguments;
import io.heliograph.templates.Escapes;
import io.heliograph.templates.Replacement;
import io.heliograph.templates.TemplateException;
import io.heliograph.templates.TemplateFunction;
import io.heliograph.templates.TimeLayout;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.UnaryOperator;

/** The functions that Prometheus adds to Go's. */
final class AlertFunctions {

  /** The step cost of a query. It limits a template to 1,000 queries, to protect the server. */
  private static final int STEPS_PER_QUERY = 1_000;

  static final List<TemplateFunction> ALL =
      List.of(
          TemplateFunction.of("query", 1, AlertFunctions::query),
          TemplateFunction.of("first", 1, a -> TemplateSeries.first(a.value(0))),
          TemplateFunction.of("label", 2, a -> TemplateSeries.label(a.value(1), a.string(0))),
          TemplateFunction.of("value", 1, a -> TemplateSeries.value(a.value(0))),
          TemplateFunction.of("strvalue", 1, a -> TemplateSeries.label(a.value(0), "__value__")),
          TemplateFunction.of("sortByLabel", 2, AlertFunctions::sorted),
          TemplateFunction.from("args", 0, AlertFunctions::named),
          TemplateFunction.of("match", 2, a -> a.regex(0, a.string(1)).matcher(a.string(1)).find()),
          TemplateFunction.of("reReplaceAll", 3, AlertFunctions::replaced),
          text("urlQueryEscape", Escapes::url),
          text("safeHtml", text -> text),
          text("title", StringFunctions::title),
          text("toUpper", text -> text.toUpperCase(Locale.ROOT)),
          text("toLower", text -> text.toLowerCase(Locale.ROOT)),
          text("stripPort", StringFunctions::withoutPort),
          text("stripDomain", StringFunctions::withoutDomain),
          text("graphLink", ExpressionLink::graph),
          text("tableLink", ExpressionLink::table),
          TemplateFunction.of("externalURL", 0, a -> context(a).externalUrl().toString()),
          TemplateFunction.of("pathPrefix", 0, a -> context(a).externalUrl().getPath()),
          number("humanize", Humanized::metric),
          number("humanize1024", Humanized::binary),
          number("humanizeDuration", Humanized::duration),
          number("humanizePercentage", number -> GoNumbers.shortest(number * 100, 4) + "%"),
          number("humanizeTimestamp", AlertFunctions::timestamp),
          TemplateFunction.of("now", 0, a -> context(a).unixMillis() / 1e3),
          number("toTime", AlertFunctions::time),
          number("toDuration", seconds -> Duration.ofNanos((long) (seconds * 1e9))),
          TemplateFunction.of("parseDuration", 1, a -> seconds(a.string(0))));

  private AlertFunctions() {}

  private static TemplateContext context(Arguments arguments) {
    return (TemplateContext) arguments.context();
  }

  /** A function of one string. */
  private static TemplateFunction text(String name, UnaryOperator<String> function) {
    return TemplateFunction.of(name, 1, a -> function.apply(a.string(0)));
  }

  /** A function of one number or numeric string. */
  private static TemplateFunction number(String name, DoubleFunction<Object> function) {
    return TemplateFunction.of(name, 1, a -> function.apply(Humanized.number(a.value(0))));
  }

  private static Object query(Arguments arguments) {
    arguments.spend(STEPS_PER_QUERY);
    return context(arguments).queries().evaluate(arguments.string(0)).stream()
        .map(TemplateSeries::of)
        .toList();
  }

  private static Object sorted(Arguments arguments) {
    List<?> sorted = TemplateSeries.sorted(arguments.value(1), arguments.string(0));
    arguments.spend(sorted.size());
    return sorted;
  }

  /** The arguments as {@code arg0}, {@code arg1} and so on. */
  private static Object named(Arguments arguments) {
    Map<String, Object> named = new TreeMap<>();
    for (int position = 0; position < arguments.count(); position++) {
      named.put("arg" + position, arguments.value(position));
    }
    return named;
  }

  private static Object replaced(Arguments a) {
    String text = a.string(2);
    return Replacement.replaceAll(a.regex(0, text), text, a.string(1), true);
  }

  private static ZonedDateTime time(double seconds) {
    double nanos = seconds * 1e9;
    if (!(Math.abs(nanos) < Long.MAX_VALUE)) {
      throw new TemplateException(
          GoNumbers.shortest(seconds, 17)
              + " (expected: seconds within the range of a 64-bit nanosecond timestamp)");
    }
    return Instant.ofEpochMilli((long) nanos / 1_000_000).atZone(ZoneId.of("UTC"));
  }

  private static String timestamp(double seconds) {
    return Double.isFinite(seconds)
        ? TimeLayout.PRINTED.format(time(seconds))
        : GoNumbers.shortest(seconds, 4);
  }

  private static double seconds(String duration) {
    boolean isNegative = duration.startsWith("-");
    return Durations.millis(isNegative ? duration.substring(1) : duration)
        .map(millis -> (isNegative ? -millis : millis) / 1e3)
        .orElseThrow(
            () -> new TemplateException("'" + duration + "' (expected: a duration such as 5m)"));
  }
}
