package io.heliograph.alerting.evaluation;

import com.google.common.collect.Maps;
import io.heliograph.alerting.query.InstantQueries;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the alerts that a rule has missed because their data arrived late. It repeats the
 * evaluations whose data has changed, and skips the times for which an alert has already fired.
 *
 * <p>Example: a rule counts errors over one minute. An error of 12:00:05 arrives at 12:08:00. The
 * repeated evaluations from 12:00:10 to 12:01:00 have a result, so the alert fires now, for one
 * minute. A second error of 12:00:20, arriving at 12:09:30, belongs to the same episode and causes
 * no alert. Times are the Unix milliseconds of queries. Confined to the group's thread.
 */
final class LateAlerts {

  /** How much further back a repetition looks for the start of a pending alert. */
  private static final long PENDING_MAX = Duration.ofHours(1).toMillis();

  /** After this, the rule goes on without its late data, and tries again later. */
  private static final Duration HISTORY_TIMEOUT = Duration.ofSeconds(1);

  /**
   * Consecutive evaluations in which a series meets the rule's condition.
   *
   * @param alert the labels of its alert
   * @param sample the result of the first one
   */
  record Episode(Labels alert, VectorSample sample, long first, long last) {}

  /** A result that the rule has before {@code until}, as if it had begun at {@code activeAt}. */
  private record Replay(VectorSample sample, long activeAt, long until) {}

  private final Rule.Alerting rule;
  private final long interval;
  private final long hold;
  private final long upgradedAt;
  private final RulePorts ports;
  private final LateData late;
  private final RuleMemory memory;
  private final HandledTimes handled = new HandledTimes();
  private final Map<Labels, Replay> replays = new HashMap<>();

  /** The replays for which the rule's own query has no result. */
  private Set<Labels> added = Set.of();

  /** The alerts from before a restart, until they are read. Null for a new or changed rule. */
  private @Nullable AlertHistory unreadHistory;

  /** Whether the rule is new or changed, and has not yet looked at the data before it. */
  private boolean isNew;

  private long queryOffset;

  /**
   * @param beforeRestart empty if the rule is new, or has changed
   * @param upgradedAt as {@link RuleSettings#upgradedAt}
   */
  LateAlerts(
      Rule.Alerting rule,
      Duration interval,
      RulePorts ports,
      Optional<AlertHistory> beforeRestart,
      long upgradedAt) {
    this.upgradedAt = upgradedAt;
    this.rule = rule;
    this.interval = interval.toMillis();
    this.hold = rule.holdDuration().toMillis();
    this.ports = ports;
    this.late = new LateData(interval, ports.series());
    this.unreadHistory = beforeRestart.orElse(null);
    this.isNew = beforeRestart.isEmpty();
    this.memory = ports.series().newMemory();
  }

  /** Whether the state of an earlier rule with the same name and labels is valid for this one. */
  boolean canContinue(LateAlerts earlier) {
    return rule.expression().equals(earlier.rule.expression())
        && interval == earlier.interval
        && hold == earlier.hold;
  }

  /** As {@link LateData#begin}. */
  void begin(EvaluationTime time, Supplier<Optional<PastQuery>> open) {
    long now = time.queryMillis();
    queryOffset = time.unixMillis() - now;
    replays.values().removeIf(replay -> now >= replay.until || now < replay.activeAt);

    // Data that was deleted, or lost while the server was down, is no shortage.
    boolean hasRemovals = late.begin(now, open).filter(PastQuery.Change::hasRemovals).isPresent();
    if (now == late.startedAt()) {
      // An upgrade can correct the figures of stored data, so the earlier release's evaluations
      // stand. If it stopped at 12:00:00, a rule with an interval of 20 s fires only after
      // 11:59:40.
      long unevaluated = Math.max(queryOffset + interval, late.delay());
      handled.addAllUntil(Math.min(upgradedAt, time.unixMillis()) - unevaluated);
    }
    if (hasRemovals && late.needsAllData()) {
      skipPast();
    }
  }

  private void skipPast() {
    handled.addAllUntil(late.now());
    late.skip();
    isNew = false;
  }

  /**
   * Evaluates the late data that is due.
   *
   * @param alerts those of the rule before this evaluation
   * @param labels the labels of a result's alert
   * @return as {@link LateData#repeat}
   */
  Optional<String> evaluate(List<Alert> alerts, Function<VectorSample, Labels> labels) {
    if (!isNew) {
      return late.repeat((from, until) -> repeat(from, until, alerts, labels));
    }

    // A new rule must never fire for the data that was stored before it.
    if (late.repeat((from, until) -> episodes(from, until, labels).forEach(this::ignore))
        .isPresent()) {
      skipPast();
    }
    isNew = false;
    return Optional.empty();
  }

  /** The first evaluation is ahead of the schedule, so later steps can lie between these. */
  private void ignore(Episode episode) {
    handled.add(episode.alert, episode.first - interval + 1, episode.last + interval - 1);
  }

  private void repeat(
      long from, long until, List<Alert> alerts, Function<VectorSample, Labels> labels) {
    List<Episode> all = episodes(from, until, labels);
    if (unreadHistory != null && !all.isEmpty()) {
      resume(unreadHistory, all, alerts);
      unreadHistory = null;
    }

    Set<Labels> activeEarlier =
        alerts.stream()
            .filter(one -> !one.isResolved() && one.activeAt() - queryOffset <= from)
            .map(Alert::labels)
            .collect(Collectors.toSet());
    Predicate<Episode> isHandled = handled.overlap(rule.expression().language() == Language.PROMQL);
    if (all.stream()
        .filter(one -> one.first < from && firingMillis(one) == 0)
        .anyMatch(one -> !isHandled.test(one) && !activeEarlier.contains(one.alert))) {
      all = episodes(from - Math.min(hold, PENDING_MAX), until, labels);
    }

    for (Episode one : all) {
      boolean isMissed = !isHandled.test(one);
      if (isMissed && one.last >= from) {
        replay(one);
      }
      if (!isMissed || firingMillis(one) > 0) {
        handled.add(one.alert, one.first, one.last);
      }
    }
  }

  /**
   * A restarted rule may not have seen the data before it, so it fires for the episodes that have
   * ended, unless it has fired since they began. A late alert that the restart has interrupted
   * fires on, because it may not have been sent yet.
   */
  private void resume(AlertHistory history, List<Episode> episodes, List<Alert> alerts) {
    // A rule on log records or spans has waited only for their store.
    GroupOutput.awaitResults(ports, HISTORY_TIMEOUT);
    long start = late.startedAt();
    long from = start - (late.now() - late.oldest()) - 2 * interval;
    history.lastFired(rule, from, start).forEach((alert, last) -> handled.add(alert, from, last));

    Map<Labels, Alert> known = Maps.uniqueIndex(alerts, Alert::labels);
    for (Episode one : episodes) {
      if (one.first <= start && one.last == late.now()) {
        ignore(one);
      } else if (late.now() == start && isReplay(known.get(one.alert), one)) {
        replay(one);
      }
    }
  }

  /** Whether an alert has the start of an episode, but began to fire after its end. */
  private boolean isReplay(@Nullable Alert alert, Episode episode) {
    long end = episode.last + interval + queryOffset;
    return alert != null
        && alert.isFiring()
        && alert.activeAt() < end
        && end <= alert.phase().since();
  }

  /** How long the alert fires in place of an episode; 0 if that is shorter than {@code for}. */
  private long firingMillis(Episode episode) {
    long beyondHold = episode.last - episode.first - hold;
    return beyondHold < 0 ? 0 : beyondHold + interval;
  }

  private List<Episode> episodes(long from, long until, Function<VectorSample, Labels> labels) {
    EvaluationSteps steps = late.steps(from, until);
    List<Episode> episodes = new ArrayList<>();
    for (SeriesValues one : late.evaluate(steps, !late.needsAllData())) {
      BitSet present = new BitSet();
      one.values().addPresent(present);
      for (int first = present.nextSetBit(0); first >= 0; ) {
        int end = present.nextClearBit(first);
        VectorSample sample = InstantQueries.sample(one.labels(), one.values(), first);
        episodes.add(
            new Episode(labels.apply(sample), sample, steps.time(first), steps.time(end - 1)));
        first = present.nextSetBit(end);
      }
    }
    return episodes;
  }

  /** An episode that continues only gives its start to the alert of the rule's own query. */
  private void replay(Episode episode) {
    long now = late.now();
    long until = now + (episode.last == now ? 1 : firingMillis(episode));
    if (until > now) {
      replays.merge(
          episode.alert,
          new Replay(episode.sample, episode.first, until),
          (first, second) -> second.until > first.until ? second : first);
    }
  }

  /** The results of the rule's own query, and those of the missed alerts. */
  List<VectorSample> addTo(List<VectorSample> results, Function<VectorSample, Labels> labels) {
    Map<Labels, Replay> absent = new HashMap<>(replays);
    if (!absent.isEmpty()) {
      results.forEach(result -> absent.remove(labels.apply(result)));
    }
    added = absent.keySet();

    List<VectorSample> all = new ArrayList<>(results);
    absent.values().forEach(replay -> all.add(replay.sample));
    return all;
  }

  /** A new alert, which is active since the start of its episode if that was missed. */
  Alert backdated(Alert alert) {
    Replay replay = replays.get(alert.labels());
    return replay == null ? alert : alert.activeSince(replay.activeAt + queryOffset);
  }

  /**
   * Remembers the alerts that fire after this evaluation. A rule sees a late gauge later than its
   * time, so they also cover the late data that waits for the end of the pause.
   */
  void end(List<Alert> alerts) {
    if (!late.matters()) {
      return;
    }
    long now = late.now();

    for (Alert alert : alerts) {
      if (alert.isFiring() && !added.contains(alert.labels())) {
        long first = Math.min(alert.activeAt() - queryOffset, late.unseenFrom());
        handled.add(alert.labels(), first - late.delay(), now);
      }
    }
    handled.retain(late.oldest() - interval - Math.min(hold, PENDING_MAX), now + interval);

    long replayBytes = 2 * replays.keySet().stream().mapToLong(HandledTimes::sizeBytes).sum();
    if (!memory.tryUse(replayBytes + handled.sizeBytes())) {
      handled.addAllUntil(now);
      memory.use(replayBytes);
    }
  }

  void release() {
    memory.use(0);
  }
}
