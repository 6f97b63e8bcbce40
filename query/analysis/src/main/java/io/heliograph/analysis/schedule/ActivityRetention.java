package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.DAY;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Decides which periods a document keeps. Times are Unix nanoseconds. */
final class ActivityRetention {

  private static final long PATTERN_AGE_MAX = (WeeklyPattern.DAYS + 2) * DAY;
  private static final long RUN_AGE_MAX = 400 * DAY;

  /** A monthly job has run again by then, so a name that has not was probably generated. */
  private static final long SINGLE_RUN_AGE_MAX = 35 * DAY;

  private static final int RUNS_MIN = 20;

  /** Over a week of a job that runs every ten minutes. */
  private static final int PERIODS_MAX = 1_200;

  private static final int TRAFFIC_PERIODS_MAX = 200;

  /** Per document. A service with 1,000 jobs has about 31 in each. */
  private static final int NAMES_MAX = 64;

  private ActivityRetention() {}

  /** Adds new activity to a document, and drops what has expired. */
  static ActivityDocument update(
      ActivityDocument old, Map<ActivityKey, Activity> added, long until) {
    Map<ActivityKey, Activity> all = new LinkedHashMap<>(old.activities());
    added.forEach((key, activity) -> all.merge(key, activity, Activity::with));
    // Generated names occur once, so they are dropped before the jobs of their service.
    Multiset<List<Object>> names = HashMultiset.create();
    all.entrySet().stream()
        .filter(one -> !one.getKey().isTraffic())
        .sorted(
            Comparator.comparing(
                    (Map.Entry<ActivityKey, Activity> one) -> one.getValue().count() == 1)
                .thenComparingLong(one -> -one.getValue().last().end()))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(key -> {
          if (names.add(List.of(key.service(), key.environment()), 1) >= NAMES_MAX) {
            all.remove(key);
          }
        });
    return new ActivityDocument(until, all).map((key, activity) -> kept(key, activity, until));
  }

  private static Activity kept(ActivityKey key, Activity all, long now) {
    Predicate<Period> isRecent = one -> one.end() > now - PATTERN_AGE_MAX;
    if (key.isTraffic()) {
      return all.asTraffic().filter(isRecent).latest(TRAFFIC_PERIODS_MAX);
    }
    // Joined periods would no longer show that requests are regular.
    Activity runs = key.isOfRuns() ? all.asRuns() : all;
    boolean isJob = key.isOfRuns() || Timetable.isScheduled(runs);
    long ageMax = isJob && runs.count() > 1 ? RUN_AGE_MAX : SINGLE_RUN_AGE_MAX;
    int count = isJob ? runs.filter(isRecent).periods().size() : 0;
    return runs.latest(Math.clamp(count, RUNS_MIN, PERIODS_MAX))
        .filter(one -> one.end() > now - ageMax);
  }
}
