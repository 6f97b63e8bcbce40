package io.heliograph.objectstore.cache;

import com.google.common.base.Ticker;
import com.google.common.collect.Comparators;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Briefly caches failures, so that the other pages of a search fail fast. A single failure affects
 * only its object. A timeout, or consecutive failures of several objects, affects all objects.
 * Thread-safe.
 */
final class FailureCache {

  /** A failure that took at least this long counts as a timeout. */
  static final Duration SLOW = Duration.ofSeconds(2);

  static final Duration PAUSE_MIN = Duration.ofSeconds(1);
  static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  private static final int FAILED_OBJECTS_MAX = 3;

  private record Outage(IOException failure, long untilNanos) {

    boolean isOver(long nowNanos) {
      return nowNanos - untilNanos >= 0;
    }
  }

  private final Ticker ticker;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Map<String, Outage> byKey = new HashMap<>();

  @GuardedBy("lock")
  private final Set<String> failedInARow = new HashSet<>();

  @GuardedBy("lock")
  private @Nullable Outage globalOutage;

  FailureCache(Ticker ticker) {
    this.ticker = ticker;
  }

  /** The cached failure that currently blocks requests for an object, if any. */
  Optional<IOException> of(String key) {
    long now = ticker.read();
    synchronized (lock) {
      Outage outage =
          globalOutage != null && !globalOutage.isOver(now) ? globalOutage : byKey.get(key);
      return Optional.ofNullable(outage).filter(o -> !o.isOver(now)).map(Outage::failure);
    }
  }

  /** Records a failure. Slower failures are cached for longer. */
  void noteFailure(String key, IOException failure, Duration elapsed) {
    long now = ticker.read();
    Duration pause = Comparators.min(Comparators.max(elapsed, PAUSE_MIN), PAUSE_MAX);
    Outage outage = new Outage(failure, now + pause.toNanos());
    synchronized (lock) {
      byKey.values().removeIf(earlier -> earlier.isOver(now));
      byKey.put(key, outage);
      if (failure instanceof NoSuchFileException) {
        return;
      }
      if (failedInARow.size() < FAILED_OBJECTS_MAX) {
        failedInARow.add(key);
      }
      boolean isUnavailable =
          elapsed.compareTo(SLOW) >= 0 || failedInARow.size() == FAILED_OBJECTS_MAX;
      if (isUnavailable && (globalOutage == null || globalOutage.isOver(outage.untilNanos()))) {
        globalOutage = outage;
      }
    }
  }

  void noteSuccess() {
    synchronized (lock) {
      failedInARow.clear();
      globalOutage = null;
    }
  }
}
