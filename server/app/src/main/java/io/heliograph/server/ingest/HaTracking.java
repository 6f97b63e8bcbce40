package io.heliograph.server.ingest;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.time.ServerClock;
import io.heliograph.receiver.OtlpReceiver;
import io.heliograph.receiver.ha.Elections;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ha.OwnerTable;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The {@link HaTracker}, and the thread that publishes its state. Thread-safe. */
public final class HaTracking implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(HaTracking.class);
  private static final AttributeKey<String> TENANT = AttributeKey.stringKey("tenant");
  private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);

  private static final Limit SERIES =
      new Limit(
          "ha_series",
          "Series of Prometheus HA pairs",
          "Further series get the samples of both replicas. Raise the heap.");

  private final HaTracker tracker;
  private final ServerClock clock;
  private final MemoryBudget memory = ProcessBudget.MEMORY.part(Long.MAX_VALUE);
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread =
      Thread.ofPlatform().name("ha-tracker").daemon().unstarted(this::run);

  private volatile Optional<OtlpReceiver> receiver = Optional.empty();

  private HaTracking(HaTracker tracker, ServerClock clock) {
    this.tracker = tracker;
    this.clock = clock;
  }

  /** Empty if no replica label is set. */
  public static Optional<HaTracking> start(
      Settings settings, Elections elections, boolean isShared, ServerClock clock) {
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
    ProcessBudget budget = ProcessBudget.OF_THIS_PROCESS;
    HaTracker.Config config =
        new HaTracker.Config(
            label, clusterLabels, timeout, budget.heldRequestsBytes(), budget.seriesOwnersBytes());
    HaTracking tracking = new HaTracking(new HaTracker(config, elections, isShared), clock);
    tracking.thread.start();
    return Optional.of(tracking);
  }

  public HaTracking register(Meter meter) {
    meter
        .counterBuilder("heliograph.ha.samples.dropped")
        .setDescription("Held samples of Prometheus replicas that were dropped, but no duplicates")
        .setUnit("{sample}")
        .buildWithCallback(measurement -> measurement.record(tracker.droppedSamples()));
    OwnerTable table = tracker.table();
    meter
        .counterBuilder("heliograph.ha.samples.untracked")
        .setDescription("Samples of Prometheus replicas that a full table could not deduplicate")
        .setUnit("{sample}")
        .buildWithCallback(measurement -> record(measurement, table.untrackedSamples()));
    meter
        .gaugeBuilder("heliograph.ha.series")
        .ofLongs()
        .setDescription("Series of Prometheus replicas that are deduplicated")
        .setUnit("{series}")
        .buildWithCallback(measurement -> record(measurement, table.series()));
    meter
        .gaugeBuilder("heliograph.ha.series.limit")
        .ofLongs()
        .setDescription("Series of all tenants that can be deduplicated")
        .setUnit("{series}")
        .buildWithCallback(measurement -> measurement.record(table.seriesMax()));
    return this;
  }

  private static void record(
      ObservableLongMeasurement measurement, Map<String, ? extends Number> byTenant) {
    byTenant.forEach(
        (tenant, count) -> measurement.record(count.longValue(), Attributes.of(TENANT, tenant)));
  }

  /** Present while samples are stored without deduplication. */
  public Optional<Blocker> problem() {
    if (!tracker.table().isFull(clock.millis())) {
      return Optional.empty();
    }
    String problem =
        "the table of HA pairs is full at %d series, so further series of the largest tenants get the samples of both replicas"
            .formatted(tracker.table().seriesMax());
    return Optional.of(new Blocker(problem, Remedy.RAISE_HEAP));
  }

  /** Present while a cluster stores the stale markers of a replica whose scrapes keep failing. */
  public Optional<Blocker> gaps() {
    String problem =
        "scrapes of one replica of an HA pair fail repeatedly, so its series have gaps although the other replica has values";
    return tracker.table().hasGaps(clock.millis())
        ? Optional.of(new Blocker(problem, Remedy.REPAIR_SCRAPES))
        : Optional.empty();
  }

  public HaTracker tracker() {
    return tracker;
  }

  /** Sets the receiver that stores held samples; opening it requires the tracker. */
  public void storeThrough(OtlpReceiver opened) {
    receiver = Optional.of(opened);
  }

  private void run() {
    while (clock.awaitNextRound(closing, tracker.publishInterval())) {
      memory.chargeTotal("ha_pairs", tracker.sizeBytes());
      try {
        try {
          tracker.publish(clock.millis());
        } finally {
          // A longer wait would delay the elections, and other servers would fail over.
          receiver.ifPresent(open -> open.storeHeldSamples(tracker.publishInterval().dividedBy(5)));
        }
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
    memory.releaseAll();
  }

  public List<LimitUse> limitUses() {
    OwnerTable table = tracker.table();
    long series = table.series().values().stream().mapToLong(Number::longValue).sum();
    return List.of(SERIES.ofServer(series, table.seriesMax()));
  }
}
