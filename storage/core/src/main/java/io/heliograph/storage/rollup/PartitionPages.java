package io.heliograph.storage.rollup;

import com.google.common.collect.Range;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.StripeView;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The written pages of a partition in one snapshot.
 *
 * @param uncommitted the pages after the partition's last commit
 */
public record PartitionPages(PartitionReader partition, List<UncommittedPage> uncommitted) {

  /** The committed pages alone. */
  public static PartitionPages committed(PartitionReader partition) {
    return new PartitionPages(partition, List.of());
  }

  /** All partitions of a snapshot, newest first. */
  public static List<PartitionPages> of(SearchSnapshot snapshot) {
    Map<Path, PartitionPages> open = new HashMap<>();
    for (StripeView.UncommittedPages each : snapshot.uncommitted()) {
      open.put(each.partition().directory(), new PartitionPages(each.partition(), each.pages()));
    }
    return Stream.concat(
            snapshot.partitions().stream()
                .filter(each -> !open.containsKey(each.directory()))
                .map(PartitionPages::committed),
            open.values().stream())
        .sorted(Comparator.comparingLong(each -> -each.partition.id().startOffset()))
        .toList();
  }

  public Path directory() {
    return partition.directory();
  }

  /** Whether the partition may have a row, or a thinned one, in a range. */
  public boolean meets(TimeRange range) {
    PartitionState state = partition.state();
    return range.meets(state.minTimeUnixNanos(), state.maxTimeUnixNanos())
        || partition.thinnedIn(range.startUnixNanos(), range.lastUnixNanos()).isPresent()
        || uncommitted.stream()
            .map(UncommittedPage::summary)
            .anyMatch(page -> range.meets(page.minTimeUnixNanos(), page.maxTimeUnixNanos()));
  }

  /** The times of the committed rows, including those that thinning has removed. */
  Range<Long> times() {
    PartitionState state = partition.state();
    long last = state.maxTimeUnixNanos();
    Range<Long> stored = Range.closed(Math.min(state.minTimeUnixNanos(), last), last);
    return partition
        .thinnedIn(Long.MIN_VALUE, Long.MAX_VALUE)
        .map(
            thinned -> stored.span(Range.closed(thinned.firstUnixNanos(), thinned.lastUnixNanos())))
        .orElse(stored);
  }

  /** The pages that can contain a match, in the order of the file. */
  public List<PageAddress> pages(Candidates candidates) {
    return Stream.concat(
            partition.candidates(candidates, Long.MIN_VALUE, Long.MAX_VALUE).stream(),
            uncommitted.stream()
                .filter(page -> page.canMatch(candidates))
                .map(UncommittedPage::address))
        .sorted(Comparator.comparingLong(PageAddress::offset))
        .toList();
  }
}
