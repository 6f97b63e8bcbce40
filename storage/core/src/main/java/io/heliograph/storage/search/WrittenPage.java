package io.heliograph.storage.search;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A page of a local page file that a scan has reached. Thread-safe. */
final class WrittenPage implements PageScan.PageStep {

  private final PartitionReader partition;
  private final PageAddress address;
  private final Function<PageAddress, RowCounts> tallies;
  private final BiPredicate<PageAddress, Candidates> index;
  private final SearchBudget budget;
  private final ColumnCache cache;

  WrittenPage(
      PartitionReader partition,
      PageAddress address,
      Function<PageAddress, RowCounts> tallies,
      BiPredicate<PageAddress, Candidates> index,
      SearchBudget budget,
      ColumnCache cache) {
    this.partition = partition;
    this.address = address;
    this.tallies = tallies;
    this.index = index;
    this.budget = budget;
    this.cache = cache;
  }

  @Override
  public PageSummary summary() {
    return address.summary();
  }

  @Override
  public RowCounts tally() {
    return tallies.apply(address);
  }

  @Override
  public boolean canMatch(Candidates candidates) {
    return index.test(address, candidates);
  }

  @Override
  public PageKey key() {
    return new PageKey.Written(partition.pageFile(), address.offset());
  }

  @Override
  public Optional<PageLocation> location() {
    return Optional.of(new PageLocation(partition.directory(), address));
  }

  @Override
  public int logPartition() {
    return partition.id().logPartition();
  }

  @Override
  public PageReader open() {
    budget.pageDecoded();
    return partition.open(address, budget, cache);
  }

  /** The same page is equal in all scans of a search. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof WrittenPage page && key().equals(page.key());
  }

  @Override
  public int hashCode() {
    return key().hashCode();
  }
}
