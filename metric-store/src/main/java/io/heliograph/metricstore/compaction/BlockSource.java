package io.heliograph.metricstore.compaction;

import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.PointScan;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import java.util.stream.IntStream;

/** A sealed block as a merge source. Confined to one thread. */
final class BlockSource implements MergeSource {

  private final PointScan scan;
  private int lastMetric = -1;
  private PointShape shape = PointShape.NUMBER;

  BlockSource(BlockReader block) {
    scan = PointScan.forMerge(block);
  }

  @Override
  public SeriesIndex index() {
    return scan.index();
  }

  @Override
  public IntStream series() {
    return IntStream.range(0, scan.index().seriesCount());
  }

  @Override
  public SeriesPoints read(int series) {
    int metric = scan.index().ordinal(PartKind.METRIC, series);
    if (metric != lastMetric) {
      shape = PointShape.of(SeriesParts.type(scan.index().part(PartKind.METRIC, metric)));
      lastMetric = metric;
    }
    return scan.read(series, shape, true);
  }
}
