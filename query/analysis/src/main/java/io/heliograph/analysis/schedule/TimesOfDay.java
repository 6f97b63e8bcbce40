package io.heliograph.analysis.schedule;

import static io.heliograph.analysis.schedule.Activity.DAY;
import static io.heliograph.analysis.schedule.Activity.HOUR;

import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Expects runs at the times of day at which they have recurred, on the days of the weekly pattern.
 *
 * <p>Example: a job ran at 09:00 and 17:00 on weekdays, and once by hand at 13:00 on Thursday.
 * After Friday's last run, the candidates are these three times on each later day. Saturday and
 * Sunday had no runs in earlier weeks, and 13:00 occurred only once. The next run is on Monday at
 * 09:00.
 *
 * @param times one recent run for each recurring time of day, in the order of the clock
 */
record TimesOfDay(WeeklyPattern pattern, List<Period> times, long interval, long duration)
    implements Timetable {

  /** Three daily runs suffice if the spans are known to be a job's; see {@link RoundIntervals}. */
  static final double EVIDENCE_OF_JOB = 4;

  private static final int RUNS_MAX = 30;
  private static final double RECURRING_MIN = 0.7;
  private static final int SHOWN_MAX = 4;

  static Optional<Timetable> find(WeeklyPattern pattern, long duration, double evidenceMin) {
    Activity all = pattern.activity();
    List<Period> runs = all.latest(RUNS_MAX).periods();
    if (runs.size() < 3 || all.last().end() - all.start() < 2 * DAY - HOUR) {
      return Optional.empty();
    }
    long interval =
        median(
            IntStream.range(1, runs.size())
                .mapToLong(i -> runs.get(i).start() - runs.get(i - 1).start()));
    long width = median(runs.stream().mapToLong(Period::nanos));
    long tolerance = Timetable.grace(interval) / 2;
    List<Period> tested =
        runs.stream().filter(one -> one.end() + tolerance > all.start() + DAY).toList();
    double share =
        (double) tested.stream().filter(one -> recurs(pattern, one, tolerance)).count()
            / tested.size();
    long days =
        runs.stream().map(one -> pattern.local(one.start()).toLocalDate()).distinct().count();
    double chance = 2.0 * (width + tolerance) / Math.min(days * DAY / runs.size(), interval);
    if (width > HOUR
        || share < Math.max(chance, RECURRING_MIN)
        || tested.size() * divergence(share, chance) < evidenceMin) {
      return Optional.empty();
    }
    return Optional.of(new TimesOfDay(pattern, times(pattern, interval), interval, duration));
  }

  private static long median(LongStream values) {
    long[] sorted = values.sorted().toArray();
    return sorted[sorted.length / 2];
  }

  /** The evidence per run: the Kullback-Leibler divergence of two shares. */
  private static double divergence(double share, double chance) {
    return share * Math.log(share / chance)
        + (share == 1 ? 0 : (1 - share) * Math.log((1 - share) / (1 - chance)));
  }

  /** Whether the previous day with runs had one at the same time. */
  private static boolean recurs(WeeklyPattern pattern, Period run, long tolerance) {
    return IntStream.rangeClosed(1, 7)
        .mapToObj(pattern.local(run.start())::minusDays)
        .filter(pattern::worksOn)
        .limit(1)
        .map(WeeklyPattern::nanos)
        .anyMatch(
            then -> pattern.activity().overlaps(then - tolerance, then + run.nanos() + tolerance));
  }

  /** Only the last three days with runs count, so that a changed schedule is soon followed. */
  private static List<Period> times(WeeklyPattern pattern, long interval) {
    long tolerance = Timetable.grace(interval) / 2;
    NavigableMap<Long, Period> byTime = new TreeMap<>();
    Set<LocalDate> days = new HashSet<>();
    for (Period run : pattern.activity().periods().reversed()) {
      ZonedDateTime start = pattern.local(run.start());
      if (days.add(start.toLocalDate()) && days.size() > 3) {
        break;
      }
      long time = start.toLocalTime().toNanoOfDay();
      if (byTime.subMap(time - tolerance, time + run.nanos() + tolerance).isEmpty()
          && recurs(pattern, run, tolerance)) {
        byTime.put(time, run);
      }
    }
    return List.copyOf(byTime.values());
  }

  @Override
  public Optional<Due> next(long now) {
    Period last = pattern.activity().last();
    return pattern
        .local(last.start())
        .toLocalDate()
        .datesUntil(pattern.local(last.end() + 16 * DAY).toLocalDate())
        .flatMap(day -> times.stream().flatMap(run -> on(day, run, last.end()).stream()))
        .findFirst();
  }

  /** The run of a day, unless the one that ended at {@code last} has come early in its place. */
  private Optional<Due> on(LocalDate day, Period run, long last) {
    long start = WeeklyPattern.nanos(pattern.local(run.start()).with(day));
    long end = start + run.nanos();
    long grace = Timetable.grace(interval) + pattern.clockChange(start);
    return start <= last + grace || pattern.isClosed().test(start)
        ? Optional.empty()
        : pattern
            .near(start + run.nanos() / 2, grace + run.nanos() / 2)
            .map(expectation -> new Due(end, end + grace + duration, expectation));
  }

  @Override
  public String describe() {
    String clock =
        times.size() > SHOWN_MAX
            ? times.size() + " times of day"
            : times.stream()
                .map(run ->
                    pattern
                        .local(run.start())
                        .toLocalTime()
                        .truncatedTo(ChronoUnit.MINUTES)
                        .toString())
                .collect(Collectors.joining(" and ", "about ", " " + pattern.zone()));
    ZonedDateTime last = pattern.local(pattern.activity().last().start());
    List<String> days =
        IntStream.range(0, 14)
            .mapToObj(last::minusDays)
            .filter(pattern::worksOn)
            .map(ZonedDateTime::getDayOfWeek)
            .distinct()
            .sorted()
            .map(day -> day.getDisplayName(TextStyle.SHORT, Locale.ENGLISH))
            .toList();
    return "at "
        + clock
        + (days.size() == 7
            ? ""
            : " on " + String.join(", ", days).replace("Mon, Tue, Wed, Thu, Fri", "weekdays"));
  }
}
