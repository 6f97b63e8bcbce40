package io.heliograph.analysis.schedule;

import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The times at which a job or a service had work. Times are Unix nanoseconds. Immutable.
 *
 * @param periods in order, without overlaps
 */
public record Activity(List<Period> periods) {

  public static final Activity NONE = new Activity(List.of());

  static final long MINUTE = Duration.ofMinutes(1).toNanos();
  static final long HOUR = 60 * MINUTE;
  static final long DAY = 24 * HOUR;

  /** The resolution of stored periods. */
  public static final long SLOT = 5 * MINUTE;

  /** A gap in which fewer spans were expected can be chance. */
  private static final int MISSING_MIN = 20;

  private static final long CHANCE_GAP_MAX = 30 * MINUTE;

  /** Sorts periods, and adds up those that overlap. */
  public static Activity of(Stream<Period> periods) {
    return new Activity(periods.sorted(Comparator.comparingLong(Period::start)).toList())
        .merged((one, next) -> next.start() < one.end());
  }

  /** Adds the periods that overlap none of its own, so adding them twice changes nothing. */
  public Activity with(Activity other) {
    return isEmpty()
        ? other
        : of(
            Stream.concat(
                periods.stream(),
                other.periods.stream().filter(one -> !overlaps(one.start(), one.end()))));
  }

  /** Joins traffic across the gaps that chance explains: 10 min at one request per minute. */
  public Activity asTraffic() {
    return merged((one, next) -> {
      long gap = next.start() - one.end();
      return gap <= CHANCE_GAP_MAX && (double) gap / one.nanos() * one.count() < MISSING_MIN;
    });
  }

  /** Joins the adjacent runs of a frequent job, unless only one of them has failed. */
  public Activity asRuns() {
    return merged((one, next) ->
        next.start() == one.end()
            && (one.errors() == one.count()) == (next.errors() == next.count()));
  }

  private Activity merged(BiPredicate<Period, Period> areOne) {
    List<Period> all = new ArrayList<>();
    for (Period next : periods) {
      all.add(
          !all.isEmpty() && areOne.test(all.getLast(), next) ? all.removeLast().plus(next) : next);
    }
    return new Activity(List.copyOf(all));
  }

  public Activity filter(Predicate<Period> isKept) {
    return new Activity(periods.stream().filter(isKept).toList());
  }

  public Activity latest(int count) {
    return new Activity(periods.subList(Math.max(0, periods.size() - count), periods.size()));
  }

  public boolean isEmpty() {
    return periods.isEmpty();
  }

  public Period last() {
    return periods.getLast();
  }

  long start() {
    return periods.getFirst().start();
  }

  public long count() {
    return periods.stream().mapToLong(Period::count).sum();
  }

  boolean overlaps(long from, long until) {
    int index = firstAfter(from);
    return index < periods.size() && periods.get(index).start() < until;
  }

  /** Whether work began before a range and ended after it, without a gap over {@code gapMax}. */
  boolean covers(long from, long until, long gapMax) {
    int index = firstAfter(from - gapMax);
    long reached = from - gapMax;
    while (reached < until
        && index < periods.size()
        && periods.get(index).start() <= reached + gapMax) {
      reached = periods.get(index++).end();
    }
    return reached >= until;
  }

  /** Whether the period at a time has too few spans for them to be missed, as at night. */
  boolean isTrickleAt(long time) {
    Period period = periods.get(firstAfter(time));
    return period.count() < period.nanos() / (2 * HOUR / MISSING_MIN);
  }

  /** The index of the first period that ends after a time. */
  private int firstAfter(long time) {
    int found = Collections.binarySearch(Lists.transform(periods, Period::end), time);
    return found >= 0 ? found + 1 : -found - 1;
  }
}
