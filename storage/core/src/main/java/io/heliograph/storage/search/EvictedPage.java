package io.heliograph.storage.search;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import org.jspecify.annotations.Nullable;

/** A page of an evicted partition that a scan came to. Thread-safe. */
final class EvictedPage implements PageScan.PageStep {

  private final PartitionReader partition;
  private final PageAddress address;
  private final SearchBudget budget;

  /** Its place in the read-ahead of the scan that has it queued, or had it last. */
  private volatile Place place;

  private record Place(ReadAhead readAhead, ReadAhead.Page page) {}

  EvictedPage(
      PartitionReader partition, PageAddress address, SearchBudget budget, ReadAhead ahead) {
    this.partition = partition;
    this.address = address;
    this.budget = budget;
    this.place = place(ahead, new ReadAhead.Page(partition, address));
  }

  private static Place place(ReadAhead readAhead, ReadAhead.Page page) {
    readAhead.add(page);
    return new Place(readAhead, page);
  }

  /** Another scan will come to it. */
  void lineUp(ReadAhead readAhead) {
    place = place(readAhead, new ReadAhead.Page(partition, address));
  }

  /** The scan has come to it. */
  void given() {
    Place now = place;
    now.readAhead().given(now.page());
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
    Place now = place;
    now.readAhead().opened(now.page());
    budget.pageDecoded();
    return partition.open(address, budget);
  }

  /** Equality as for a local page: the same in all scans of a search. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EvictedPage page && key().equals(page.key());
  }

  @Override
  public int hashCode() {
    return key().hashCode();
  }
}
