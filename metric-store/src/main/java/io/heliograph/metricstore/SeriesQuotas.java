package io.heliograph.metricstore;

import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.log.LogPosition;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.SeriesLimits;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.span.SpanCapacity;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.write.AppliedLog;
import io.heliograph.metricstore.write.SeriesShares;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives each tenant's series limits from the configuration and from the announcements in the log.
 * Guarded by the apply lock, except for methods marked thread-safe.
 */
final class SeriesQuotas {

  private static final Logger LOG = LoggerFactory.getLogger(SeriesQuotas.class);

  /** The default limit per tenant under the {@linkplain SeriesBudget#isExtended basic rules}. */
  private static final int BASIC_TENANT_LIMIT = 1_000_000;

  /** The limit of a generation's labels under those rules. */
  private static final long BASIC_PART_BYTES_MAX = 900L << 20;

  private static final Limit TOTAL =
      new Limit(
          "total_series",
          "Series of all tenants",
          "The largest tenants get no new series. Raise the heap or metrics.max-total-series, or add a shard.");

  private final MetricStoreConfig config;
  private final BlockCatalog catalog;
  private final AppliedLog log;

  SeriesQuotas(MetricStoreConfig config, BlockCatalog catalog, AppliedLog log) {
    this.config = config;
    this.catalog = catalog;
    this.log = log;
  }

  void announce(CapacityAnnouncement announcement, LogPosition position) {
    int before = log.series().announced().limit();
    long time = log.unixNanos(position.partition());
    var announced =
        new SeriesBudget.Announced(announcement.capacity(), time, announcement.isExtended());
    log.series(log.series().announce(announcement.server(), announced));
    int limit = log.series().announced().limit();
    if (limit != before) {
      LOG.atInfo().addKeyValue("series", limit).log("server-wide series limit set");
    }
  }

  /** The server-wide series limit that applies now. Thread-safe. */
  int seriesLimit() {
    return log.series().appliedBy(config.capacity()).limit();
  }

  /** The series that a tenant may have in this shard, if the heap has room. Thread-safe. */
  int allowedSeries(String tenant) {
    SeriesBudget budget = log.series();
    int byDefault = budget.isExtended() ? Integer.MAX_VALUE : BASIC_TENANT_LIMIT;
    return budget.allowance().of(tenant, config.maxSeriesOf(tenant).orElse(byDefault));
  }

  SpanCapacity spanCapacity(Tenant tenant) {
    int configured = config.maxSeriesOf(tenant.name()).orElse(Integer.MAX_VALUE);
    return SpanCapacity.of(
        log.series().isExtended() ? Math.min(configured, seriesLimit()) : 0,
        allowance(tenant, log.series().announced().ofHeap(), Map.of()));
  }

  /** The series that a tenant is expected to send again after a window has ended. Thread-safe. */
  int reservedSeries(String tenant) {
    return log.series().reservedAt(log.unixNanos(0)).getOrDefault(tenant, 0);
  }

  /** Reserves room for the series of the generations that are about to end. */
  void reserve(int partition) {
    Map<String, Integer> series = SeriesShares.toReserve(catalog.tenants(), partition);
    log.series(log.series().reserve(series, log.unixNanos(partition)));
  }

  /** The limits for a frame at a time of the log. */
  SeriesLimits limits(Tenant tenant, long unixNanos, boolean isAdmitted) {
    SeriesLimits limits =
        limits(
            tenant.name(),
            () -> allowance(tenant, seriesLimit(), log.series().reservedAt(unixNanos)));
    if (isAdmitted) {
      limits.waive(() -> allowance(tenant, config.capacity().ceiling(), Map.of()));
    }
    return limits;
  }

  private int allowance(Tenant tenant, int limit, Map<String, Integer> reserved) {
    return SeriesShares.allowance(tenant, catalog.tenants(), limit, reserved);
  }

  /** The room of all tenants. Thread-safe. */
  SeriesRoom room() {
    Set<String> tenants = new HashSet<>(config.tenantSeries().keySet());
    tenants.add(SeriesRoom.OTHER_TENANTS);
    tenants.addAll(log.series().allowance().tenants().keySet());
    catalog.tenants().forEach(tenant -> tenants.add(tenant.name()));
    return room(tenants);
  }

  /** Thread-safe. */
  SeriesRoom room(Set<String> tenants) {
    // Read first: the sizes may include later frames, but must not lack earlier ones.
    long offset = log.offset(0);
    Map<String, Integer> reserved = log.series().reservedAt(log.unixNanos(0));
    // After a start, the log may not have this server's announcement yet.
    long shared =
        Math.min(seriesLimit(), config.capacity().limit())
            - catalog.tenants().stream()
                .mapToLong(each ->
                    Math.max(SeriesShares.used(each), reserved.getOrDefault(each.name(), 0)))
                .sum();
    return new SeriesRoom(offset, shared, Maps.toMap(tenants, tenant -> room(tenant, shared)));
  }

  private long room(String tenant, long shared) {
    Generation.Size size =
        catalog
            .tenant(tenant)
            .flatMap(known -> known.currentGeneration(0))
            .map(Generation::size)
            .orElse(Generation.Size.EMPTY);
    return limits(tenant, () -> Ints.saturatedCast(size.weight() + shared)).room(size);
  }

  private SeriesLimits limits(String tenant, IntSupplier allowance) {
    boolean isExtended = log.series().isExtended();
    int ofMetric = config.maxSeriesPerMetric();
    return new SeriesLimits(
        allowedSeries(tenant),
        ofMetric == SeriesLimits.AUTO && !isExtended
            ? SeriesLimits.AUTO_METRIC_LIMIT_MIN
            : ofMetric,
        isExtended ? Long.MAX_VALUE : BASIC_PART_BYTES_MAX,
        allowance);
  }

  List<LimitUse> limitUses() {
    List<LimitUse> uses = new ArrayList<>();
    uses.add(
        TOTAL.ofServer(
            catalog.tenants().stream().mapToLong(SeriesShares::used).sum(), seriesLimit()));
    for (Tenant tenant : catalog.tenants()) {
      SeriesLimits limits = limits(tenant, log.unixNanos(0), false);
      tenant.view().generations().stream()
          .filter(view -> !view.isEnded() && !view.generation().isEmpty())
          .map(GenerationView::generation)
          .forEach(head -> uses.addAll(head.whileLocked(() -> limits.uses(tenant.name(), head))));
    }
    return uses;
  }
}
