package io.heliograph.analysis.state;

import com.google.common.cache.CacheBuilder;
import io.heliograph.base.process.ProcessBudget;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the {@link WorkHistory} of each tenant within one memory limit. Thread-safe.
 *
 * <p>A large tenant must not evict the small ones, so only the largest histories are shortened.
 * With 100 MB, histories of 10, 60 and 200 MB keep 10, 45 and 45. Queries read the rest from the
 * rollups, so the limit changes their cost, but not their result. For the same reason, the garbage
 * collector may take a history or the current states back.
 */
public final class WorkHistories {

  /** A history that is this far behind another tenant's is no longer in use. */
  private static final long UNUSED_MAX = Timeline.HOUR;

  final WorkloadFaults workloads = new WorkloadFaults();

  private final long maxBytes;
  private final Map<String, WorkHistory> tenants =
      CacheBuilder.newBuilder().softValues().<String, WorkHistory>build().asMap();

  private final Map<String, CurrentStates> current =
      CacheBuilder.newBuilder().softValues().<String, CurrentStates>build().asMap();

  public WorkHistories() {
    this(ProcessBudget.OF_THIS_PROCESS.stateHistoryBytes());
  }

  WorkHistories(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  WorkHistory of(String tenant) {
    return tenants.getOrDefault(tenant, WorkHistory.NONE);
  }

  Optional<CurrentStates> current(String tenant) {
    return Optional.ofNullable(current.get(tenant));
  }

  void publish(String tenant, CurrentStates states) {
    current.put(tenant, states);
  }

  /** Replaces a tenant's history. Each is valid for its own versions, so any may win a race. */
  void put(String tenant, WorkHistory history) {
    WorkHistory sized = history.limitedTo(maxBytes);
    synchronized (this) {
      tenants.values().removeIf(one -> one.end() < history.end() - UNUSED_MAX);
      tenants.put(tenant, sized);
      current.keySet().retainAll(tenants.keySet());
      long share = shareBytes();
      tenants.replaceAll((_, one) -> one.sizeBytes() > share ? one.limitedTo(share) : one);
    }
  }

  /** The largest size per tenant with which all histories fit. */
  private long shareBytes() {
    long[] sizes = tenants.values().stream().mapToLong(WorkHistory::sizeBytes).sorted().toArray();
    long freeBytes = maxBytes;
    for (int i = 0; i < sizes.length; i++) {
      long share = freeBytes / (sizes.length - i);
      if (sizes[i] > share) {
        return share;
      }
      freeBytes -= sizes[i];
    }
    return maxBytes;
  }
}
