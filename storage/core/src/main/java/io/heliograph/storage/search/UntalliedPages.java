package io.heliograph.storage.search;

import io.heliograph.storage.LogEnds;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.Tally;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.view.LiveSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * The pages whose rows must be read to be counted: live pages, pages without a tally, and pages
 * with a row that is out of the range or of a frame that isn't applied as a whole. The tallies of
 * all others are given away.
 *
 * @param applied the frames whose rows are all there
 * @param tallies takes each row once, those of many pages together
 */
record UntalliedPages(TimeRange range, LogEnds applied, Consumer<Tally> tallies)
    implements PageChoice {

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
