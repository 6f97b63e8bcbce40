package io.heliograph.retention;

import com.google.common.collect.Streams;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.metricstore.SeriesThinningStatus;
import io.heliograph.query.shard.Partial;
import io.heliograph.retention.ShardRetention.State;
import io.heliograph.retention.ShardRetention.States;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes the progress of thinning. Any server derives it from the stores. */
final class RetentionStatus {

  private RetentionStatus() {}

  /** The reasons why no decision is made for a tenant. */
  static List<Blocker> blockers(TenantRules rules, States states) {
    Stream<Blocker> differing =
        states.shards().stream()
            .filter(shard -> !shard.value().limits().retention().equals(rules.limits().retention()))
            .map(shard ->
                new Blocker(
                    "shard %d has other retention settings than this server"
                        .formatted(shard.shard()),
                    Remedy.ALIGN_RETENTION));
    return Streams.concat(rules.readErrors().stream(), states.blockers().stream(), differing)
        .toList();
  }

  /** The rewrites that fail in the stores. They do not stop decisions for other partitions. */
  static List<Blocker> failingRewrites(States states) {
    List<Blocker> blockers = new ArrayList<>();
    for (Partial<State> shard : states.shards()) {
      for (RuleSignal signal : List.of(RuleSignal.TRACES, RuleSignal.LOGS)) {
        int count = shard.value().pages(signal).failingPartitions();
        if (count > 0) {
          blockers.add(
              new Blocker(
                  "shard %d cannot rewrite %d of its partitions of %s"
                      .formatted(shard.shard(), count, signal.text()),
                  Remedy.REPAIR_PARTITION));
        }
      }
    }
    return blockers;
  }

  /**
   * The stores record the longest rule, in case its document is lost. Nothing ends that extension
   * for a tenant that the planner does not know.
   */
  static Optional<Blocker> forgottenRule(States states) {
    boolean isExtended =
        states.shards().stream()
            .anyMatch(shard ->
                Stream.of(RuleSignal.values())
                    .anyMatch(signal -> shard.value().extensionNanos(signal) > 0));
    return isExtended
        ? Optional.of(
            new Blocker(
                "the stores keep data longer for a retention rule whose document is lost",
                Remedy.SAVE_FORGOTTEN_RULE))
        : Optional.empty();
  }

  /** The reasons why stores keep data longer or shorter than its period. */
  static List<String> warnings(States states) {
    return states.shards().stream()
        .flatMap(shard ->
            shard.value().warnings().stream()
                .map(text ->
                    states.shards().size() > 1 ? "shard " + shard.shard() + ": " + text : text))
        .toList();
  }

  static List<io.heliograph.api.v1.ThinningStatus> thinnings(TenantRules rules, States states) {
    List<io.heliograph.api.v1.ThinningStatus> all = new ArrayList<>();
    for (RuleSignal signal : RuleSignal.values()) {
      for (Duration age : rules.inForce(signal).ages()) {
        var status =
            io.heliograph.api.v1.ThinningStatus.newBuilder()
                .setSignal(signal.text())
                .setAgeNanos(age.toNanos());
        for (Partial<State> shard : states.shards()) {
          State state = shard.value();
          add(status, new Schedule(rules, signal, state.earlyThinnings()), age, state);
        }
        all.add(status.build());
      }
    }
    return all;
  }

  private static void add(
      io.heliograph.api.v1.ThinningStatus.Builder status,
      Schedule schedule,
      Duration age,
      State state) {
    RuleSignal signal = schedule.policy.signal();
    if (signal == RuleSignal.METRICS) {
      for (SeriesThinningStatus.Day day : state.metrics().days()) {
        if (schedule.dueAt(day).equals(Optional.of(age))) {
          addDue(status, Schedule.range(day), day.sizeBytes());
        } else if (schedule.isDecided(day, age)) {
          widen(status.getDoneBuilder(), Schedule.range(day));
        }
      }
      return;
    }
    for (Schedule.Run unit : Schedule.units(state.pages(signal))) {
      boolean isDecided = unit.decidedNanos() >= age.toNanos();
      boolean isLatest =
          schedule.ages.stream()
              .noneMatch(it -> it.compareTo(age) > 0 && it.toNanos() <= unit.decidedNanos());
      if (schedule.dueAt(unit).equals(Optional.of(age))
          || (unit.isPending() && isDecided && isLatest)) {
        addDue(status, unit.events(), unit.sizeBytes());
      } else if (isDecided) {
        widen(status.getDoneBuilder(), unit.events());
      }
    }
  }

  private static void addDue(
      io.heliograph.api.v1.ThinningStatus.Builder status, TimeRange range, long sizeBytes) {
    widen(status.setDueBytes(status.getDueBytes() + sizeBytes).getDueBuilder(), range);
  }

  private static void widen(io.heliograph.api.v1.TimeRange.Builder hull, TimeRange range) {
    long start = Math.max(0, range.startUnixNanos());
    hull.setStartUnixNano(
            hull.getEndUnixNano() == 0 ? start : Math.min(start, hull.getStartUnixNano()))
        .setEndUnixNano(Math.max(hull.getEndUnixNano(), range.endUnixNanos()));
  }
}
