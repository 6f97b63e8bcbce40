package io.heliograph.receiver.ha;

import com.google.common.collect.Lists;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The owners of a tenant's series, which are only in memory. Two replicas can send to different
 * servers, so each server of a cluster <em>announces</em> the samples that it has stored. The
 * encoding is in docs/format/log-contract.md. Thread-safe.
 */
final class SeriesOwners {

  /** Estimated memory per series, with its entry in the map. */
  static final int SERIES_BYTES = 144;

  /** So many fit into the smallest frame that a log must accept. */
  private static final int ANNOUNCED_SAMPLES_MAX = 3_000;

  private final String tenant;
  private final AtomicLong freeSeries;
  private final @Nullable Queue<ByteOutput> announcements;
  private final Map<Long, SeriesOwner> byKey = new ConcurrentHashMap<>();

  /**
   * @param freeSeries the number of series that all tenants together may still add
   * @param announcements null for a single server
   */
  SeriesOwners(String tenant, AtomicLong freeSeries, @Nullable Queue<ByteOutput> announcements) {
    this.tenant = tenant;
    this.freeSeries = freeSeries;
    this.announcements = announcements;
  }

  /** Null if the series is new, and there is no memory for it. */
  @Nullable SeriesOwner of(long key, long nowMillis) {
    SeriesOwner known = byKey.get(key);
    if (known != null || freeSeries.get() <= 0) {
      return known;
    }
    return byKey.computeIfAbsent(
        key,
        _ -> {
          freeSeries.decrementAndGet();
          return new SeriesOwner(key, nowMillis);
        });
  }

  /** Records and announces a replica's stored samples. */
  void stored(long rank, List<ReplicaSample> samples) {
    samples.forEach(sample -> sample.series().stored(rank, sample.scrapeMillis()));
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
      }
      announcements.add(out);
    }
  }

  /** Applies the part of another server's announcement that follows the tenant. */
  void announced(ByteInput in, long timeoutMillis, long nowMillis) {
    long rank = in.u64();
    long unixMillis = 0;
    while (in.remaining() > 0) {
      SeriesOwner series = of(in.u64(), nowMillis);
      unixMillis += in.zigzag();
      if (series != null) {
        series.announced(rank, unixMillis, timeoutMillis, nowMillis);
      }
    }
  }

  /** Forgets the series that have been idle for so long, and returns whether none is left. */
  boolean expire(long idleMillis, long nowMillis) {
    byKey.forEach((key, series) -> {
      if (series.isIdle(idleMillis, nowMillis) && byKey.remove(key, series)) {
        freeSeries.incrementAndGet();
      }
    });
    return byKey.isEmpty();
  }
}
