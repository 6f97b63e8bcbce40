package io.heliograph.storage.rollup;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.remote.RemoteReadException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the rollups of some kinds. New pages were summarized when they were written. Any other
 * page is opened once for all kinds, so that they share its decoded columns. Confined to one thread
 * at a time.
 */
final class KindUpdater implements RollupUpdater {

  private static final Logger LOG = LoggerFactory.getLogger(KindUpdater.class);

  /** After a failed object read, evicted partitions are skipped for this many updates. */
  private static final int REMOTE_RETRY_UPDATES = 60;

  /**
   * Each batch encodes its slices again, and queries add the pending pages themselves. While a
   * partition grows, its pending pages therefore wait for this many updates, or until they take
   * this share of their memory limit.
   */
  private static final int WAITS_MAX = 8;

  private static final double PENDING_SHARE_MAX = 0.25;

  private record Waiting(Revision revision, int updates) {}

  /** Changes whenever the pages of a partition do. */
  private record Revision(PartitionState state, int uncommittedPages) {
    static Revision of(PartitionPages pages) {
      return new Revision(pages.partition().state(), pages.uncommitted().size());
    }
  }

  private final List<KindRollups<?>> kinds;
  private final RowTimes times;

  /** The revision of each partition when it last needed no more work, by directory. */
  private final Map<Path, Revision> current = new HashMap<>();

  private final Map<Path, Waiting> waiting = new HashMap<>();

  /** The remaining updates in which a tenant's evicted partitions are skipped. */
  private final Multiset<String> remotePauses = HashMultiset.create();

  private long rowsLeft;

  KindUpdater(List<KindRollups<?>> kinds, RowTimes times) {
    this.kinds = kinds;
    this.times = times;
  }

  List<KindRollups<?>> kinds() {
    return kinds;
  }

  @Override
  public void retain(Set<String> tenants, Set<Path> partitions) throws IOException {
    current.keySet().retainAll(partitions);
    waiting.keySet().retainAll(partitions);
    remotePauses.retainAll(tenants);
    for (KindRollups<?> kind : kinds) {
      kind.retain(partitions);
    }
  }

  @Override
  public boolean update(TenantPages pages) throws IOException {
    for (KindRollups<?> kind : kinds) {
      kind.deleteUnreadable(current::remove);
    }
    rowsLeft = UPDATE_ROWS;
    boolean isRemotePaused = remotePauses.remove(pages.tenant());
    List<PartitionPages> behind =
        pages.partitions().stream()
            .filter(each -> !Revision.of(each).equals(current.get(each.directory())))
            .filter(each -> !(isRemotePaused && each.partition().isEvicted()))
            .sorted(Comparator.comparing(each -> each.partition().isEvicted()))
            .toList();
    try {
      for (PartitionPages partition : behind) {
        if (rowsLeft <= 0 || !update(partition)) {
          return true;
        }
        if (!waiting.containsKey(partition.directory())) {
          current.put(partition.directory(), Revision.of(partition));
        }
      }
    } catch (CorruptFileException e) {
      LOG.warn("cannot summarize an evicted partition; retrying later: {}", e.toString());
      remotePauses.add(pages.tenant(), REMOTE_RETRY_UPDATES);
    }
    return false;
  }

  /**
   * Returns whether the partition needs no more work in this update.
   *
   * @throws CorruptFileException if the object store is unavailable
   */
  private boolean update(PartitionPages partition) throws IOException {
    Waiting waited = waiting.remove(partition.directory());
    List<KindRollups<?>> behind = new ArrayList<>();
    for (KindRollups<?> kind : kinds) {
      if (partition.partition().isThinned()) {
        // Queries read its frozen rollups. One of the remaining rows would have low counts.
        kind.delete(partition.directory());
      } else if (!kind.isWhole(partition.partition())) {
        behind.add(kind);
      }
    }
    try {
      boolean isDone = behind.isEmpty() || extend(partition, behind, waited);
      if (isDone && partition.partition().state().isClosed()) {
        removePending(partition, Long.MAX_VALUE);
      }
      return isDone;
    } catch (CorruptFileException e) {
      if (RemoteReadException.isCauseOf(e)) {
        throw e;
      }
      LOG.warn("cannot summarize a partition with a corrupt index: {}", e.toString());
      return true;
    }
  }

  private boolean extend(
      PartitionPages partition, List<KindRollups<?>> behind, @Nullable Waiting waited)
      throws IOException {
    List<PageAddress> pages = partition.pages(Candidates.ALL);
    List<KindBuilder<?>> builders = new ArrayList<>();
    for (KindRollups<?> kind : behind) {
      builders.add(KindBuilder.resume(kind, partition, pages));
    }
    if (canWait(partition, waited)
        && builders.stream().allMatch(builder -> pages.stream().noneMatch(builder::needsFile))) {
      waiting.put(
          partition.directory(),
          new Waiting(Revision.of(partition), waited == null ? 1 : waited.updates + 1));
      return true;
    }
    Iterator<PageAddress> remaining = pages.iterator();
    long lastOffset = -1;
    while (remaining.hasNext() && rowsLeft > 0) {
      PageAddress address = remaining.next();
      lastOffset = address.offset();
      rowsLeft -=
          add(partition.partition(), address, builders, times) ? address.summary().rowCount() : 0;
    }
    for (KindBuilder<?> builder : builders) {
      builder.publish(!remaining.hasNext());
    }
    removePending(partition, lastOffset);
    return !remaining.hasNext();
  }

  private boolean canWait(PartitionPages partition, @Nullable Waiting waited) {
    return !partition.partition().state().isClosed()
        && (waited == null
            || (waited.updates < WAITS_MAX && !waited.revision.equals(Revision.of(partition))))
        && kinds.stream().allMatch(kind -> kind.pending().usedShare() < PENDING_SHARE_MAX);
  }

  private void removePending(PartitionPages partition, long lastOffset) {
    kinds.forEach(kind -> kind.pending().removeThrough(partition.directory(), lastOffset));
  }

  /** Adds a page to all builders, and returns whether it had rows to summarize. */
  static boolean add(
      PartitionReader partition,
      PageAddress address,
      List<KindBuilder<?>> builders,
      RowTimes times) {
    Supplier<PageReader> page = Suppliers.memoize(() -> partition.open(address, DecodeMeter.NONE));
    boolean isRead = false;
    for (KindBuilder<?> builder : builders) {
      isRead |= builder.add(address, page, times);
    }
    return isRead;
  }

  @Override
  public void save() throws IOException {
    for (KindRollups<?> kind : kinds) {
      kind.save();
    }
  }
}
