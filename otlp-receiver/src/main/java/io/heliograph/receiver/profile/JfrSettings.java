package io.heliograph.receiver.profile;

import io.heliograph.base.profile.ProfileType;
import io.heliograph.receiver.profile.jfr.JfrObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The meaning of a recording's execution samples, which have no value of their own. Its {@code
 * jdk.ActiveSetting} events state the interval. Without them the samples are only counted, because
 * a guess could be wrong by any factor. Confined to one thread.
 */
final class JfrSettings {
  static final String EVENT = "jdk.ActiveSetting";

  private static final Set<String> CPU_EVENTS = Set.of("cpu", "itimer", "ctimer", "cpu-clock");

  /** The interval that async-profiler uses for those events, and states as 0. */
  private static final long DEFAULT_CPU_NANOS = 10_000_000;

  private static final Pattern TIME = Pattern.compile("(\\d{1,12}) ?([a-z]{0,2})");

  /** The JDK's period for each type of event, by its ID. */
  private final Map<Long, Long> periodsNanos = new HashMap<>();

  // The settings of async-profiler.
  private String asyncEvent = "";
  private long intervalNanos;
  private long wallNanos;

  /** Applies a setting. It lasts for later chunks too. */
  void add(JfrObject setting) {
    String name = setting.text("name");
    switch (name) {
      case "period" -> periodsNanos.put(setting.number("id"), nanos(setting.text("value")));
      case "interval" -> intervalNanos = nanos(setting.text("value"));
      case "wall" -> wallNanos = nanos(setting.text("value"));
      case "event" -> asyncEvent = setting.text("value");
      default -> {}
    }
  }

  /**
   * @param hasCpuTime whether the recording also has the JDK's samples of CPU time, which cover the
   *     same work
   */
  Measure ofExecutionSample(JfrObject sample, boolean hasCpuTime) {
    // With both clocks, async-profiler gives a thread state only to the samples of the wall clock.
    if (asyncEvent.equals("wall")
        || (wallNanos > 0 && !sample.text("state").equals("STATE_DEFAULT"))) {
      return ofWallSample();
    }
    if (CPU_EVENTS.contains(asyncEvent)) {
      return periodic(Measure.CPU, intervalNanos > 0 ? intervalNanos : DEFAULT_CPU_NANOS);
    }
    long period = hasCpuTime ? 0 : periodsNanos.getOrDefault(sample.typeId(), 0L);
    return period > 0 ? periodic(Measure.CPU, period) : Measure.of(Measure.SAMPLES, 1);
  }

  Measure ofWallSample() {
    long period = wallNanos == 0 && asyncEvent.equals("wall") ? intervalNanos : wallNanos;
    return period > 0
        ? periodic(Measure.WALL, period)
        : Measure.of(ProfileType.sum("wall_samples", ProfileType.COUNT), 1);
  }

  private static Measure periodic(ProfileType type, long periodNanos) {
    return new Measure(type, periodNanos, periodNanos);
  }

  /** Parses {@code 20 ms}, or a number of nanoseconds; 0 for anything else. */
  private static long nanos(String text) {
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      return 0;
    }
    String unit = time.group(2).isEmpty() ? "ns" : time.group(2);
    return Measure.times(
        Long.parseLong(time.group(1)), new Measure.Stated("", unit).nanosPerUnit());
  }
}
