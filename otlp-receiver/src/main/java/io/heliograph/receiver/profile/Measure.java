package io.heliograph.receiver.profile;

import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.wire.ProfileException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A producer's sample type in our terms. For example, three producers state 10 ms of CPU time as
 * 10,000,000 {@code cpu/nanoseconds}, as 10,000,000 {@code perf_events/ns}, and as 1 {@code
 * cpu/count} with a period of 10 ms. All become the first.
 *
 * @param factor converts the producer's values
 * @param period see {@link Profile#period}
 */
record Measure(ProfileType type, long factor, long period) {
  static final ProfileType CPU = ProfileType.sum("cpu", ProfileType.NANOSECONDS);
  static final ProfileType WALL = ProfileType.sum("wall", ProfileType.NANOSECONDS);
  static final ProfileType ALLOCATED = ProfileType.sum("alloc_space", ProfileType.BYTES);

  /** Observations whose period is unknown. */
  static final ProfileType SAMPLES = ProfileType.sum("samples", ProfileType.COUNT);

  private static final Set<String> SNAPSHOTS =
      Set.of("inuse_space", "inuse_objects", "goroutines", "threadcreate");

  /** Go's runtime counts these from the start of the process. */
  private static final Pattern COUNTERS =
      Pattern.compile("alloc_(space|objects)|(lock|mutex|block)_(count|duration)");

  /** A type and unit as the producer has named them. */
  record Stated(String name, String unit) {
    /** 0 unless the unit is a time. */
    long nanosPerUnit() {
      return switch (unit) {
        case "nanoseconds", "ns" -> 1;
        case "microseconds", "us" -> 1_000;
        case "milliseconds", "ms" -> 1_000_000;
        case "seconds", "s" -> 1_000_000_000;
        default -> 0;
      };
    }

    /** Whether the values are numbers of observations. */
    boolean countsSamples() {
      return unit.equals(ProfileType.COUNT)
          && Set.of("samples", "sample", "cpu", "wall").contains(name);
    }
  }

  static Measure of(ProfileType type, long period) {
    return new Measure(type, 1, period);
  }

  static Measure of(Stated sample, Stated periodType, long period) {
    if (sample.name.isEmpty()) {
      throw new ProfileException("a profile has no sample type");
    }
    long periodNanos = times(Math.max(period, 0), periodType.nanosPerUnit());
    if (sample.countsSamples()) {
      return periodNanos > 0 && !periodType.name.isEmpty()
          ? new Measure(type(periodType), periodNanos, periodNanos)
          : of(SAMPLES, 1);
    }
    ProfileType type = type(sample);
    boolean isPeriodic = sample.nanosPerUnit() > 0 && type.equals(type(periodType));
    return new Measure(type, Math.max(sample.nanosPerUnit(), 1), isPeriodic ? periodNanos : 0);
  }

  private static ProfileType type(Stated stated) {
    boolean isTime = stated.nanosPerUnit() > 0;
    String unit =
        isTime
            ? ProfileType.NANOSECONDS
            : stated.unit.equals("By") ? ProfileType.BYTES : stated.unit;
    String name =
        switch (stated.name) {
          case "perf_events", "itimer", "ctimer", "cpu-clock", "cpu-time" ->
              isTime ? CPU.name() : stated.name;
          case "alloc", "allocated_space" ->
              unit.equals(ProfileType.BYTES) ? ALLOCATED.name() : "alloc_objects";
          case "allocated_objects" -> "alloc_objects";
          case "lock", "delay", "contentions" -> isTime ? "lock_duration" : "lock_count";
          case "goroutine" -> "goroutines";
          default -> stated.name;
        };
    return new ProfileType(
        name,
        unit,
        SNAPSHOTS.contains(name) ? ProfileType.Aggregation.AVERAGE : ProfileType.Aggregation.SUM);
  }

  /**
   * The same, for a profile that covers no known interval: a counter then has its total since the
   * start.
   */
  Measure withoutInterval() {
    return COUNTERS.matcher(type.name()).matches()
        ? with(type.with(ProfileType.Aggregation.CUMULATIVE))
        : this;
  }

  Measure with(ProfileType other) {
    return new Measure(other, factor, period);
  }

  static long times(long value, long factor) {
    if (factor != 0 && value > Long.MAX_VALUE / factor) {
      throw new ProfileException("the value " + value + " is too large for its unit");
    }
    return value * factor;
  }
}
