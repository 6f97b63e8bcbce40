package io.heliograph.storage.partition.maintenance;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seals a partition after merging the small pages that its checkpoints wrote. Pages are merged if
 * they have the same tally keys, and one such group is in memory at a time.
 *
 * <p>Example: an hour has 60 checkpoints, which each wrote a page for the services A and B. The
 * sealed partition has one page for A and one for B, or more if the merger limits their size.
 *
 * <p>A merged page has rows of the whole partition, so no deletion's frame may lie within that.
 *
 * @param progress runs before each page, and may throw to cancel
 */
public record MergingSealer(Function<PageSink, PageMerger> mergers, Runnable progress) {

  private static final Logger LOG = LoggerFactory.getLogger(MergingSealer.class);

  /**
   * As {@link PartitionSealer#seal}. Keeps the small pages if one is corrupt or the disk is full.
   */
  public SealedPartition seal(
      LivePartition partition, String signal, String tenant, long nowUnixNanos) {
    Path copy = PartitionFiles.rewritten(partition.directory());
    try {
      if (write(
          partition.reader(),
          copy,
          merged -> PartitionSealer.seal(merged, signal, tenant, nowUnixNanos))) {
        return PartitionSealer.replace(partition);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot seal partition: " + partition.directory(), e);
    }
    return PartitionSealer.seal(partition, signal, tenant, nowUnixNanos);
  }

  /** Returns whether it has written a merged copy. */
  private boolean write(
      PartitionReader closed, Path copy, Function<LivePartition, SealedPartition> sealer)
      throws IOException {
    try {
      List<PageGroup> groups = groups(closed);
      if (!groups.isEmpty()) {
        PartitionRewriter.merge(closed, copy, groups, mergers, progress, sealer);
      }
      return !groups.isEmpty();
    } catch (StorageException e) {
      LOG.warn("cannot merge the pages of {}; it will take more space", closed.directory(), e);
      FileLinks.deleteTree(copy);
      return false;
    }
  }

  /** The groups of several pages, each in log order. */
  private static List<PageGroup> groups(PartitionReader closed) {
    Function<PageAddress, RowCounts> tallies = closed.pageTallies();
    Map<Set<Bytes>, List<PageAddress>> groups = new LinkedHashMap<>();
    closed.pages().stream()
        .sorted(
            Comparator.comparingLong((PageAddress page) -> page.summary().minLogOffset())
                .thenComparingLong(PageAddress::offset))
        .forEach(page ->
            groups
                .computeIfAbsent(tallies.apply(page).rowsByKey().keySet(), _ -> new ArrayList<>())
                .add(page));
    return groups.values().stream()
        .filter(pages -> pages.size() > 1)
        .map(pages -> new PageGroup(pages, page -> RowSet.all(page.rowCount())))
        .toList();
  }
}
