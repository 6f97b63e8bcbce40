package io.heliograph.server.retention;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.analysis.slo.objective.SloSeries;
import io.heliograph.api.v1.Slo;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.RetentionExtension;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.ThinningPart;
import io.heliograph.metricstore.deletion.SeriesRule;
import io.heliograph.metricstore.deletion.SeriesThinning;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import io.heliograph.retention.RetentionHost;
import io.heliograph.retention.RetentionLimits;
import io.heliograph.retention.RuleSignal;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.mode.Mode;
import io.heliograph.server.storage.Storage;
import io.heliograph.server.storage.StoreConfigs;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.thinning.Thinning;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/** The settings, clocks and ingest log of a server with stores. Thread-safe. */
public final class ServerRetention implements RetentionHost {

  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);

  private final Settings settings;
  private final Storage storage;
  private final Mode.Running running;
  private final InstantSource clock;
  private final MessageDocuments<Slo> slos;

  /** Held while the frames of a decision are appended, which must not alternate with another's. */
  private final ReentrantLock appending = new ReentrantLock();

  /**
   * @throws ConfigException if the shortest period of a tenant exceeds its longest
   */
  public ServerRetention(
      Settings settings,
      Storage storage,
      Mode.Running running,
      DocumentChanges changes,
      InstantSource clock) {
    this.settings = settings;
    this.storage = storage;
    this.running = running;
    this.clock = clock;
    this.slos =
        new MessageDocuments<>(
            AlertDocuments.SLO, Slo.getDefaultInstance(), storage.documents(), changes);
    checkBounds("");
    settings
        .tenantDurations(ConfigKey.RETENTION_RULES_TENANT_MIN_PERIOD)
        .keySet()
        .forEach(this::checkBounds);
    settings
        .tenantDurations(ConfigKey.RETENTION_RULES_TENANT_MAX_PERIOD)
        .keySet()
        .forEach(this::checkBounds);
  }

  private void checkBounds(String tenant) {
    RetentionLimits limits = limits(tenant);
    if (limits.minPeriod().compareTo(limits.maxPeriod()) > 0) {
      throw new ConfigException(
          "retention-rules: min-period exceeds max-period"
              + (tenant.isEmpty() ? "" : " for tenant " + tenant));
    }
  }

  @Override
  public RetentionLimits limits(String tenant) {
    return new RetentionLimits(
        Map.of(
            RuleSignal.TRACES, StoreConfigs.tracesRetention(settings).ageOf(tenant),
            RuleSignal.LOGS, StoreConfigs.logsRetention(settings).ageOf(tenant),
            RuleSignal.METRICS, StoreConfigs.metricsRetention(settings).ageOf(tenant)),
        settings
            .tenantDurations(ConfigKey.RETENTION_RULES_TENANT_MIN_PERIOD)
            .getOrDefault(tenant, settings.duration(ConfigKey.RETENTION_RULES_MIN_PERIOD)),
        settings
            .tenantDurations(ConfigKey.RETENTION_RULES_TENANT_MAX_PERIOD)
            .getOrDefault(tenant, settings.duration(ConfigKey.RETENTION_RULES_MAX_PERIOD)),
        settings.duration(ConfigKey.RETENTION_RULES_DELAY));
  }

  @Override
  public List<String> sloSelectors(String tenant) {
    return slos.all(tenant).values().stream()
        .flatMap(ServerRetention::selectors)
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> selectors(Slo slo) {
    try {
      return SloSeries.of(slo).stream().map(SeriesRule::selector);
    } catch (IllegalArgumentException e) {
      // An invalid SLO reads nothing.
      return Stream.empty();
    }
  }

  @Override
  public long wallUnixNanos() {
    return UnixNanos.of(clock.instant());
  }

  @Override
  public long trustedUnixNanos() {
    return storage.guard().limit(wallUnixNanos());
  }

  @Override
  public List<String> olderServers() {
    return running
        .sharedLog()
        .map(log -> log.membership().othersWithoutRetentionRules())
        .orElse(List.of());
  }

  @Override
  public void awaitApplied() throws InterruptedException {
    if (!running.agents().awaitApplied(CATCH_UP_TIMEOUT)) {
      throw unavailable("the stores lag behind the ingest log");
    }
  }

  @Override
  public void extend(String tenant, RuleSignal signal, Duration period, List<Duration> ages)
      throws InterruptedException {
    append(new RetentionExtension(signal(signal), tenant, period, ages).frame(wallUnixNanos()));
  }

  @Override
  public void thin(String tenant, RuleSignal signal, Thinning decision)
      throws InterruptedException {
    appending.lockInterruptibly();
    try {
      for (IngestFrame part :
          ThinningPart.frames(signal(signal), tenant, decision, wallUnixNanos())) {
        append(part);
      }
    } finally {
      appending.unlock();
    }
  }

  @Override
  public void thin(SeriesThinning decision) throws InterruptedException {
    append(decision.frame(wallUnixNanos()));
  }

  private static Signal signal(RuleSignal signal) {
    return Signal.valueOf(signal.name());
  }

  private void append(IngestFrame frame) {
    if (storage.ingestLog().append(frame).join() instanceof AppendResult.Rejected rejected) {
      throw unavailable("the ingest log rejected the write: " + rejected.reason());
    }
  }

  private static StatusRuntimeException unavailable(String reason) {
    return Status.UNAVAILABLE.withDescription(reason).asRuntimeException();
  }
}
