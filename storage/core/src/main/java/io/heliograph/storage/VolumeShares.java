package io.heliograph.storage;

import java.util.Map;

/**
 * The limits that follow from the volume of the data directory. They count only local data.
 * Immutable.
 *
 * @param tenantBytesBySignal the size down to which each tenant's oldest data is dropped; empty
 *     while all data fits
 * @param openBytes the size at which a store ends its open partitions or generations, because it
 *     can drop or evict only sealed data
 * @param evictedBytes the uploaded data to evict before its local retention ends
 */
public record VolumeShares(
    Map<String, Long> tenantBytesBySignal, long openBytes, long evictedBytes) {

  /** The digests of retries share the volume like a signal, whose tenants are the stores. */
  public static final String DIGESTS = "digests";

  public static final VolumeShares UNLIMITED = new VolumeShares(Map.of(), Long.MAX_VALUE, 0);

  public VolumeShares {
    tenantBytesBySignal = Map.copyOf(tenantBytesBySignal);
  }

  /** The limit of each tenant in a signal's store, or {@code Long.MAX_VALUE} if there is none. */
  public long tenantBytes(String signal) {
    return tenantBytesBySignal.getOrDefault(signal, Long.MAX_VALUE);
  }

  /** Whether data must be dropped or evicted. */
  public boolean isExceeded() {
    return evictedBytes > 0 || !tenantBytesBySignal.isEmpty();
  }

  /** Whether a signal's store must drop data. */
  public boolean isExceededBy(String signal) {
    return tenantBytesBySignal.containsKey(signal);
  }
}
