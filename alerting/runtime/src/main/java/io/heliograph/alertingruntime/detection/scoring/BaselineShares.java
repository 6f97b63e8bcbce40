package io.heliograph.alertingruntime.detection.scoring;

import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.base.process.StateMemory;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the memory for baselines among tenants. Confined to the scoring thread.
 *
 * <p>Equal shares would stop one large tenant among many small ones long before the memory is used
 * up. Tenants therefore share four fifths in order of arrival, and the last fifth is a reserve for
 * later ones. Of 200 MiB, the first tenant may take 160 MiB, and each of the next 100 can still
 * have 410 KiB. A tenant never loses a baseline to another.
 */
public final class BaselineShares {

  private static final Logger LOG = LoggerFactory.getLogger(BaselineShares.class);

  private static final int RESERVE_DIVISOR = 5;

  /** The default limit on tenants. Early tenants must leave the reserve of later ones. */
  private static final int RESERVED_TENANTS_MIN = 100;

  /** A tenant with less free memory than this may have been denied a baseline. */
  private static final long FULL_BYTES = 10 << 10;

  private static final Limit MEMORY =
      new Limit(
          "detection_baseline_bytes",
          "Memory of baselines",
          "New operations, instances and error patterns are not monitored. Raise the heap.");

  private final long reserveBytes;
  private final long sharedBytes;
  private final StateMemory memory;
  private final Map<String, Long> usedBytes = new HashMap<>();
  private final Set<String> warned = new HashSet<>();
  private long totalBytes;

  /**
   * @param memory can limit the shared part further, but not the reserve
   */
  public BaselineShares(long limitBytes, StateMemory memory) {
    this.memory = memory;
    this.reserveBytes = limitBytes / RESERVE_DIVISOR;
    this.sharedBytes = limitBytes - reserveBytes;
  }

  /** The memory up to which a tenant may add baselines. */
  long allowance(String tenant) {
    long own = usedBytes.computeIfAbsent(tenant, _ -> 0L);
    long shared = sharedBytes - (totalBytes - own);
    long reserved =
        Math.min(
            reserveBytes / Math.max(RESERVED_TENANTS_MIN, usedBytes.size()), shared + reserveBytes);
    return Math.max(Math.min(shared, own + memory.roomBytes()), reserved);
  }

  /** Records the memory of a tenant's baselines. */
  void use(String tenant, long bytes) {
    totalBytes += bytes - usedBytes.getOrDefault(tenant, 0L);
    usedBytes.put(tenant, bytes);
    memory.use(totalBytes);
  }

  LimitUse limitUse(String tenant) {
    long used = usedBytes.getOrDefault(tenant, 0L);
    return MEMORY.ofTenant(tenant, used, isFull(tenant) ? used : allowance(tenant));
  }

  /** Logs, once per tenant, that it can add no baseline. */
  void warnIfFull(String tenant) {
    if (isFull(tenant) && warned.add(tenant)) {
      LOG.warn(
          "anomaly detection has no memory for more baselines of tenant {}; its new operations and error patterns are not monitored; give the server more memory",
          tenant);
    }
  }

  private boolean isFull(String tenant) {
    return allowance(tenant) - usedBytes.getOrDefault(tenant, 0L) < FULL_BYTES;
  }

  int tenants() {
    return Math.max(1, usedBytes.size());
  }
}
