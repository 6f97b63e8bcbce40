package io.heliograph.analysis.kubernetes;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The values of one status field over time. Immutable.
 *
 * <p>One field can have many series: each restart changes the ID in a container's resource, and a
 * new leader among the Collectors changes that of all objects. Their values must not be added, so
 * the newest sample of any series counts, and of simultaneous samples the highest.
 */
final class History {
  static final History NONE = new History(List.of());

  /**
   * Consecutive samples of one series that are equal.
   *
   * @param text empty unless the field is a string
   */
  record Run(long first, long last, double value, String text) {
    Run with(String other) {
      return new Run(first, last, value, other);
    }
  }

  private final List<Run> runs;

  History(List<Run> runs) {
    this.runs =
        runs.stream()
            .sorted(
                Comparator.comparingLong(Run::first)
                    .thenComparingDouble(Run::value)
                    .thenComparing(Run::text))
            .toList();
  }

  History plus(History other) {
    return new History(Stream.concat(runs.stream(), other.runs.stream()).toList());
  }

  boolean isEmpty() {
    return runs.isEmpty();
  }

  /** The runs that have begun at a time, oldest first. */
  Stream<Run> until(long time) {
    return runs.stream().takeWhile(run -> run.first <= time);
  }

  private Optional<Run> at(long time) {
    return until(time)
        .max(
            Comparator.comparingLong((Run run) -> Math.min(run.last, time))
                .thenComparingDouble(Run::value));
  }

  /** The latest value; NaN if there is none. */
  double value(long time) {
    return at(time).map(Run::value).orElse(Double.NaN);
  }

  /** The latest string; empty if there is none. */
  String text(long time) {
    return at(time).map(Run::text).orElse("");
  }

  /** The time of the latest sample that meets a condition; 0 if none does. */
  long lastTime(long time, Predicate<Run> condition) {
    return until(time).filter(condition).mapToLong(run -> Math.min(run.last, time)).max().orElse(0);
  }

  /** The time from which all samples meet a condition; {@code time} if the latest does not. */
  long since(long time, Predicate<Run> condition) {
    long other = lastTime(time, condition.negate());
    return until(time)
        .filter(run -> run.last > other)
        .mapToLong(run -> Math.max(run.first, other))
        .min()
        .orElse(time);
  }

  /** The times at which the value increased, oldest first. */
  List<Long> increases(long time) {
    return until(time)
        .filter(run -> run.value > value(run.first - 1))
        .map(Run::first)
        .distinct()
        .toList();
  }

  /** The sum of value times nanoseconds over a range. */
  double integral(long start, long end) {
    return until(end)
        .mapToDouble(
            run -> run.value * Math.max(0, Math.min(run.last, end) - Math.max(run.first, start)))
        .sum();
  }
}
