package io.heliograph.metricstore.write;

import com.google.common.collect.Comparators;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.RetentionExtension;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.deletion.SeriesThinning;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.manifest.RetentionState;
import io.heliograph.metricstore.manifest.TenantRetention;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the frames of retention rules: extensions of the expiry, and decisions to thin a day,
 * which become deletions. Guarded by the apply lock.
 */
public final class RetentionDecisions {

  private static final Logger LOG = LoggerFactory.getLogger(RetentionDecisions.class);

  private final Retention configured;
  private final RetentionGuard guard;
  private final BlockCatalog catalog;
  private final HeadWriter heads;
  private final AppliedLog log;

  public RetentionDecisions(
      Retention configured,
      RetentionGuard guard,
      BlockCatalog catalog,
      HeadWriter heads,
      AppliedLog log) {
    this.configured = configured;
    this.guard = guard;
    this.catalog = catalog;
    this.heads = heads;
    this.log = log;
  }

  /** Applies a time frame, if it is about retention rules. */
  public void apply(IngestFrame frame, LogPosition position) {
    RetentionExtension.in(frame, Signal.METRICS)
        .ifPresent(extension -> {
          String tenant = extension.tenant();
          log.rules(
              next(tenant, log.rules().of(tenant).withExtension(extension.period()), position));
        });
    validDecision(frame, position).ifPresent(decision -> thin(decision, position));
  }

  private Optional<SeriesThinning> validDecision(IngestFrame frame, LogPosition position) {
    try {
      Optional<SeriesThinning> decision = SeriesThinning.in(frame);
      var _ = decision.map(found -> catalog.compiler().removedBy(found.rules()));
      return decision;
    } catch (CorruptBytesException | IllegalArgumentException e) {
      LOG.error("skipping invalid retention decision: {} at {}", frame, position, e);
      return Optional.empty();
    }
  }

  /**
   * The state with a tenant's change, and without the tenant's expired days. A shorter extension
   * forgets no day yet, because it may be undone before compaction drops the blocks.
   */
  private RetentionState next(String tenant, TenantRetention changed, LogPosition position) {
    long now = guard.limit(log.unixNanos(position.partition()));
    Duration age = Comparators.max(log.rules().ageOf(tenant, configured), changed.extension());
    long expiry = now - age.toNanos();
    return log.rules().with(tenant, changed.since(Windows.dayOf(expiry)));
  }

  private void thin(SeriesThinning decision, LogPosition position) {
    TenantRetention before = log.rules().of(decision.tenant());
    RetentionState after = next(decision.tenant(), before.with(decision), position);
    Optional<Tenant> tenant = catalog.tenant(decision.tenant());
    if (tenant.isPresent() && before.removes(decision)) {
      log.fixMetadata(decision.tenant());
      // A commit that has the decision but not its deletion would make a replay skip the deletion.
      LogState committed = log.state().behind(position.partition(), position.offset()).with(after);
      heads.whenWritten(log, sequence -> delete(tenant.get(), decision, sequence, committed));
    }
    log.rules(after);
  }

  private void delete(Tenant tenant, SeriesThinning decision, long sequence, LogState committed) {
    PointDeletion deletion =
        new PointDeletion(
            tenant.name(),
            sequence,
            decision.filter(),
            decision.dayUnixNanos(),
            decision.dayUnixNanos() + Windows.DAY_NANOS,
            committed.unixNanos(),
            Optional.of(new PointDeletion.Rules(decision.rules(), catalog.compiler())));
    new SeriesDeletion(tenant, deletion, heads.readableSeries())
        .publish(catalog, committed)
        .abandon();
  }
}
