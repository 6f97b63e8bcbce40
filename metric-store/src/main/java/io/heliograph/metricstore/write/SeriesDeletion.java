package io.heliograph.metricstore.write;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.index.SeriesFilter;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.BlockSeries;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.OpenBlock;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.state.TenantView;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes a deletion of data points take effect, without rewriting a block.
 *
 * <p>Blocks are immutable, and a rewrite would delay ingestion. So the deletion is only recorded in
 * the catalog: reads then hide its points, and compaction removes them later. The caller runs this
 * class once all earlier points, and no later ones, are in blocks, so that the deletion applies to
 * whole blocks. This class counts the affected series, publishes the deletion, and corrects the
 * time ranges that unsealed generations hold for listing their series.
 *
 * <p>Example: a series has one block from 10:00 to 10:29 and one from 10:30 to 10:59, in an
 * unsealed generation. The points before 10:45 are deleted. The first block has no remaining point
 * of the series, so the series is now listed from 10:30. That is not 10:45, because the range is
 * computed from the bounds in each block, and not from the points.
 *
 * <p>Confined to the checkpoint thread.
 */
final class SeriesDeletion {

  private final Tenant tenant;
  private final PointDeletion deletion;

  /** The series that lose points, by unsealed generation. */
  private final Map<Generation, BitSet> affected = new HashMap<>();

  private long readableSeries;
  private boolean hasFoundCorruption;

  /**
   * @param readableSeries how many series of sealed blocks to read; further blocks are deferred
   */
  SeriesDeletion(Tenant tenant, PointDeletion deletion, long readableSeries) {
    this.readableSeries = readableSeries;
    this.tenant = tenant;
    this.deletion = deletion;
  }

  /**
   * Publishes the deletion, unless it is known to match nothing. Later reads do not see the points.
   * Evicted blocks, a long history and exemplars are too slow to read while frames may be waiting
   * for this thread, so the deletion is assumed to match them. The same holds for a block with a
   * corrupt page, because queries can still read its other pages.
   *
   * @param log the log state to commit with the deletion
   * @return the count, which the caller must finish or abandon
   * @throws IllegalArgumentException if the filter has an invalid regular expression
   */
  SeriesCount publish(BlockCatalog catalog, LogState log) {
    SeriesCount count = new SeriesCount(tenant, deletion);
    try {
      publish(tenant.withBlocks(view -> find(view, count)), catalog, log);
      return count;
    } catch (RuntimeException e) {
      count.abandon();
      throw e;
    }
  }

  private void publish(SeriesCount found, BlockCatalog catalog, LogState log) {
    boolean isUncertain =
        !found.isDone()
            || hasFoundCorruption
            || catalog.inventory().lacksDataOf(tenant.name())
            || (deletion.selectsExemplars()
                && tenant.view().series().stream()
                    .anyMatch(it -> it.block().reader().summary().exemplarCount() > 0));
    if (isUncertain) {
      // Validate the filter before publishing it: it may not have been compiled yet.
      var _ = SeriesFilter.of(deletion.filter(), new Generation(0));
    }
    if (isUncertain || found.result().count() > 0) {
      catalog.delete(tenant, deletion, log);
      boolean ignored = tenant.withBlocks(this::retime);
    }
  }

  private SeriesCount find(TenantView view, SeriesCount count) {
    view.corrupt().stream()
        .filter(entry -> entry.overlaps(deletion.startUnixNanos(), deletion.endUnixNanos()))
        .forEach(entry -> count.addUnread(entry.whyUnread()));
    for (BlockSeries block : view.series()) {
      try {
        find(block, view, count);
      } catch (CorruptFileException e) {
        // Compaction will also find the block and quarantine it.
        hasFoundCorruption = true;
        count.addUnread(String.valueOf(e.getMessage()));
      }
    }
    return count;
  }

  private void find(BlockSeries block, TenantView view, SeriesCount count) {
    if (!deletion.meets(
        block.block().entry().leastTimeUnixNanos(),
        block.block().entry().greatestTimeUnixNanos())) {
      return;
    }
    if (block.generation().isEmpty() && !tryAfford(block.block())) {
      count.defer(block, view.deletionsOf(block.block()));
      return;
    }
    BitSet ofGeneration =
        block
            .generation()
            .map(generation -> affected.computeIfAbsent(generation, absent -> new BitSet()))
            .orElseGet(BitSet::new);
    count.add(block, view.deletionsOf(block.block()), ofGeneration::set);
  }

  private boolean tryAfford(OpenBlock sealed) {
    if (sealed.isEvicted()) {
      return false;
    }
    readableSeries -= sealed.reader().summary().seriesCount();
    return readableSeries >= 0;
  }

  /** Shrinks the series' time ranges, so that they are not listed for times without points. */
  private boolean retime(TenantView view) {
    affected.forEach((generation, series) -> {
      try {
        retime(view, generation, series);
      } catch (CorruptFileException e) {
        // A range that is too wide loses no points, whereas a failure would stop all checkpoints.
      }
    });
    return true;
  }

  private void retime(TenantView view, Generation generation, BitSet series) {
    long[] minTimes = new long[series.length()];
    long[] maxTimes = new long[series.length()];
    Arrays.fill(minTimes, Long.MAX_VALUE);
    Arrays.fill(maxTimes, Long.MIN_VALUE);
    for (BlockSeries block : view.series()) {
      if (block.generation().filter(generation::equals).isPresent()) {
        widen(series, block, block.deletedBy(view.deletionsOf(block.block())), minTimes, maxTimes);
      }
    }
    generation.retime(
        series,
        minTimes,
        maxTimes,
        () ->
            tenant.view().generations().stream()
                .filter(each -> each.generation() == generation)
                .flatMap(GenerationView::buffers));
  }

  private static void widen(
      BitSet selected, BlockSeries block, DeletedPoints deleted, long[] minTimes, long[] maxTimes) {
    boolean ignored =
        block.forEach((index, series, first, last) -> {
          if (selected.get(series) && !deleted.hasAll(series, first, last)) {
            minTimes[series] = Math.min(minTimes[series], first);
            maxTimes[series] = Math.max(maxTimes[series], last);
          }
          return true;
        });
  }
}
