package io.heliograph.receiver.grpc;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Times out calls whose request does not arrive completely in time.
 *
 * <p>Nearly all requests arrive immediately, so the calls are scanned periodically. A timer per
 * call would wake the timer thread for each request. Thread-safe.
 */
final class RequestTimeouts {

  /** Scans per timeout period. A call may time out up to one scan interval late. */
  private static final int CHECKS_PER_TIMEOUT = 8;

  private final Set<ExportCall> waiting = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService timer;
  private final Duration timeout;

  private RequestTimeouts(ScheduledExecutorService timer, Duration timeout) {
    this.timer = timer;
    this.timeout = timeout;
  }

  /**
   * Starts the periodic scan.
   *
   * @param timer runs the checks until it is shut down
   * @param timeout the time in which a request must arrive completely
   */
  static RequestTimeouts start(ScheduledExecutorService timer, Duration timeout) {
    RequestTimeouts timeouts = new RequestTimeouts(timer, timeout);
    long intervalNanos = Math.max(1, timeout.toNanos() / CHECKS_PER_TIMEOUT);
    var _ =
        timer.scheduleWithFixedDelay(
            timeouts::check, intervalNanos, intervalNanos, TimeUnit.NANOSECONDS);
    return timeouts;
  }

  ScheduledExecutorService timer() {
    return timer;
  }

  void add(ExportCall call) {
    waiting.add(call);
  }

  void remove(ExportCall call) {
    waiting.remove(call);
  }

  private void check() {
    long now = System.nanoTime();
    for (ExportCall call : waiting) {
      if (now - call.startNanos() >= timeout.toNanos()) {
        call.giveUpWaiting(timeout);
      }
    }
  }
}
