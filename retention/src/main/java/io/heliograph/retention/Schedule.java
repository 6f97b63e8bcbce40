package io.heliograph.retention;

import com.google.common.collect.Comparators;
import io.heliograph.metricstore.SeriesThinningStatus;
import io.heliograph.storage.SizePressure.EarlyThinning;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.ThinningStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which of a tenant's data of one signal is due for thinning.
 *
 * <p>Thinning rewrites a whole partition, or a day of metrics, so the rules allow each only two
 * rewrites. {@link Policy#ages} chooses the ages for them. Data is due when it has reached such an
 * age without a decision for it, or when the rules have changed since its decision. It is not due
 * if that would use up a rewrite that a higher age needs. A size limit can request a thinning
 * before its age. A decision may need a scan of traces, so consecutive partitions within six hours
 * share one.
 *
 * <p>Example: the retention is 7 days, and rules keep slow traces for 30 days and errors for 90.
 * The thinning ages are 7 and 30 days.
 *
 * <pre>
 * partition   age       last decision   rewrites   due for
 * A           31 d      at 7 d          1          30 d
 * B           10 d      at 7 d          1          nothing
 * C           7 d 5 h   none            0          7 d
 * D           7 d 1 h   none            0          7 d, in one decision with C
 * E           5 d       none            0          7 d if a size limit requests it
 * </pre>
 *
 * <p>If the rules change and the ages stay, B still waits, because its last rewrite is reserved for
 * 30 days. At 90 days the store drops a partition whole, without a decision. The exception is a
 * tenant that keeps single traces for longer: its partitions are then thinned to those traces, and
 * again every day.
 *
 * <p>Immutable.
 */
final class Schedule {

  /** The longest time between the last frames of the partitions of one decision. */
  private static final long RUN_NANOS = Duration.ofHours(6).toNanos();

  private static final long DAY_NANOS = Duration.ofDays(1).toNanos();

  /**
   * Sealed partitions that one decision covers.
   *
   * @param afterOffset the end of the preceding partition
   * @param events the range of their timestamps
   * @param lastFrames the range of the receive times of their last frames
   * @param decidedNanos their age at the last decision; 0 if there was none
   */
  record Run(
      long afterOffset,
      long lastOffset,
      TimeRange events,
      TimeRange lastFrames,
      long rows,
      long sizeBytes,
      int rewrites,
      long decidedNanos,
      boolean isPending) {

    private static Run of(long afterOffset, ThinningStatus.Partition partition) {
      long received = partition.lastReceivedUnixNanos();
      return new Run(
          afterOffset,
          partition.endOffset(),
          TimeRange.closed(partition.minTimeUnixNanos(), partition.maxTimeUnixNanos()),
          TimeRange.closed(received, received),
          partition.rows(),
          partition.sizeBytes(),
          partition.rewrites(),
          partition.ageNanos(),
          partition.isPending());
    }

    Run plus(Run next) {
      return new Run(
          afterOffset,
          next.lastOffset,
          events.span(next.events),
          lastFrames.span(next.lastFrames),
          rows + next.rows,
          sizeBytes + next.sizeBytes,
          Math.max(rewrites, next.rewrites),
          Math.min(decidedNanos, next.decidedNanos),
          isPending || next.isPending);
    }
  }

  final Policy policy;
  final List<Duration> ages;
  private final long nowUnixNanos;
  private final long changedUnixNanos;
  private final Duration longest;
  private final Duration shortestKept;
  private final boolean outlivesRules;

  /** The ages that size limits request, by last offset or by the start of a day. */
  private final Map<Long, Duration> earlyAges = new HashMap<>();

  Schedule(TenantRules rules, RuleSignal signal, List<EarlyThinning> requests) {
    this.policy = rules.inForce(signal);
    this.ages = policy.ages();
    this.nowUnixNanos = rules.nowUnixNanos();
    this.changedUnixNanos = rules.changedUnixNanos();
    this.longest = policy.longest();
    this.shortestKept = rules.shortestKept(signal);
    this.outlivesRules = rules.outlivesRules(signal);
    for (EarlyThinning request : requests) {
      // The store may have had other rules.
      boolean isCurrent =
          ages.contains(request.age()) || (outlivesRules && request.age().equals(longest));
      if (isCurrent && request.signal().equals(signal.text())) {
        earlyAges.put(request.position(), request.age());
      }
    }
  }

  /**
   * Returns the smallest runs that a decision can cover. A decision names partitions by their end
   * offsets, so the partitions of several lanes that end at the same offset form one unit.
   */
  static List<Run> units(ThinningStatus status) {
    List<Run> units = new ArrayList<>();
    for (ThinningStatus.Partition partition : status.partitions()) {
      if (partition.rows() > 0) {
        long previous = units.isEmpty() ? 0 : units.getLast().lastOffset;
        Run unit = Run.of(previous, partition);
        units.add(
            !units.isEmpty() && previous == unit.lastOffset ? units.removeLast().plus(unit) : unit);
      }
    }
    return units;
  }

  /** The age of the youngest item. */
  Duration age(Run run) {
    return Duration.ofNanos(nowUnixNanos - run.lastFrames.lastUnixNanos());
  }

  /** The age whose rules a due run gets. It exceeds the real age if a size limit requests that. */
  Duration decisionAge(Run run) {
    return Comparators.max(age(run), early(run).orElse(Duration.ZERO));
  }

  private Optional<Duration> early(Run run) {
    return early(run.lastOffset, run.rewrites)
        .filter(stage -> run.decidedNanos < stage.toNanos() && age(run).compareTo(stage) < 0);
  }

  /**
   * The age for which to thin a unit early; empty if no size limit requests that, or it is not
   * allowed.
   *
   * <p>A unit with only one rewrite left is thinned for the highest age, instead of the requested
   * one. That could remove items which a rule keeps. A size limit alerts before it requests such a
   * removal, but not before a harmless request. So the request is ignored if only the higher age
   * would remove kept items.
   */
  private Optional<Duration> early(long position, int rewrites) {
    Duration requested = earlyAges.get(position);
    if (requested == null) {
      return Optional.empty();
    }
    Duration age =
        ages.contains(requested) ? reached(requested, rewrites).orElse(ages.getLast()) : requested;
    boolean skipsAlert = requested.compareTo(shortestKept) < 0 && age.compareTo(shortestKept) >= 0;
    return skipsAlert ? Optional.empty() : Optional.of(age);
  }

  /** Splits the due units into lists of consecutive ones, each of which one decision can cover. */
  List<List<Run>> due(Stream<Run> units) {
    List<List<Run>> lists = new ArrayList<>();
    units
        .filter(unit -> dueAt(unit).isPresent())
        .forEach(unit -> {
          if (lists.isEmpty() || !continues(lists.getLast(), unit)) {
            lists.add(new ArrayList<>());
          }
          lists.getLast().add(unit);
        });
    return lists;
  }

  private boolean continues(List<Run> units, Run next) {
    Run run = units.stream().reduce(Run::plus).orElseThrow();
    TimeRange frames = run.lastFrames.span(next.lastFrames);
    return run.lastOffset == next.afterOffset
        && dueAt(units.getFirst()).equals(dueAt(next))
        && early(units.getFirst()).equals(early(next))
        && frames.endUnixNanos() - frames.startUnixNanos() <= RUN_NANOS;
  }

  /** The thinning age that a unit has reached, if it needs a decision. */
  Optional<Duration> dueAt(Run unit) {
    Duration age = age(unit);
    if (age.compareTo(longest) >= 0) {
      // Only kept traces remain. They expire at different times, so this is repeated daily.
      boolean isDue =
          unit.decidedNanos < longest.toNanos() || age.toNanos() - unit.decidedNanos >= DAY_NANOS;
      return outlivesRules && isDue ? Optional.of(longest) : Optional.empty();
    }
    return early(unit)
        .or(() ->
            reached(age, unit.rewrites)
                .filter(stage -> unit.decidedNanos < stage.toNanos() || isOutdated(unit)));
  }

  /**
   * Whether the rules have changed since the last decision.
   *
   * <p>The time of that decision is not stored, and is computed as the unit's last frame plus the
   * decided age. That age belongs to the youngest partition of the decision, so for the others the
   * result is up to six hours too early. A decision made right after the change would seem to
   * precede it, and be repeated. So a unit counts as outdated only from six hours after the change.
   */
  private boolean isOutdated(Run unit) {
    return unit.lastFrames.lastUnixNanos() + unit.decidedNanos < changedUnixNanos
        && nowUnixNanos - changedUnixNanos >= RUN_NANOS;
  }

  static TimeRange range(SeriesThinningStatus.Day day) {
    return new TimeRange(day.startUnixNanos(), day.startUnixNanos() + DAY_NANOS);
  }

  /** Whether a day has had the decision of the rules in force at an age. */
  boolean isDecided(SeriesThinningStatus.Day day, Duration age) {
    return day.applied().contains(policy.stage(age).ofSeries());
  }

  /** The thinning age that a day of metrics has reached, if it needs a decision. */
  Optional<Duration> dueAt(SeriesThinningStatus.Day day) {
    Duration age = Duration.ofNanos(nowUnixNanos - range(day).endUnixNanos());
    if (age.compareTo(longest) >= 0) {
      return Optional.empty();
    }
    return Stream.of(reached(age, day.rewrites()), early(day.startUnixNanos(), day.rewrites()))
        .flatMap(Optional::stream)
        .max(Comparator.naturalOrder())
        .filter(stage ->
            ages.stream().noneMatch(later -> later.compareTo(stage) >= 0 && isDecided(day, later)));
  }

  /** The highest thinning age reached, unless the remaining rewrites are needed for higher ones. */
  private Optional<Duration> reached(Duration age, int rewrites) {
    List<Duration> passed = ages.stream().filter(stage -> stage.compareTo(age) <= 0).toList();
    return passed.isEmpty() || rewrites + ages.size() - passed.size() >= Thinning.REWRITES_MAX
        ? Optional.empty()
        : Optional.of(passed.getLast());
  }
}
