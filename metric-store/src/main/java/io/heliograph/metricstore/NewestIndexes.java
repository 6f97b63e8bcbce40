package io.heliograph.metricstore;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.BlockIndex;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.OpenBlock;
import java.util.Comparator;
import java.util.List;

/** Fills the page cache after a start, so that the first queries need not. */
final class NewestIndexes {

  private NewestIndexes() {}

  /** See {@link MetricStore#loadNewestIndexes}. */
  static long load(BlockCatalog catalog, long bytesMax) {
    List<OpenBlock> newestFirst =
        catalog.tenants().stream()
            .flatMap(tenant -> tenant.view().blocks())
            .filter(block -> !block.isEvicted())
            .sorted(Comparator.comparingLong(block -> -block.entry().greatestTimeUnixNanos()))
            .toList();
    long limitBytes = Math.min(bytesMax, catalog.cache().limitBytes());
    long bytes = 0;
    for (int i = 0; i < newestFirst.size() && bytes < limitBytes; i++) {
      bytes += load(newestFirst.get(i).reader(), limitBytes - bytes);
    }
    return bytes;
  }

  private static long load(BlockReader block, long bytesMax) {
    if (!block.retain()) {
      return 0;
    }
    try {
      BlockIndex index = block.index();
      return index.sizeBytes() + index.load(bytesMax);
    } catch (CorruptFileException e) {
      // The first query that needs the page reports it.
      return 0;
    } finally {
      block.release();
    }
  }
}
