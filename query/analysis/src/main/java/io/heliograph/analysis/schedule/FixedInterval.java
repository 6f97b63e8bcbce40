package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.DAY;
import static io.heliograph.analysis.schedule.Activity.HOUR;
import static io.heliograph.analysis.schedule.Activity.MINUTE;

import io.heliograph.api.v1.SubjectState.Expectation;
import io.heliograph.base.file.HumanUnits;
import java.util.Optional;

/** Expects a run one interval after the last, except when the weekly pattern has none. */
record FixedInterval(WeeklyPattern pattern, long interval, long duration) implements Timetable {

  /** Stored periods are too wide to show which of such runs was the last of its day. */
  private static final long FREQUENT_MAX = 20 * MINUTE;

  @Override
  public Optional<Due> next(long now) {
    long last = pattern.activity().last().end();
    long late = Timetable.grace(interval) + duration;
    boolean hasPaused = false;
    for (long time = last + interval;
        time < last + 8 * DAY;
        time += Math.max(interval, Activity.SLOT)) {
      Optional<Expectation> expected =
          interval <= FREQUENT_MAX
              ? pattern.throughout(time, interval + Activity.SLOT)
              : pattern.near(time, interval / 2);
      if (expected.isPresent()) {
        // After a night, the runs can resume at any point of the interval.
        return Optional.of(
            new Due(
                time,
                time + late + (hasPaused ? Math.min(interval, 5 * HOUR) : 0),
                expected.get()));
      }
      hasPaused |= !pattern.isClosed().test(time) || time - last > DAY / 2;
    }
    return Optional.empty();
  }

  @Override
  public String describe() {
    return "every " + HumanUnits.period(interval);
  }
}
