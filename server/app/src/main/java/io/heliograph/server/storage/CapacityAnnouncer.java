package io.heliograph.server.storage;

import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.metricstore.CapacityAnnouncement;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Writes the server's series capacity to the log: once at the start, and once per minute if other
 * servers share the log. A rejected append is retried. Thread-safe.
 */
public final class CapacityAnnouncer implements AutoCloseable {

  private final IngestLog log;
  private final CapacityAnnouncement announcement;
  private final InstantSource clock;
  private volatile boolean isClosed;

  private CapacityAnnouncer(IngestLog log, CapacityAnnouncement announcement, InstantSource clock) {
    this.log = log;
    this.announcement = announcement;
    this.clock = clock;
  }

  /** Appends the first announcement, and does not wait for the result. */
  public static CapacityAnnouncer start(
      IngestLog log, SeriesCapacity capacity, boolean isShared, InstantSource clock) {
    long server = isShared ? new SecureRandom().nextLong() | 1 : SeriesBudget.SINGLE_SERVER;
    CapacityAnnouncer announcer =
        new CapacityAnnouncer(log, new CapacityAnnouncement(server, capacity), clock);
    announcer.announce();
    return announcer;
  }

  private void announce() {
    if (!isClosed) {
      log.append(announcement.frame(UnixNanos.of(clock.instant())), this::scheduleNext);
    }
  }

  private void scheduleNext(AppendResult result) {
    if (result instanceof AppendResult.Rejected rejected) {
      announceAfter(rejected.retryAfter());
    } else if (announcement.server() != SeriesBudget.SINGLE_SERVER) {
      announceAfter(SeriesBudget.ANNOUNCEMENT_INTERVAL);
    }
  }

  private void announceAfter(Duration delay) {
    CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS)
        .execute(this::announce);
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
