package io.heliograph.storage.search;

import io.heliograph.base.log.LogEnds;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.view.LiveSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Selects the pages that must be read to count their rows: live pages, pages without a tally, and
 * pages with rows outside the range or from a partly applied frame. The tallies of all other pages
 * go to a callback.
 *
 * @param applied the fully applied frames
 * @param tallies receives tallies that cover each row once; one tally may cover many pages
 */
record UntalliedPages(TimeRange range, LogEnds applied, Consumer<RowCounts> tallies)
    implements PageSelector {

  @Override
  public List<PageAddress> pages(PartitionReader partition) {
    return partition.tally(
        range.startUnixNanos(), range.lastUnixNanos(), page -> isWhole(partition, page), tallies);
  }

  @Override
  public boolean choose(PartitionReader partition, UncommittedPage page) {
    if (page.tally().rowCount() == 0 || !isWhole(partition, page.summary())) {
      return true;
    }
    tallies.accept(page.tally());
    return false;
  }

  @Override
  public boolean choose(LiveSource rows) {
    return true;
  }

  private boolean isWhole(PartitionReader partition, PageSummary page) {
    return range.covers(page) && page.maxLogOffset() < applied.end(partition.id().logPartition());
  }
}
