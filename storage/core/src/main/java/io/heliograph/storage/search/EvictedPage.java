package io.heliograph.storage.search;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import org.jspecify.annotations.Nullable;

/** A page of an evicted partition that a scan has reached. Thread-safe. */
final class EvictedPage implements PageScan.PageStep {

  private final PartitionReader partition;
  private final PageAddress address;
  private final SearchBudget budget;

  /** The page's entry in the read-ahead queue of the most recent scan that includes it. */
  private volatile QueueEntry queueEntry;

  private record QueueEntry(ReadAhead readAhead, ReadAhead.Page page) {}

  EvictedPage(
      PartitionReader partition, PageAddress address, SearchBudget budget, ReadAhead ahead) {
    this.partition = partition;
    this.address = address;
    this.budget = budget;
    this.queueEntry = queueEntry(ahead, new ReadAhead.Page(partition, address));
  }

  private static QueueEntry queueEntry(ReadAhead readAhead, ReadAhead.Page page) {
    readAhead.add(page);
    return new QueueEntry(readAhead, page);
  }

  /** Queues the page in another scan's read-ahead. */
  void lineUp(ReadAhead readAhead) {
    queueEntry = queueEntry(readAhead, new ReadAhead.Page(partition, address));
  }

  /** Records that the scan has returned this page. */
  void given() {
    QueueEntry current = queueEntry;
    current.readAhead().given(current.page());
  }

  @Override
  public PageSummary summary() {
    return address.summary();
  }

  @Override
  public PageKey key() {
    return new PageKey.Written(partition.pageFile(), address.offset());
  }

  @Override
  public int logPartition() {
    return partition.id().logPartition();
  }

  @Override
  public boolean isEvicted() {
    return true;
  }

  @Override
  public PageReader open() {
    QueueEntry current = queueEntry;
    current.readAhead().opened(current.page());
    budget.pageDecoded();
    return partition.open(address, budget);
  }

  /** Like a local page, the same page is equal in all scans of a search. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EvictedPage page && key().equals(page.key());
  }

  @Override
  public int hashCode() {
    return key().hashCode();
  }
}
