package io.heliograph.alerting;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.evaluation.Watermark;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that evaluates a group whenever it is time, behind the watermark: what was received
 * before counts. A time that can't be kept is left out and counted. Thread-safe.
 */
final class GroupAgent implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(GroupAgent.class);

  /** How long a wait for the watermark can hold up closing. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final long PAUSE_MILLIS = 100;

  private final GroupEvaluation evaluation;
  private final Schedule schedule;
  private final RulePorts ports;
  private final RuleCounts counts;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread;

  /** Whether the first evaluation is now, and not when all others of the group are. */
  private final boolean isEager;

  /** Whether the last evaluation was left out because of the stores. Confined to the thread. */
  private boolean isBehind;

  private GroupAgent(
      GroupEvaluation evaluation, RulePorts ports, RuleCounts counts, boolean isEager) {
    this.evaluation = evaluation;
    this.schedule = Schedule.of(evaluation.group());
    this.ports = ports;
    this.counts = counts;
    this.isEager = isEager;
    this.thread =
        Thread.ofVirtual().name("rules-" + evaluation.group().name()).unstarted(this::run);
  }

  /**
   * Starts the thread.
   *
   * @param isEager whether somebody waits for the first evaluation, so that it is now
   */
  static GroupAgent start(
      GroupEvaluation evaluation, RulePorts ports, RuleCounts counts, boolean isEager) {
    GroupAgent agent = new GroupAgent(evaluation, ports, counts, isEager);
    agent.thread.start();
    return agent;
  }

  /** The group's evaluation; its owner may go on with it once this is closed. */
  GroupEvaluation evaluation() {
    return evaluation;
  }

  private void run() {
    try {
      if (isEager) {
        evaluate(ports.clock().millis());
      }
      long last = schedule.atOrBefore(ports.clock().millis());
      while (true) {
        long due = schedule.following(last, ports.clock().millis());
        if (closing.await(due - ports.clock().millis(), MILLISECONDS)) {
          return;
        }
        counts.addMissed(schedule.between(last, due));
        evaluate(due);
        last = due;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      // The outermost loop of the thread: what a rule throws is in its status, this is a bug.
      log.error("group of rules stopped: {}", evaluation.group().key(), e);
    }
  }

  private void evaluate(long unixMillis) throws InterruptedException {
    if (isApplied(
        ports.watermark().mark(evaluation.group().language()), unixMillis + schedule.interval())) {
      evaluation.evaluate(unixMillis);
      GroupStatus status = evaluation.status();
      counts.addEvaluations(
          status.rules().size(),
          status.rules().stream().filter(rule -> !rule.error().isEmpty()).count());
      noteBehind(false);
    } else if (!isClosing()) {
      counts.addMissed(1);
      noteBehind(true);
    }
  }

  private void noteBehind(boolean isNow) {
    if (isNow && !isBehind) {
      log.warn("rules are not evaluated, the stores are behind: {}", evaluation.group().key());
    } else if (!isNow && isBehind) {
      log.info("rules are evaluated again: {}", evaluation.group().key());
    }
    isBehind = isNow;
  }

  private boolean isApplied(Watermark.Mark mark, long deadline) throws InterruptedException {
    while (!isClosing()) {
      if (mark.awaitApplied(PATIENCE)) {
        return true;
      }
      // A store that has failed says so at once, and may be started again.
      if (ports.clock().millis() >= deadline || closing.await(PAUSE_MILLIS, MILLISECONDS)) {
        return false;
      }
    }
    return false;
  }

  private boolean isClosing() {
    return closing.getCount() == 0;
  }

  /** Tells the thread to end after the rule that it is at. */
  void stop() {
    evaluation.stop();
    closing.countDown();
  }

  /** Stops, and waits until the thread has ended. Idempotent. */
  @Override
  public void close() {
    stop();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
