package io.heliograph.query.usage;

import com.google.common.collect.Maps;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.SeriesUse;
import io.heliograph.storage.TenantValues;
import io.heliograph.storage.UnitSize;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * One shard's use of the limits that apply to all shards together, by tenant. Immutable.
 *
 * @param sizes the partitions or blocks of each tenant that has a size limit
 */
public record QuotaUse(
    Map<String, SeriesUse> series, Map<Signal, Map<String, List<UnitSize>>> sizes) {

  public Map<String, List<UnitSize>> sizesOf(Signal signal) {
    return sizes.getOrDefault(signal, Map.of());
  }

  /** The settings of each signal's size limits by tenant; see {@link TenantValues}. */
  public record SizeLimits(Map<Signal, Map<String, Long>> bySignal) {

    /** The limits that a function returns for each signal. */
    public static SizeLimits from(Function<Signal, Map<String, Long>> limits) {
      return new SizeLimits(Maps.toMap(List.of(Signal.values()), limits::apply));
    }

    public Map<String, Long> of(Signal signal) {
      return bySignal.getOrDefault(signal, Map.of());
    }
  }
}
