package io.heliograph.server.ingest;

import com.google.common.collect.Maps;
import io.heliograph.api.v1.RedactionCount;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.query.count.RecentRate;
import io.heliograph.query.count.RecentTenants;
import io.heliograph.query.usage.TenantAccounts;
import io.heliograph.receiver.ingest.IngestEvent;
import io.heliograph.receiver.ingest.IngestListener;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.IngestPolicy;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.StoreConfigs;
import io.heliograph.storage.Retention;
import io.heliograph.storage.TenantValues;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/** Tracks each tenant's ingestion usage and limits. Thread-safe. */
public final class TenantIngestUsage implements TenantAccounts, IngestListener {

  private static final class Counts {

    final RecentRate byteRate;
    final RecentRate itemRate;
    long bytes;
    long items;
    long limited;

    Counts(long nowNanos) {
      byteRate = new RecentRate(nowNanos);
      itemRate = new RecentRate(nowNanos);
    }
  }

  private final long startUnixNanos;
  private final IngestPolicy policy;
  private final LongSupplier nanoTime;
  private final RecentTenants<Counts> counts;
  private final Map<String, Long> byteRates;
  private final Map<String, Integer> itemRates;
  private final Map<Signal, Retention> retention;
  private final MetricStoreConfig metrics;

  public TenantIngestUsage(
      Settings settings, long startUnixNanos, IngestPolicy policy, LongSupplier nanoTime) {
    this.startUnixNanos = startUnixNanos;
    this.policy = policy;
    this.nanoTime = nanoTime;
    this.counts = new RecentTenants<>(() -> new Counts(nanoTime.getAsLong()));
    this.byteRates = settings.tenantSizesBytes(ConfigKey.LIMITS_BYTES);
    this.itemRates = settings.tenantCounts(ConfigKey.LIMITS_ITEMS);
    this.retention =
        Maps.toMap(List.of(Signal.values()), signal -> StoreConfigs.retention(settings, signal));
    this.metrics = StoreConfigs.metrics(settings);
  }

  @Override
  public void onRequest(IngestEvent event) {
    if (event.outcome() instanceof IngestOutcome.Accepted accepted) {
      counts.count(event.tenant(), usage -> add(usage, event.sizeBytes(), accepted.accepted()));
    } else if (event.outcome() instanceof IngestOutcome.Limited) {
      counts.count(event.tenant(), usage -> usage.limited++);
    }
  }

  private void add(Counts usage, long bytes, long items) {
    long now = nanoTime.getAsLong();
    usage.bytes += bytes;
    usage.items += items;
    usage.byteRate.add(bytes, now);
    usage.itemRate.add(items, now);
  }

  @Override
  public long startUnixNanos() {
    return startUnixNanos;
  }

  @Override
  public Set<String> senders() {
    return counts.names();
  }

  @Override
  public Received received(String tenant) {
    return counts.read(
        tenant,
        usage -> {
          long now = nanoTime.getAsLong();
          return new Received(
              usage.bytes,
              usage.items,
              usage.limited,
              usage.byteRate.perSecond(now),
              usage.itemRate.perSecond(now));
        });
  }

  @Override
  public Limits limits(String tenant) {
    return new Limits(
        rate(byteRates, tenant),
        rate(itemRates, tenant),
        metrics.maxSeriesOf(tenant).orElse(metrics.capacity().limit()),
        Maps.transformValues(retention, ofSignal -> sizeBytes(ofSignal, tenant)));
  }

  /** The server's own tenants are not written through the receiver. */
  private static long rate(Map<String, ? extends Number> rates, String tenant) {
    return TenantValues.of(rates, tenant).map(Number::longValue).orElse(0L);
  }

  private static long sizeBytes(Retention retention, String tenant) {
    long limitBytes = retention.sizeBytesOf(tenant);
    return limitBytes == Long.MAX_VALUE ? 0 : limitBytes;
  }

  @Override
  public List<RedactionCount> redactions(String tenant) {
    return policy.redactions(tenant).stream()
        .map(redaction ->
            RedactionCount.newBuilder()
                .setRule(redaction.rule())
                .setAction(redaction.action())
                .setCount(redaction.count())
                .build())
        .toList();
  }
}
