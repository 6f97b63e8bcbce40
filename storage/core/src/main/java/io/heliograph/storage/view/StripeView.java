package io.heliograph.storage.view;

import io.heliograph.storage.UnitSize;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.RefCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One stripe's partitions and live rows at one moment. Reference-counted, starting with the
 * publisher's reference. It retains each partition and live page until its own last reference is
 * released. Immutable, thread-safe.
 */
public final class StripeView {

  /** Pages of a live partition that its committed index does not contain yet. */
  public record UncommittedPages(PartitionReader partition, List<UncommittedPage> pages) {
    public UncommittedPages {
      pages = List.copyOf(pages);
    }
  }

  private final SealedReaders sealed;
  private final List<PartitionReader> partitions;
  private final Optional<UncommittedPages> uncommitted;
  private final List<LiveSource> live;
  private final int logPartition;
  private final long applied;
  private final RefCount leases = new RefCount(this::releaseAll);

  /**
   * Retains all given readers and rows. The caller must hold a reference to each.
   *
   * @param applied exclusive end of the tenant's frames whose rows are all in the view
   * @param partitions the unsealed partitions
   * @param live rows whose pages are not being cleared now
   */
  public StripeView(
      int logPartition,
      long applied,
      SealedReaders sealed,
      List<PartitionReader> partitions,
      Optional<UncommittedPages> uncommitted,
      List<? extends LiveSource> live) {
    this.logPartition = logPartition;
    this.applied = applied;
    this.sealed = sealed;
    this.partitions = List.copyOf(partitions);
    this.uncommitted = uncommitted;
    List<LiveSource> retained = new ArrayList<>(live);
    retained.removeIf(rows -> !rows.tryRetain());
    this.live = List.copyOf(retained);
    sealed.retain();
    this.partitions.forEach(PartitionReader::retain);
    uncommitted.ifPresent(pages -> pages.partition().retain());
  }

  private void releaseAll() {
    live.forEach(LiveSource::release);
    uncommitted.ifPresent(pages -> pages.partition().release());
    partitions.forEach(PartitionReader::release);
    sealed.release();
  }

  public boolean tryRetain() {
    return leases.tryRetain();
  }

  public void release() {
    leases.release();
  }

  public int logPartition() {
    return logPartition;
  }

  /**
   * The exclusive end of the frames whose rows are all in the view. Later rows may be present too.
   */
  public long applied() {
    return applied;
  }

  public void forEachPartition(Consumer<PartitionReader> visitor) {
    sealed.partitions().forEach(visitor);
    partitions.forEach(visitor);
  }

  public Optional<UncommittedPages> uncommitted() {
    return uncommitted;
  }

  public List<LiveSource> live() {
    return live;
  }

  public Stream<UnitSize> partitionSizes() {
    return Stream.concat(
        sealed.partitions().stream()
            .map(each -> new UnitSize(each.state().frames().maxUnixNanos(), each.sizeBytes())),
        partitions.stream().map(each -> new UnitSize(Long.MAX_VALUE, each.sizeBytes())));
  }

  public StorageTotals storageTotals() {
    StorageTotals totals = sealed.storageTotals();
    for (PartitionReader partition : partitions) {
      totals = totals.plus(StorageTotals.of(partition));
    }
    for (UncommittedPage page : uncommitted.map(UncommittedPages::pages).orElse(List.of())) {
      totals = totals.plus(page.summary());
    }
    for (LiveSource rowsInMemory : live) {
      totals = totals.plus(rowsInMemory.summary());
    }
    return totals;
  }
}
