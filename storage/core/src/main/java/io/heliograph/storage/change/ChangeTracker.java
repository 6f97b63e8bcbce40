package io.heliograph.storage.change;

import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.Range;
import java.util.HashMap;
import java.util.Map;

/**
 * The event times at which a store's data has changed, by tenant and version. Thread-safe.
 *
 * <p>A writer reports a change after readers can see it, and before the store's watermark passes
 * it. A reader takes the version before it reads. Its result then stays valid for all times that
 * {@link #since} does not return, also for a strong read.
 */
public final class ChangeTracker {

  private static final class TenantChanges {
    /** Writes get a version only when a reader needs one. */
    final WrittenTimes pending = new WrittenTimes();

    final TimeVersions versions = new TimeVersions();
    long removalVersion;
  }

  /** Only writers add entries, so the limit on tenants bounds it. */
  private final Map<String, TenantChanges> tenants = new HashMap<>();

  private long version;
  private long resetVersion;

  /** Reports new items, and clears {@code times}. */
  public void added(String tenant, WrittenTimes times) {
    if (!times.isEmpty()) {
      synchronized (this) {
        times.drain(changesOf(tenant).pending::add);
      }
    }
  }

  /** Reports that items between two times, both included, may be gone. */
  public synchronized void removed(String tenant, long firstUnixNanos, long lastUnixNanos) {
    if (firstUnixNanos <= lastUnixNanos) {
      TenantChanges changes = changesOf(tenant);
      changes.removalVersion = ++version;
      changes.versions.put(firstUnixNanos, lastUnixNanos, version);
    }
  }

  private TenantChanges changesOf(String tenant) {
    return tenants.computeIfAbsent(tenant, _ -> new TenantChanges());
  }

  /** Reports that any result of any tenant may differ now, as after a roll-back or a gap. */
  public synchronized void reset() {
    resetVersion = ++version;
  }

  /** A number that changes whenever items of a tenant may have been removed. */
  public synchronized long removalVersion(String tenant) {
    TenantChanges changes = tenants.get(tenant);
    return Math.max(resetVersion, changes == null ? 0 : changes.removalVersion);
  }

  /** The version that includes all reported changes of a tenant. */
  public synchronized long version(String tenant) {
    TenantChanges changes = tenants.get(tenant);
    if (changes != null && !changes.pending.isEmpty()) {
      version++;
      changes.pending.drain((first, last) -> changes.versions.put(first, last, version));
    }
    return version;
  }

  /** The changes of a tenant from an earlier {@link #version} to the current one. */
  public synchronized DataChanges since(String tenant, long sinceVersion) {
    long currentVersion = version(tenant);
    if (sinceVersion < resetVersion) {
      return new DataChanges(currentVersion, ImmutableRangeSet.of(Range.all()), true);
    }
    TenantChanges changes = tenants.get(tenant);
    return changes == null
        ? new DataChanges(currentVersion, ImmutableRangeSet.of(), false)
        : new DataChanges(
            currentVersion,
            changes.versions.after(sinceVersion),
            sinceVersion < changes.removalVersion);
  }
}
