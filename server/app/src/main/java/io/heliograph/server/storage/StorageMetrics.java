package io.heliograph.server.storage;

import com.google.common.math.LongMath;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitSource;
import io.heliograph.base.time.GuardedClock;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.config.Settings;
import io.heliograph.server.config.SignalKeys;
import io.heliograph.storage.lifetime.VolumeLimit;
import io.heliograph.storage.page.ColumnCache;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.LongGaugeBuilder;
import io.opentelemetry.api.metrics.Meter;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The gauges of free disk space, store sizes, the column cache and the clock. */
public final class StorageMetrics {

  private static final AttributeKey<String> STORE = AttributeKey.stringKey("store");
  private static final AttributeKey<String> RESULT = AttributeKey.stringKey("result");

  private static final Limit SIZE =
      new Limit(
          "store_bytes",
          "Size of a store",
          "The oldest data is deleted before its retention period ends. Grow the volume, or raise the signal's max-size.");

  private StorageMetrics() {}

  /** The size limits of the stores. */
  public static LimitSource limits(Settings settings, Storage storage, VolumeLimit volume) {
    return () -> {
      Map<String, Long> sizes = storage.sizesBytes();
      return maxSizesBytes(settings, sizes, volume).entrySet().stream()
          .map(max ->
              SIZE.ofServer(sizes.getOrDefault(max.getKey(), 0L), max.getValue()).by(max.getKey()))
          .toList();
    };
  }

  /** The size to which each store can grow if the others do not. Omits unlimited stores. */
  private static Map<String, Long> maxSizesBytes(
      Settings settings, Map<String, Long> sizes, VolumeLimit volume) {
    Map<String, Long> limits = new HashMap<>();
    for (Signal signal : Signal.values()) {
      long limitBytes =
          Math.min(
              settings.sizeBytes(SignalKeys.of(signal).maxSize(), Long.MAX_VALUE),
              LongMath.saturatedAdd(sizes.getOrDefault(signal.label(), 0L), volume.spareBytes()));
      if (limitBytes != Long.MAX_VALUE) {
        limits.put(signal.label(), Math.max(1, limitBytes));
      }
    }
    return limits;
  }

  public static void register(
      Meter meter, Settings settings, Storage storage, HostWatch host, VolumeLimit volume) {
    DiskSpace disk = host.publishedDisk();
    bytes(meter, "heliograph.disk.free", "Free space of the data directory's file system")
        .buildWithCallback(measurement -> measurement.record(disk.freeBytes()));
    bytes(meter, "heliograph.disk.min_free", "Free space below which export requests are rejected")
        .buildWithCallback(measurement -> measurement.record(disk.minFreeBytes()));
    byStore(
        bytes(meter, "heliograph.store.size", "Size of the store, for all tenants"),
        storage::sizesBytes);
    byStore(
        bytes(
            meter, "heliograph.store.max_size", "Size above which the store drops its oldest data"),
        () -> maxSizesBytes(settings, storage.sizesBytes(), volume));
    meter
        .gaugeBuilder("heliograph.clock.offset")
        .setDescription("Wall clock minus the time that the server trusts; 0 while they agree")
        .setUnit("s")
        .buildWithCallback(measurement -> {
          GuardedClock.Reading now = host.clock().read();
          measurement.record((double) (now.own() - now.reference()) / 1e9);
        });
    register(meter, storage.columnCache());
  }

  private static void register(Meter meter, ColumnCache cache) {
    bytes(meter, "heliograph.column_cache.size", "Heap used by the column cache")
        .buildWithCallback(measurement -> measurement.record(cache.sizeBytes()));
    meter
        .counterBuilder("heliograph.column_cache.reads")
        .setDescription("Reads of columns and page directories")
        .buildWithCallback(measurement -> {
          measurement.record(cache.hits(), Attributes.of(RESULT, "hit"));
          measurement.record(cache.misses(), Attributes.of(RESULT, "miss"));
        });
  }

  private static LongGaugeBuilder bytes(Meter meter, String name, String description) {
    return meter.gaugeBuilder(name).ofLongs().setDescription(description).setUnit("By");
  }

  private static void byStore(LongGaugeBuilder gauge, Supplier<Map<String, Long>> values) {
    gauge.buildWithCallback(measurement ->
        values
            .get()
            .forEach((store, value) -> measurement.record(value, Attributes.of(STORE, store))));
  }
}
