package io.heliograph.alerting;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.alerting.evaluation.DataWatermark;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.evaluation.RuleStatus;
import io.heliograph.alerting.query.Language;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that evaluates a group on schedule. Each evaluation waits for the watermark, so it
 * sees all data received earlier. Missed evaluations are skipped and counted. Thread-safe.
 *
 * <p>Under overload, a store can lag by more than the group's interval for a long time. An
 * evaluation that gave up at the next scheduled time would then never run, so it waits longer. If
 * the next one took its mark only afterwards, an alert could be late by twice the lag, so
 * evaluations wait in a queue. With an interval of 10 s and a lag of 25 s, the evaluation for
 * 12:00:00 runs at 12:00:25, and the one for 12:00:10 at 12:00:35.
 */
final class GroupAgent implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(GroupAgent.class);

  /** The longest that a wait for the watermark can delay closing. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /**
   * How long an evaluation waits for a store, unless the interval is longer. An alert is then
   * renewed within twice this time, just before Alertmanager lets it expire.
   */
  private static final Duration DELAY_MAX = Duration.ofMinutes(2);

  private static final long PAUSE_MILLIS = 100;

  /** Further evaluations are missed, which bounds the burst when a store has caught up. */
  private static final int QUEUED_MAX = 5;

  private record Due(long unixMillis, Map<Language, DataWatermark.Mark> marks) {}

  private final GroupEvaluation evaluation;
  private final Schedule schedule;
  private final RulePorts ports;
  private final RuleCounts counts;
  private final LimitedGroups limited;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Queue<Due> queue = new ArrayDeque<>();
  private final Thread thread;

  /** The time until an evaluation ahead of the schedule; empty if there is none. */
  private final Optional<Duration> firstDelay;

  /** Whether the last evaluation skipped rules because a store lags. Confined to the thread. */
  private boolean isLagging;

  /** The latest scheduled time that was queued or counted as missed. Confined to the thread. */
  private long accountedUnixMillis;

  private GroupAgent(
      GroupEvaluation evaluation,
      RulePorts ports,
      RuleCounts counts,
      LimitedGroups limited,
      Optional<Duration> firstDelay) {
    this.limited = limited;
    this.evaluation = evaluation;
    this.schedule = Schedule.of(evaluation.group());
    this.ports = ports;
    this.counts = counts;
    this.firstDelay = firstDelay;
    this.thread =
        Thread.ofVirtual().name("rules-" + evaluation.group().name()).unstarted(this::run);
  }

  /**
   * Starts the thread.
   *
   * @param limited shared by the tenant's groups
   * @param firstDelay the longest time until the first evaluation, if a user is waiting for it
   */
  static GroupAgent start(
      GroupEvaluation evaluation,
      RulePorts ports,
      RuleCounts counts,
      LimitedGroups limited,
      Optional<Duration> firstDelay) {
    GroupAgent agent = new GroupAgent(evaluation, ports, counts, limited, firstDelay);
    agent.thread.start();
    return agent;
  }

  /** The group's evaluation state. The owner may reuse it once this agent is closed. */
  GroupEvaluation evaluation() {
    return evaluation;
  }

  private void run() {
    try {
      long start = ports.clock().millis();
      accountedUnixMillis = schedule.atOrBefore(start);
      long delayMillis = firstDelay.map(Duration::toMillis).orElse(Long.MAX_VALUE);
      if (delayMillis < schedule.following(accountedUnixMillis, start) - start
          && !closing.await(delayMillis, MILLISECONDS)) {
        evaluate(due(start + delayMillis));
      }
      while (true) {
        while (!queue.isEmpty()) {
          evaluate(queue.remove());
        }
        long next = schedule.following(accountedUnixMillis, ports.clock().millis());
        if (closing.await(next - ports.clock().millis(), MILLISECONDS)) {
          return;
        }
        enqueue(next);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      // Outermost loop of the thread. Rule errors go to the rule's status, so this is a bug.
      log.error("rule group stopped unexpectedly: {}", evaluation.group().key(), e);
    }
  }

  private Due due(long unixMillis) {
    return new Due(unixMillis, Maps.toMap(evaluation.group().languages(), ports.watermark()::mark));
  }

  private void enqueue(long unixMillis) {
    boolean isQueued = queue.size() < QUEUED_MAX && queue.add(due(unixMillis));
    counts.addMissed(schedule.between(accountedUnixMillis, unixMillis) + (isQueued ? 0 : 1));
    accountedUnixMillis = unixMillis;
  }

  private void evaluate(Due due) throws InterruptedException {
    Set<Language> lagging = awaitStores(due.unixMillis, due.marks);
    if (isClosing()) {
      return;
    }
    if (lagging.isEmpty() || !lagging.containsAll(evaluation.group().languages())) {
      long start = ports.clock().millis();
      evaluation.evaluate(due.unixMillis, lagging, limited.list());
      limited.update(evaluation.status());
      if (ports.clock().millis() - start > schedule.interval()) {
        // A group that is slower than its schedule would fall further behind with each of these.
        counts.addMissed(queue.size());
        queue.clear();
      }
      List<RuleStatus> evaluated =
          evaluation.status().rules().stream()
              .filter(status -> !lagging.contains(status.rule().expression().language()))
              .toList();
      counts.addEvaluations(
          evaluated.size(), evaluated.stream().filter(rule -> !rule.error().isEmpty()).count());
    }
    if (!lagging.isEmpty()) {
      counts.addMissed(1);
    }
    setLagging(!lagging.isEmpty());
  }

  private void setLagging(boolean isLaggingNow) {
    if (isLaggingNow && !isLagging) {
      log.warn("rule evaluation paused until indexing catches up: {}", evaluation.group().key());
    } else if (!isLaggingNow && isLagging) {
      log.info("rule evaluation resumed: {}", evaluation.group().key());
    }
    isLagging = isLaggingNow;
  }

  /**
   * Returns the languages whose stores did not catch up in time. If the group has PromQL rules,
   * other stores delay them by at most one interval.
   */
  private Set<Language> awaitStores(long unixMillis, Map<Language, DataWatermark.Mark> marks)
      throws InterruptedException {
    Set<Language> lagging = EnumSet.noneOf(Language.class);
    for (Map.Entry<Language, DataWatermark.Mark> mark : marks.entrySet()) {
      boolean delaysPromql = mark.getKey() != Language.PROMQL && marks.containsKey(Language.PROMQL);
      long waitMillis = Math.max(schedule.interval(), delaysPromql ? 0 : DELAY_MAX.toMillis());
      if (!isApplied(mark.getValue(), unixMillis + waitMillis)) {
        lagging.add(mark.getKey());
      }
    }
    return lagging;
  }

  private boolean isApplied(DataWatermark.Mark mark, long deadline) throws InterruptedException {
    while (!isClosing()) {
      if (mark.awaitApplied(TIMEOUT)) {
        return true;
      }
      long latest = schedule.atOrBefore(ports.clock().millis());
      if (latest > accountedUnixMillis) {
        enqueue(latest);
      }
      // A failed store returns false immediately, and may be restarted.
      if (ports.clock().millis() >= deadline || closing.await(PAUSE_MILLIS, MILLISECONDS)) {
        return false;
      }
    }
    return false;
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
  }

  /** Signals the thread to stop after the current rule. */
  void stop() {
    evaluation.stop();
    closing.countDown();
  }

  /** Stops, and waits until the thread has ended. Idempotent. */
  @Override
  public void close() {
    stop();
    Uninterruptibles.joinUninterruptibly(thread);
    evaluation.release();
  }
}
