package io.heliograph.receiver.ha;

import com.google.common.collect.Lists;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The owners of a tenant's series, which are only in memory. Two replicas can send to different
 * servers, so each server of a cluster <em>announces</em> the samples that it has stored. The
 * encoding is in docs/format/log-contract.md. Thread-safe.
 */
final class SeriesOwners {

  /** Estimated memory per series, with its entry in the map. */
  static final int SERIES_BYTES = 152;

  /** So many fit into the smallest frame that a log must accept. */
  private static final int ANNOUNCED_SAMPLES_MAX = 2_000;

  private final String tenant;
  private final OwnerTable table;
  private final @Nullable Queue<ByteOutput> announcements;
  private final Map<Long, SeriesOwner> byKey = new ConcurrentHashMap<>();

  /** Kept between evictions, because a new one would pass all emptied slots. Guarded by this. */
  private Iterator<Long> evictions = Collections.emptyIterator();

  /**
   * @param announcements null for a single server
   */
  SeriesOwners(String tenant, OwnerTable table, @Nullable Queue<ByteOutput> announcements) {
    this.tenant = tenant;
    this.table = table;
    this.announcements = announcements;
  }

  /** Null if the series is new, and there is no memory for it. */
  @Nullable SeriesOwner of(long key, long nowMillis) {
    SeriesOwner known = byKey.get(key);
    if (known != null || !table.makeRoom(this)) {
      return known;
    }
    return byKey.computeIfAbsent(
        key,
        _ -> {
          table.countAdded();
          return new SeriesOwner(key, nowMillis);
        });
  }

  int size() {
    return byKey.size();
  }

  /** Forgets an arbitrary series, and returns whether it did. Its held samples stay held. */
  synchronized boolean evict() {
    while (!byKey.isEmpty()) {
      if (!evictions.hasNext()) {
        evictions = byKey.keySet().iterator();
      } else if (byKey.remove(evictions.next()) != null) {
        return true;
      }
    }
    return false;
  }

  /** Counts samples that were stored although their series have no owner. */
  void storedUntracked(long samples, long nowMillis) {
    table.countUntracked(tenant, samples, nowMillis);
  }

  /** See {@link SeriesOwner#revealsGaps}. */
  void sawGaps(long nowMillis) {
    table.sawGaps(nowMillis);
  }

  /** Records and announces a replica's stored samples. */
  void stored(long rank, List<ReplicaSample> samples, long nowMillis) {
    for (ReplicaSample sample : samples) {
      sample.series().stored(rank, sample.scrapeMillis());
      if (announcements != null && sample.isStaleMarker()) {
        storedMarker(sample.series(), sample.scrapeMillis(), nowMillis);
      }
    }
    announce(rank, samples);
  }

  private void storedMarker(SeriesOwner series, long unixMillis, long nowMillis) {
    if (series.storedMarker(unixMillis)) {
      sawGaps(nowMillis);
    }
  }

  /** A stale marker is written twice, because the encoding has no flag for it. */
  private void announce(long rank, List<ReplicaSample> samples) {
    if (announcements == null) {
      return;
    }
    for (List<ReplicaSample> some : Lists.partition(samples, ANNOUNCED_SAMPLES_MAX)) {
      ByteOutput out = new ByteOutput(256 + 10 * some.size());
      out.string(tenant);
      out.u64(rank);
      long before = 0;
      for (ReplicaSample sample : some) {
        out.u64(sample.series().key);
        out.zigzag(sample.scrapeMillis() - before);
        before = sample.scrapeMillis();
        if (sample.isStaleMarker()) {
          out.u64(sample.series().key);
          out.zigzag(0);
        }
      }
      announcements.add(out);
    }
  }

  /** Applies the part of another server's announcement that follows the tenant. */
  void announced(ByteInput in, long timeoutMillis, long nowMillis) {
    long rank = in.u64();
    long unixMillis = 0;
    SeriesOwner previous = null;
    while (in.remaining() > 0) {
      SeriesOwner series = of(in.u64(), nowMillis);
      long distance = in.zigzag();
      unixMillis += distance;
      if (series != null && series.equals(previous) && distance == 0) {
        storedMarker(series, unixMillis, nowMillis);
      } else if (series != null) {
        series.announced(rank, unixMillis, timeoutMillis, nowMillis);
      }
      previous = series;
    }
  }

  /** Forgets the series that have been idle for so long, and returns whether none is left. */
  boolean expire(long idleMillis, long nowMillis) {
    byKey.values().removeIf(series -> series.isIdle(idleMillis, nowMillis));
    return byKey.isEmpty();
  }
}
