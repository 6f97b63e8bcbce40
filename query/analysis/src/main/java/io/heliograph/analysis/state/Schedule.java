package io.heliograph.analysis.state;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Recognizes work that recurs at a fixed interval. Steps give only counts, so it compares
 * neighbours. With an interval of 2 min, steps of 5 min have two or three runs, and never one or
 * five. With an hour, they have one, and are 55 to 65 min apart. Random arrivals fit neither.
 */
final class Schedule {

  private static final int STEPS_MAX = 50;

  /** A few runs within less time can be the instances of a rolling deploy, starting in turn. */
  private static final long PERIOD_MIN = 30 * WorkSteps.MINUTE;

  /** Two consecutive steps that have work. Times are nanoseconds. */
  private record Pair(Requests first, Requests second) {

    double width() {
      return (double) (first.nanos() + second.nanos()) / 2;
    }

    double gap() {
      return (double) (second.start() - first.end());
    }

    double distance() {
      return gap() + width();
    }

    double runs() {
      return (first.count() + second.count()) / 2;
    }

    boolean fits(double interval, double slack) {
      return Math.abs(distance() - interval * runs())
              <= Math.min(interval, width()) + 0.1 * distance() + slack
          && (second.count() - 1) * interval <= 1.1 * (double) second.nanos() + slack
          && (second.count() + 1) * interval >= 0.95 * (double) second.nanos() - slack;
    }
  }

  private Schedule() {}

  /** The interval of the latest steps in nanoseconds; 0 if they have none. */
  static long interval(List<Requests> all) {
    List<Requests> steps = all.subList(Math.max(0, all.size() - STEPS_MAX), all.size());
    List<Pair> pairs =
        IntStream.range(1, steps.size())
            .mapToObj(i -> new Pair(steps.get(i - 1), steps.get(i)))
            .toList();
    if (pairs.size() < 2) {
      return 0;
    }
    double median =
        pairs.stream()
            .mapToDouble(one -> one.distance() / one.runs())
            .sorted()
            .toArray()[(pairs.size() - 1) / 2];
    // The work may have begun or ended in the middle of a step.
    int first = steps.getFirst().nanos() > median ? 1 : 0;
    int end = pairs.size() - (steps.getLast().nanos() > median ? 1 : 0);
    // A longer gap is a missed run, a night or a weekend.
    List<Pair> usual =
        pairs.subList(first, end).stream().filter(one -> one.gap() <= 1.5 * median).toList();
    int longer = end - first - usual.size();
    if (usual.size() < 2 || 2 * longer >= usual.size() || longer > Math.max(2, (end - first) / 7)) {
      return 0;
    }
    double period = usual.stream().mapToDouble(Pair::distance).sum();
    double intervals = usual.stream().mapToDouble(Pair::runs).sum();
    if (period < PERIOD_MIN && intervals + 1 < Requests.FEW) {
      return 0;
    }
    double interval = period / intervals;
    // Runs count at their end, so their durations shift them.
    Durations durations = Requests.sum(0, 0, steps).durations();
    double slack = (double) (durations.quantile(0.9) - durations.quantile(0.1));
    long misfits = usual.stream().filter(one -> !one.fits(interval, slack)).count();
    return misfits <= usual.size() / 20 ? Math.round(interval) : 0;
  }
}
