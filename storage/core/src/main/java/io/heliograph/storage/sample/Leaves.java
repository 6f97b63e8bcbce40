package io.heliograph.storage.sample;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.PendingSummaries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Samples the pages of partitions. Decoding all columns of a page costs more than the rest of the
 * sample, so lanes choose the rows while their page is in memory. Thread-safe.
 *
 * @param rows the rows that a leaf represents, unless its partition ends first
 */
record Leaves(Sampler sampler, long rows, PendingSummaries<Selection> pending) {

  /** The sample of a full leaf has this many rows, and about as many more by their boosts. */
  private static final int BASE_ROWS = 8_192;

  /** A run of long rows is full at this size instead, because it is built in memory. */
  static final long FULL_BYTES = ProcessBudget.OF_THIS_PROCESS.pendingSummariesBytes() / 2;

  /** Smaller pages come from quiet tenants, whose selections would wait in memory for hours. */
  private static final int PENDING_PAGES_MAX = 512;

  /** See {@link Inclusion}. */
  int shift() {
    return Math.max(1, Math.getExponent((double) rows / BASE_ROWS));
  }

  void summarize(NewPage page) {
    int rowCount = page.address().summary().rowCount();
    if (rowCount >= rows / PENDING_PAGES_MAX) {
      pending.add(
          page,
          () -> select(page.columns()),
          // The pool already assumes 16 bytes per row of the page.
          selection -> Math.max(0, selection.sizeBytes() - 16L * rowCount));
    }
  }

  private Selection select(PageReader page) {
    return Selection.of(sampler, page, sampler.boosts(page), shift());
  }

  /**
   * Writes the next leaf of a partition; empty if it has to wait for more rows.
   *
   * @param previous the partition's leaves
   * @param pages all of its pages, in the order of the file
   * @throws io.heliograph.base.file.CorruptFileException if a page is corrupt or unavailable
   */
  Optional<Run> writeNext(
      RunDirectory files, PartitionReader partition, List<Run> previous, List<PageAddress> pages)
      throws IOException {
    Coverage coverage = RunTree.coverage(previous);
    long endOffset = coverage.endOffset();
    List<PageAddress> rest = pages.stream().filter(page -> page.offset() >= endOffset).toList();
    PartitionState state = partition.state();
    if (!state.isClosed()
        && rest.stream().mapToLong(page -> page.summary().rowCount()).sum() < rows) {
      return Optional.empty();
    }
    Run.Extent extent = Run.Extent.NONE;
    List<Selection> parts = new ArrayList<>();
    long sizeBytes = 0;
    while (parts.size() < rest.size() && extent.rows() < rows && sizeBytes < FULL_BYTES) {
      PageAddress page = rest.get(parts.size());
      parts.add(
          pending
              .get(partition.directory(), page)
              .orElseGet(() -> select(partition.open(page, DecodeMeter.NONE))));
      sizeBytes += parts.getLast().sizeBytes();
      coverage = coverage.with(page);
      extent = extent.plus(Run.Extent.of(page.summary()));
    }
    if (state.isClosed() && parts.size() == rest.size()) {
      coverage =
          new Coverage(coverage.endOffset(), coverage.fingerprint(), RunTree.revision(state));
      // A last leaf without rows still needs its place in the log order.
      extent = extent.plus(new Run.Extent(0, Long.MAX_VALUE, Long.MIN_VALUE, state.endOffset()));
    }
    Run.Source source = new Run.Source(partition.directory(), RunTree.lastId(previous), coverage);
    Run leaf = files.write(shift(), extent, Optional.of(source), List.of(), parts);
    pending.removeThrough(
        partition.directory(), coverage.revision() != 0 ? Long.MAX_VALUE : coverage.endOffset());
    return Optional.of(leaf);
  }
}
