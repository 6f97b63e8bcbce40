package io.heliograph.storage.usage;

import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.PageSelector;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.LiveSource;
import java.util.List;

/**
 * Selects all pages with rows in a range, and sums their sizes. A partition's index size is divided
 * among its pages in proportion to their lengths. Confined to the searching thread.
 */
final class WeighedPages implements PageSelector {

  private final TimeRange range;
  private int count;
  private long rows;
  private double sizeBytes;
  private boolean isCut;

  WeighedPages(TimeRange range) {
    this.range = range;
  }

  @Override
  public List<PageAddress> pages(PartitionReader partition) {
    List<PageAddress> all = partition.candidates(Candidates.ALL, Long.MIN_VALUE, Long.MAX_VALUE);
    double indexFactor =
        (double) partition.sizeBytes() / all.stream().mapToLong(PageAddress::length).sum();
    List<PageAddress> chosen = all.stream().filter(page -> meets(page.summary())).toList();
    chosen.forEach(page -> add(page.summary(), indexFactor * page.length()));
    return chosen;
  }

  @Override
  public boolean choose(PartitionReader partition, UncommittedPage page) {
    add(page.summary(), page.address().length());
    return true;
  }

  @Override
  public boolean choose(LiveSource live) {
    add(live.summary(), 0);
    return true;
  }

  private boolean meets(PageSummary page) {
    return range.meets(page.minTimeUnixNanos(), page.maxTimeUnixNanos());
  }

  private void add(PageSummary page, double bytes) {
    count++;
    rows += page.rowCount();
    sizeBytes += bytes;
    isCut |= !range.covers(page);
  }

  int count() {
    return count;
  }

  /** The estimated disk usage of this many of the rows. */
  double sizeBytes(long rowCount) {
    return rows == 0 ? 0 : sizeBytes * rowCount / rows;
  }

  boolean isCut() {
    return isCut;
  }
}
