package io.heliograph.server.ingest;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.receiver.ha.Elections;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.storage.ServerClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link HaTracker}, and the thread that publishes its state. Thread-safe. */
public final class HaTracking implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(HaTracking.class);
  private static final int HEAP_DIVISOR = 32;
  private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);

  private final HaTracker tracker;
  private final ServerClock clock;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("ha-tracker").daemon().unstarted(this::run);

  private HaTracking(HaTracker tracker, ServerClock clock) {
    this.tracker = tracker;
    this.clock = clock;
  }

  /** Empty if no replica label is set. */
  public static Optional<HaTracking> start(
      Settings settings, Elections elections, ServerClock clock) {
    String label = settings.text(ConfigKey.METRICS_HA_REPLICA_LABEL);
    if (label.isEmpty()) {
      return Optional.empty();
    }
    List<String> clusterLabels = settings.list(ConfigKey.METRICS_HA_CLUSTER_LABELS);
    if (clusterLabels.contains(label) || label.matches("__name__|job|instance|.*[, ].*")) {
      throw new ConfigException(
          "metrics.ha-replica-label: '"
              + label
              + "' (expected: one external label that is not in metrics.ha-cluster-labels)");
    }
    Duration timeout = settings.duration(ConfigKey.METRICS_HA_FAILOVER_TIMEOUT);
    if (timeout.compareTo(TIMEOUT_MIN) < 0) {
      throw new ConfigException("metrics.ha-failover-timeout: too short (expected: at least 1s)");
    }
    HaTracker.Config config =
        new HaTracker.Config(
            label, clusterLabels, timeout, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    HaTracking tracking = new HaTracking(new HaTracker(config, elections), clock);
    tracking.thread.start();
    return Optional.of(tracking);
  }

  public HaTracker tracker() {
    return tracker;
  }

  private void run() {
    while (clock.awaitNextRound(closing, tracker.publishInterval())) {
      try {
        tracker.publish(clock.millis());
      } catch (RetryLaterException | RuntimeException e) {
        // Outermost loop of the thread.
        LOG.warn("cannot store the progress of Prometheus replicas; retrying: {}", e.toString());
      }
    }
  }

  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
