package io.heliograph.templates;

import io.heliograph.syntax.GoDuration;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Resolves struct fields and Go's methods on times and durations. */
final class Members {

  private static final long SECOND = 1_000_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;

  private Members() {}

  /** Returns a member as a function of its receiver and, for a method, its arguments. */
  static TemplateFunction function(String name) {
    return TemplateFunction.from(
        name,
        1,
        arguments -> {
          Object owner = arguments.value(0);
          Object member =
              arguments.count() == 1
                  ? getMember(owner, name)
                  : arguments.count() == 2 ? callMethod(owner, name, arguments.value(1)) : null;
          if (member == null) {
            String type = TemplateValues.type(owner);
            throw new TemplateException("no field or method " + name + " in type " + type);
          }
          return member;
        });
  }

  private static @Nullable Object getMember(Object owner, String name) {
    return switch (owner) {
      case Struct struct -> struct.fields().get(name);
      case ZonedDateTime time -> getMember(time, name);
      case Duration duration -> getMember(duration, name);
      default -> null;
    };
  }

  private static @Nullable Object getMember(ZonedDateTime time, String name) {
    return switch (name) {
      case "String" -> TimeLayout.PRINTED.format(time);
      case "UTC", "Local" -> time.withZoneSameInstant(ZoneId.of("UTC"));
      case "Unix" -> time.toEpochSecond();
      case "UnixMilli" -> time.toInstant().toEpochMilli();
      case "UnixNano" -> time.toEpochSecond() * SECOND + time.getNano();
      case "Year" -> (long) time.getYear();
      case "Month" -> time.getMonth().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
      case "Day" -> (long) time.getDayOfMonth();
      case "YearDay" -> (long) time.getDayOfYear();
      case "Weekday" -> time.getDayOfWeek().getDisplayName(TextStyle.FULL, Locale.ENGLISH);
      case "Hour" -> (long) time.getHour();
      case "Minute" -> (long) time.getMinute();
      case "Second" -> (long) time.getSecond();
      default -> null;
    };
  }

  private static @Nullable Object getMember(Duration duration, String name) {
    long nanos = duration.toNanos();
    return switch (name) {
      case "String" -> GoDuration.printed(nanos);
      case "Hours" -> (double) nanos / HOUR;
      case "Minutes" -> (double) nanos / MINUTE;
      case "Seconds" -> (double) nanos / SECOND;
      case "Milliseconds" -> duration.toMillis();
      case "Microseconds" -> nanos / 1_000;
      case "Nanoseconds" -> nanos;
      default -> null;
    };
  }

  private static @Nullable Object callMethod(Object owner, String name, Object argument) {
    if (!(owner instanceof ZonedDateTime time)) {
      return null;
    }
    return switch (argument) {
      case String layout when name.equals("Format") -> TimeLayout.of(layout).format(time);
      case Duration duration when name.equals("Add") -> time.plus(duration);
      case ZonedDateTime other ->
          switch (name) {
            case "Sub" -> Duration.between(other, time);
            case "Before" -> time.isBefore(other);
            case "After" -> time.isAfter(other);
            case "Equal" -> time.isEqual(other);
            default -> null;
          };
      default -> null;
    };
  }
}
