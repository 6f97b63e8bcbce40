package io.heliograph.alertingruntime.errors;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.collect.Streams;
import io.heliograph.alerting.notification.ErrorNotice;
import io.heliograph.alertingruntime.health.BackgroundCheck;
import io.heliograph.alertingruntime.leader.LeaderChecks;
import io.heliograph.analysis.errors.ErrorDocuments;
import io.heliograph.analysis.errors.ErrorWatch;
import io.heliograph.api.v1.ErrorAlert;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.tenant.IncompleteCheckException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.query.detection.ServiceIdentities;
import io.heliograph.query.shard.Shards;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Runs {@link ErrorWatch} on the leader, which writes alerts to documents. Every server passes
 * these alerts to its notifier, so a new leader sends only the undelivered ones. Thread-safe.
 */
public final class ErrorAlerts implements LimitSource, AutoCloseable {

  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** An alert that has ended is passed on for this long, in case the server was down. */
  private static final Duration END_RETENTION = Duration.ofHours(1);

  private final ErrorDocuments documents;
  private final InstantSource clock;
  private final LeaderChecks checks;

  private ErrorAlerts(ErrorDocuments documents, InstantSource clock, LeaderChecks checks) {
    this.documents = documents;
    this.clock = clock;
    this.checks = checks;
  }

  /**
   * Starts the periodic checks.
   *
   * @param documents writes through the leader's log
   */
  public static ErrorAlerts start(
      Shards shards, ErrorDocuments documents, LeaderChecks.Leader leader) {
    ErrorWatch watch = new ErrorWatch(shards, documents);
    return new ErrorAlerts(
        documents,
        leader.clock(),
        LeaderChecks.start(
            BackgroundCheck.ERRORS,
            "error-watch",
            INTERVAL,
            leader,
            documents::tenants,
            (call, now) -> {
              if (watch.check(call, now)) {
                throw new IncompleteCheckException(
                    "the daily limit on NewError alerts is reached; resolve or ignore new groups to make room");
              }
            }));
  }

  /** Passes each firing or recently ended alert of a tenant to the notifier. */
  public void forEachNotice(String tenant, BiConsumer<String, ErrorNotice> notifier) {
    long oldestEnd = UnixNanos.of(clock.instant().minus(END_RETENTION));
    documents
        .states(tenant)
        .forEach((id, state) -> {
          long end = state.getAlert().getEndUnixNano();
          if (state.hasAlert() && (end == 0 || end > oldestEnd)) {
            notifier.accept(tenant, notice(id, state.getAlert()));
          }
        });
  }

  @Override
  public List<LimitUse> limitUses() {
    return Streams.stream(documents.tenants())
        .flatMap(tenant -> ErrorWatch.limitUses(tenant, documents.states(tenant)))
        .toList();
  }

  private static ErrorNotice notice(String groupId, ErrorAlert alert) {
    String summary =
        "%s in %s: %s"
            .formatted(
                alert.getRegression() ? "Regression" : "New error",
                (alert.getService() + " " + alert.getVersion()).strip(),
                alert.getType().isEmpty() || alert.getMessage().isEmpty()
                    ? alert.getType() + alert.getMessage()
                    : alert.getType() + ": " + alert.getMessage());
    Map<String, String> labels =
        new HashMap<>(
            alert.hasIdentity()
                ? ServiceIdentities.labels(alert.getIdentity())
                : Map.of("service", alert.getService()));
    labels.putAll(Map.of("environment", alert.getEnvironment(), "exception_type", alert.getType()));
    return new ErrorNotice(
        groupId,
        alert.getRegression(),
        labels,
        summary,
        NANOSECONDS.toMillis(alert.getStartUnixNano()),
        NANOSECONDS.toMillis(alert.getEndUnixNano()));
  }

  /** Stops the checks. Idempotent. */
  @Override
  public void close() {
    checks.close();
  }
}
