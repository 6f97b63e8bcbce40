package io.heliograph.analysis.slo.openslo;

import io.heliograph.api.v1.SloWindow;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts OpenSLO's time windows and durations. */
final class SpecWindows {

  private static final Pattern SHORTHAND = Pattern.compile("(\\d{1,9})([a-zA-Z])");

  /** The units of v1alpha. */
  private static final Map<String, String> UNITS =
      Map.of(
          "second", "s", "minute", "m", "hour", "h", "day", "d", "week", "w", "month", "M",
          "quarter", "Q", "year", "Y");

  /** The length of calendar units in a rolling window. */
  private static final Map<String, Integer> DAYS = Map.of("M", 30, "Q", 90, "Y", 365);

  private SpecWindows() {}

  static SloWindow of(SpecObjects objects, SpecValue spec) {
    List<SpecValue> windows = spec.list("timeWindow", "timeWindows");
    if (windows.isEmpty()) {
      objects.notice(spec, "no timeWindow; using the last 30 days");
      return SloWindow.newBuilder().setDuration("30d").build();
    }
    if (windows.size() > 1) {
      throw windows.get(1).error("more than one time window (expected: one)");
    }
    SpecValue window = windows.getFirst();
    objects.noticeOthers(window, List.of("duration", "unit", "count", "isRolling", "calendar"));
    Optional<SpecValue> calendar = window.find("calendar");
    boolean isRolling = window.find("isRolling").map(SpecValue::flag).orElse(calendar.isEmpty());
    if (isRolling && calendar.isPresent()) {
      throw window.error("a rolling window with a calendar (expected: one of them)");
    }
    SloWindow.Builder converted =
        SloWindow.newBuilder()
            .setCalendar(!isRolling)
            .setDuration(duration(objects, window, isRolling));
    calendar.ifPresent(alignment -> {
      objects.noticeOthers(alignment, List.of("startTime", "timeZone"));
      alignment.find("timeZone").map(SpecValue::literal).ifPresent(converted::setTimeZone);
      alignment.find("startTime").map(SpecWindows::localTime).ifPresent(converted::setStart);
    });
    return converted.build();
  }

  private static String duration(SpecObjects objects, SpecValue window, boolean isRolling) {
    String written = window.find("duration").map(SpecValue::literal).orElseGet(() -> units(window));
    Matcher shorthand = SHORTHAND.matcher(written);
    if (!shorthand.matches()) {
      return written;
    }
    long count = Long.parseLong(shorthand.group(1));
    String unit = shorthand.group(2);
    String duration = written;
    if (isRolling && DAYS.containsKey(unit)) {
      duration = count * DAYS.get(unit) + "d";
    } else if (!isRolling && unit.equals("m")) {
      // Calendar windows cannot be minutes, and OpenSLO's own example writes a month this way.
      duration = count + "M";
    }
    if (!duration.equals(written)) {
      objects.notice(window, "read the window " + written + " as " + duration);
    }
    return duration;
  }

  private static String units(SpecValue window) {
    SpecValue unit = window.require("duration", "unit");
    String letter = UNITS.get(unit.keyword().replaceFirst("s$", ""));
    if (letter == null) {
      throw unit.invalid("Minute, Hour, Day, Week, Month, Quarter or Year");
    }
    return window.require("count").number().stripTrailingZeros().toPlainString() + letter;
  }

  private static String localTime(SpecValue value) {
    String text = value.literal().replaceFirst("\\h+", "T");
    return text.contains("T") ? text : text + "T00:00";
  }

  /** A duration in which a plain number means minutes. */
  static String minutes(SpecValue value) {
    String text = value.literal();
    return text.matches("\\d+") ? text + "m" : text;
  }
}
