package io.heliograph.storage.rollup;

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
    Map<Path, PartitionPages> all = new HashMap<>();
    snapshot.partitions().forEach(each -> all.put(each.directory(), committed(each)));
    for (StripeView.UncommittedPages open : snapshot.uncommitted()) {
      all.put(open.partition().directory(), new PartitionPages(open.partition(), open.pages()));
    }
    return all.values().stream()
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
