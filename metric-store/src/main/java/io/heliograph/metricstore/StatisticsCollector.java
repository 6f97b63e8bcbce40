package io.heliograph.metricstore;

import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.LimitedPoints;
import io.heliograph.metricstore.head.PointBuffer;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.OpenBlock;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.state.TenantView;
import java.util.HashMap;
import java.util.Map;

/** Sums the statistics of tenants. Confined to one thread. */
final class StatisticsCollector {

  private final Map<String, LimitedPoints.Count> limited = new HashMap<>();
  private long series;
  private long headPoints;
  private long headBytes;
  private int blocks;
  private long blockBytes;
  private long blockPoints;
  private int corrupt;
  private long oldest = Long.MAX_VALUE;
  private long newest = Long.MIN_VALUE;

  void add(Tenant tenant) {
    tenant
        .limited()
        .counts()
        .forEach((metric, count) -> limited.merge(metric, count, LimitedPoints.Count::plus));
    TenantView view = tenant.view();
    view.blocks().forEach(this::add);
    view.corrupt().forEach(entry -> blockBytes += entry.sizeBytes());
    corrupt += view.corrupt().size();
    view.generations().forEach(this::add);
  }

  private void add(OpenBlock block) {
    blocks++;
    blockBytes += block.entry().sizeBytes();
    blockPoints += block.entry().pointCount();
    oldest = Math.min(oldest, block.entry().leastTimeUnixNanos());
    newest = Math.max(newest, block.entry().greatestTimeUnixNanos());
  }

  private void add(GenerationView view) {
    Generation.Size size = view.generation().size();
    series += size.series();
    headBytes += size.indexBytes() + view.buffer().extent().sizeBytes();
    view.buffers().map(PointBuffer::extent).forEach(this::add);
  }

  private void add(PointBuffer.Extent points) {
    headPoints += points.count();
    oldest = Math.min(oldest, points.leastTime());
    newest = Math.max(newest, points.greatestTime());
  }

  MetricStoreStatistics collect(
      long points, Map<String, Long> rejectedPoints, long compactions, String failure) {
    return new MetricStoreStatistics(
        points,
        rejectedPoints,
        LimitedMetric.of(limited),
        series,
        blockPoints,
        headPoints,
        headBytes,
        blocks,
        blockBytes,
        corrupt,
        compactions,
        oldest == Long.MAX_VALUE ? 0 : oldest,
        newest == Long.MIN_VALUE ? 0 : newest,
        failure);
  }
}
