package io.heliograph.server;

import io.heliograph.cluster.Lease;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * A lease that the test grants and revokes. Its log rejects appends as a real one does.
 * Thread-safe.
 */
final class SwitchedLease implements Lease {

  private final IngestLog fenced;
  private volatile long epoch;
  private volatile long lastEpoch;
  private volatile Duration unavailable = Duration.ZERO;
  private volatile Predicate<IngestFrame> isTooLate = _ -> false;

  SwitchedLease(IngestLog log) {
    fenced =
        (IngestLog)
            Proxy.newProxyInstance(
                IngestLog.class.getClassLoader(),
                new Class<?>[] {IngestLog.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("equals")) {
                    return false;
                  }
                  if (method.getName().equals("append")
                      && isTooLate.test((IngestFrame) arguments[0])) {
                    hold(0);
                  }
                  if (!method.getName().equals("append") || isHeld()) {
                    return method.invoke(log, arguments);
                  }
                  AppendResult rejected =
                      new AppendResult.Rejected(AppendResult.Reason.NO_LEASE, Duration.ZERO);
                  return CompletableFuture.completedFuture(rejected);
                });
  }

  /** 0 takes it away. */
  void hold(long next) {
    epoch = next;
    lastEpoch = next;
    unavailable = Duration.ZERO;
  }

  /** Takes it away just before a matching frame is appended. */
  void loseBefore(Predicate<IngestFrame> frames) {
    isTooLate = frames;
  }

  /** Simulates a long outage of the log, until the next {@link #hold}. */
  void loseLog() {
    epoch = 0;
    unavailable = Duration.ofMinutes(1);
  }

  @Override
  public long lastEpoch() {
    return lastEpoch;
  }

  @Override
  public Duration logUnavailableFor() {
    return unavailable;
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public IngestLog log() {
    return fenced;
  }
}
