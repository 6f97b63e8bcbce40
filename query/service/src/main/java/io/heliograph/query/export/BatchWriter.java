package io.heliograph.query.export;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.base.profile.OtlpEncoder;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Packs items into OTLP messages. It accepts only whole items, so a corrupt page cannot leave a
 * malformed message. Confined to one thread.
 */
final class BatchWriter implements ItemSink {

  /** As JSON, a batch of this size fits the Collector's default line limit of 1 MiB. */
  static final int BATCH_BYTES = 128 << 10;

  private final Consumer<ReadExportResponse> batches;
  private final WireWriter out = new WireWriter(2 * BATCH_BYTES);
  private OtlpSeriesWriter metrics = new OtlpSeriesWriter(OtlpTag.Request.RESOURCE);
  private boolean isOpen;
  private byte[] openResource = {};
  private byte[] openScope = {};
  private int itemCount;
  private long minUnixNanos = Long.MAX_VALUE;
  private long maxUnixNanos = Long.MIN_VALUE;

  /**
   * @param batches may block
   */
  BatchWriter(Consumer<ReadExportResponse> batches) {
    this.batches = batches;
  }

  @Override
  public void add(long firstUnixNanos, int count, Consumer<BatchWriter> encoder) {
    encoder.accept(this);
  }

  @Override
  public boolean addUnopened(PageSummary page) {
    return false;
  }

  /**
   * Writes a span or a log record.
   *
   * @param resource the fields of its ResourceSpans or ResourceLogs, except the items
   * @param scope the same for its scope
   * @param item the item with its tag
   */
  void item(byte[] resource, byte[] scope, Slice item, long unixNanos) {
    if (!isOpen || !Arrays.equals(resource, openResource)) {
      endResource();
      out.begin(OtlpTag.Request.RESOURCE).raw(resource, 0, resource.length);
      out.begin(OtlpTag.ResourceItems.SCOPE_ITEMS).raw(scope, 0, scope.length);
    } else if (!Arrays.equals(scope, openScope)) {
      out.end().begin(OtlpTag.ResourceItems.SCOPE_ITEMS).raw(scope, 0, scope.length);
    }
    isOpen = true;
    openResource = resource;
    openScope = scope;
    out.raw(item.array(), item.offset(), item.length());
    written(1, unixNanos, unixNanos);
    flushIfFull(resource.length + scope.length);
  }

  /** Writes some data points of a series. */
  void points(Series series, SeriesPoints points) {
    metrics.add(series, points);
    written(points.size(), points.timeUnixNanos(0), points.timeUnixNanos(points.size() - 1));
    flushIfFull(series.resource().length() + series.scope().length());
  }

  /** Sends a message with profiles alone, because it has its own dictionary. */
  void profiles(OtlpEncoder.Batch batch) {
    out.raw(batch.otlp().unsafeArray(), 0, batch.otlp().length());
    written(
        Math.toIntExact(batch.times().getCount()), batch.times().getMin(), batch.times().getMax());
    flush();
  }

  private void written(int count, long firstUnixNanos, long lastUnixNanos) {
    itemCount += count;
    minUnixNanos = Math.min(minUnixNanos, firstUnixNanos);
    maxUnixNanos = Math.max(maxUnixNanos, lastUnixNanos);
  }

  /**
   * The next batch repeats the resource and the scope. If those have 500 kB, a batch of the usual
   * size would have one item, and 1 MB of input would become gigabytes.
   */
  private void flushIfFull(int originBytes) {
    if (out.size() + metrics.size() >= Math.max(BATCH_BYTES, 2 * originBytes)) {
      flush();
    }
  }

  private void endResource() {
    if (isOpen) {
      out.end().end();
      isOpen = false;
    }
  }

  /** Sends the items that were written since the last batch, if any. */
  void flush() {
    if (itemCount == 0) {
      return;
    }
    endResource();
    byte[] points = metrics.toByteArray();
    metrics = new OtlpSeriesWriter(OtlpTag.Request.RESOURCE);
    out.raw(points, 0, points.length);
    batches.accept(
        ReadExportResponse.newBuilder()
            .setOtlp(ByteString.copyFrom(out.array(), 0, out.size()))
            .setItemCount(itemCount)
            .setFirstUnixNano(minUnixNanos)
            .setLastUnixNano(maxUnixNanos)
            .build());
    out.reset();
    itemCount = 0;
    minUnixNanos = Long.MAX_VALUE;
    maxUnixNanos = Long.MIN_VALUE;
  }
}
