package io.heliograph.metricstore.block;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import org.junit.jupiter.api.Test;

class PointScanTest {

  private static final String BLOCK = "/format/v14/tenant/0000000000000002.block";

  private final PageCache cache = new PageCache(1 << 20);

  /** A long-range scan reads more blocks than fit in memory. */
  @Test
  void series_withoutExemplars_isReadWithoutTheirIndex() throws IOException {
    BlockReader reader = open();
    BitSet having = reader.exemplarIndex().seriesRows();
    int row = having.nextClearBit(0);
    reader.dropIndex();
    reader.index().load(Long.MAX_VALUE);
    long bytesOfIndex = cache.sizeBytes();
    byte[] metric =
        reader.index().part(PartKind.METRIC, reader.index().ordinal(PartKind.METRIC, row));
    PointShape shape = PointShape.of(SeriesParts.metric(metric).type());
    assertThat(new PointScan(reader).read(row, shape, true).size()).isPositive();
    assertThat(cache.sizeBytes()).isEqualTo(bytesOfIndex);
    reader.release();
  }

  /** Blocks are merged again and again, and their exemplars take more memory than all else. */
  @Test
  void exemplars_readByAMerge_doNotStayInMemory() throws IOException {
    BlockReader reader = open();
    reader.index();
    long bytesBefore = cache.sizeBytes();
    byte[] exemplar = PointScan.forMerge(reader).exemplar(0);
    assertThat(cache.sizeBytes()).isEqualTo(bytesBefore);
    assertThat(new PointScan(reader).exemplar(0)).isEqualTo(exemplar);
    assertThat(cache.sizeBytes()).isGreaterThan(bytesBefore);
    reader.release();
  }

  private BlockReader open() throws IOException {
    Path path = FaultFileSystem.create().path("/block");
    try (InputStream block = PointScanTest.class.getResourceAsStream(BLOCK)) {
      Files.write(path, requireNonNull(block, BLOCK).readAllBytes());
    }
    return BlockReader.open(path, cache);
  }
}
