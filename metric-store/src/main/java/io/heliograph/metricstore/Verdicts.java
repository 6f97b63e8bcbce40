package io.heliograph.metricstore;

import com.google.common.cache.CacheBuilder;
import io.heliograph.base.limit.SeriesVerdict;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The verdicts on the latest frames of points that were not admitted, by offset. A receiver may ask
 * before or after the frame is applied. Thread-safe.
 */
final class Verdicts {
  /** The frames that a receiver can have in flight are far fewer. */
  private static final int FRAMES_MAX = 1 << 14;

  private final Map<Long, CompletableFuture<SeriesVerdict>> byOffset =
      CacheBuilder.newBuilder()
          .maximumSize(FRAMES_MAX)
          .<Long, CompletableFuture<SeriesVerdict>>build()
          .asMap();

  void add(long offset, SeriesVerdict verdict) {
    of(offset).complete(verdict);
  }

  CompletableFuture<SeriesVerdict> await(long offset) {
    return of(offset).copy().orTimeout(MetricStore.VERDICT_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
  }

  private CompletableFuture<SeriesVerdict> of(long offset) {
    return byOffset.computeIfAbsent(offset, _ -> new CompletableFuture<>());
  }
}
