package io.heliograph.logql.template;

import io.heliograph.templates.Arguments;
import io.heliograph.templates.TemplateException;
import io.heliograph.templates.TemplateFunction;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;

/** Template functions for times. The local time zone is always UTC. */
final class TimeFunctions {

  private static final ZoneId UTC = ZoneId.of("UTC");
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final long SECONDS_PER_DAY = 86_400;

  static final List<TemplateFunction> ALL =
      List.of(
          TemplateFunction.of("__timestamp__", 0, a -> time(0, data(a).unixNanos())),
          TemplateFunction.of("now", 0, a -> data(a).now().atZone(UTC)),
          TemplateFunction.of("toDate", 2, a -> a.layout(0).parse(a.text(1), UTC)),
          TemplateFunction.of(
              "toDateInZone", 3, a -> a.layout(0).parse(a.text(2), zone(a.text(1)))),
          TemplateFunction.of("date", 2, a -> a.layout(0).format(timeArgument(a))),
          TemplateFunction.of("unixEpoch", 1, a -> "" + a.time(0).toEpochSecond()),
          TemplateFunction.of("unixEpochMillis", 1, a -> "" + a.time(0).toInstant().toEpochMilli()),
          TemplateFunction.of("unixEpochNanos", 1, a -> "" + nanos(a.time(0))),
          TemplateFunction.of("unixToTime", 1, a -> ofEpoch(a.text(0))));

  private TimeFunctions() {}

  private static TemplateData data(Arguments arguments) {
    return (TemplateData) arguments.context();
  }

  private static ZonedDateTime time(long seconds, long nanos) {
    return Instant.ofEpochSecond(seconds, nanos).atZone(UTC);
  }

  private static long nanos(ZonedDateTime time) {
    return time.toEpochSecond() * NANOS_PER_SECOND + time.getNano();
  }

  private static ZoneId zone(String name) {
    try {
      return name.equals("Local") || name.isEmpty() ? UTC : ZoneId.of(name);
    } catch (DateTimeException e) {
      throw new TemplateException(
          "unknown time zone: " + name + " (expected: a name such as Europe/Berlin)");
    }
  }

  /** Reads the second argument as a time or as Unix seconds. */
  private static ZonedDateTime timeArgument(Arguments arguments) {
    return arguments.value(1) instanceof Long seconds ? time(seconds, 0) : arguments.time(1);
  }

  /** Parses a Unix time. Its number of digits determines the unit, from days to nanoseconds. */
  private static ZonedDateTime ofEpoch(String epoch) {
    long count = NumberFunctions.integer(epoch);
    return switch (epoch.length()) {
      case 5 -> time(count * SECONDS_PER_DAY, 0);
      case 10 -> time(count, 0);
      case 13 -> time(0, count * 1_000_000);
      case 16 -> time(0, count * 1_000);
      case 19 -> time(0, count);
      default ->
          throw new TemplateException(
              "invalid unix time: " + epoch.length() + " digits (expected: 5, 10, 13, 16 or 19)");
    };
  }
}
