package io.heliograph.promql.series;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fills and merges batches on the calling thread. Confined to that thread. */
final class SerialBatches implements Consumer<StoredSeries> {

  private static final int SERIES_MAX = 64;
  private static final int VALUES_MAX = 1 << 16;

  private final Supplier<SeriesBatch<StoredSeries>> batches;
  private final int batchSize;
  private @Nullable SeriesBatch<StoredSeries> open;
  private int size;

  SerialBatches(Supplier<SeriesBatch<StoredSeries>> batches, int steps) {
    this.batches = batches;
    this.batchSize = Math.clamp(VALUES_MAX / steps, 1, SERIES_MAX);
  }

  @Override
  public void accept(StoredSeries series) {
    if (open == null) {
      open = batches.get();
    }
    open.add(series);
    if (++size == batchSize) {
      flush();
    }
  }

  /** Merges the open batch. */
  void flush() {
    if (open != null) {
      open.merge();
      open = null;
      size = 0;
    }
  }
}
