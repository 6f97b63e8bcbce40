package io.heliograph.receiver.ha;

import com.google.common.collect.Maps;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * The {@link SeriesOwners} of all tenants, which share a limit. Thread-safe.
 *
 * <p>In order of arrival, one tenant could fill the table and leave no room for the others. Fixed
 * shares would waste the room of small tenants. So any tenant may use all free room, and in a full
 * table a new series replaces one of the largest tenant. With room for 900 series, all used by a,
 * tenant b can still add 100, which leaves a 800. If c then sends 1,000, a and c have 400 each.
 */
public final class OwnerTable {

  /** Longer than scrape intervals, so that the report lasts between scrapes. */
  private static final long REPORT_MILLIS = Duration.ofMinutes(5).toMillis();

  private final long seriesMax;
  private final Map<String, SeriesOwners> byTenant = new ConcurrentHashMap<>();
  private final Map<String, LongAdder> untracked = new ConcurrentHashMap<>();
  private final AtomicLong series = new AtomicLong();
  private volatile long untrackedMillis = -REPORT_MILLIS;
  private volatile long gapsMillis = -REPORT_MILLIS;

  OwnerTable(long bytesMax) {
    this.seriesMax = bytesMax / SeriesOwners.SERIES_BYTES;
  }

  /**
   * @param announcements null for a single server
   */
  SeriesOwners of(String tenant, @Nullable Queue<ByteOutput> announcements) {
    return byTenant.computeIfAbsent(tenant, _ -> new SeriesOwners(tenant, this, announcements));
  }

  /** Whether a tenant may add a series. Concurrent callers can exceed the limit by one each. */
  boolean makeRoom(SeriesOwners owners) {
    if (series.get() < seriesMax) {
      return true;
    }
    SeriesOwners largest = owners;
    for (SeriesOwners other : byTenant.values()) {
      largest = other.size() > largest.size() ? other : largest;
    }
    // With a difference of one, two tenants would take the same room from each other forever.
    if (largest.size() <= owners.size() + 1 || !largest.evict()) {
      return false;
    }
    series.decrementAndGet();
    return true;
  }

  void countAdded() {
    series.incrementAndGet();
  }

  void countUntracked(String tenant, long samples, long nowMillis) {
    untracked.computeIfAbsent(tenant, _ -> new LongAdder()).add(samples);
    untrackedMillis = nowMillis;
  }

  /** Forgets the series that have been idle for so long. */
  void expire(long idleMillis, long nowMillis) {
    byTenant.values().removeIf(owners -> owners.expire(idleMillis, nowMillis));
    // A request can still add series to a tenant that was just removed, so they are counted again.
    series.set(byTenant.values().stream().mapToLong(SeriesOwners::size).sum());
  }

  public long seriesMax() {
    return seriesMax;
  }

  /** The tracked series, by tenant. */
  public Map<String, Integer> series() {
    return Map.copyOf(Maps.transformValues(byTenant, SeriesOwners::size));
  }

  /** By tenant, the samples that were stored without deduplication since this server started. */
  public Map<String, Long> untrackedSamples() {
    return Map.copyOf(Maps.transformValues(untracked, LongAdder::sum));
  }

  /** Whether such a sample was stored in the last minutes. */
  public boolean isFull(long nowMillis) {
    return Math.abs(nowMillis - untrackedMillis) < REPORT_MILLIS;
  }

  void sawGaps(long nowMillis) {
    gapsMillis = nowMillis;
  }

  /** Whether the failed scrapes of one replica left repeated gaps in the last minutes. */
  public boolean hasGaps(long nowMillis) {
    return Math.abs(nowMillis - gapsMillis) < REPORT_MILLIS;
  }
}
