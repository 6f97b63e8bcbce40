package io.heliograph.storage.sample;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.remote.RemoteReadException;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.rollup.RollupUpdater;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the runs of one tenant up to date. Any thread may read and reject runs; one thread at a
 * time changes them.
 */
final class TenantSample {

  private static final Logger LOG = LoggerFactory.getLogger(TenantSample.class);

  /** A tenant with few rows still needs a sample if it has this many partitions to open. */
  private static final int PARTITIONS_MIN = 256;

  /** Limits an update's time for small partitions, each of which may need downloads. */
  private static final int UPDATE_LEAVES = 64;

  private final RunDirectory files;
  private final Leaves leaves;
  private final RunMerges merges;
  private volatile RunTree tree;
  private volatile boolean hasUnreadable;

  /** The partitions whose sample ends before corrupt data, with their state at that time. */
  private final Map<Path, PartitionState> corrupt = new HashMap<>();

  TenantSample(RunDirectory files, Leaves leaves) throws IOException {
    this.files = files;
    this.leaves = leaves;
    this.merges = new RunMerges(files, Math.max(1, leaves.rows() >> leaves.shift()));
    this.tree = files.load();
  }

  RunDirectory files() {
    return files;
  }

  long baseRows() {
    return merges.baseRows();
  }

  /** The runs that a query of some partitions can use. */
  RunTree matching(List<PartitionPages> partitions) {
    return tree.matching(partitions, _ -> false, hasUnreadable);
  }

  /** Has the next update replace a run that a query could not read. */
  void reject(Run run, Object reason) {
    files.reject(run, reason);
    hasUnreadable = true;
  }

  boolean hasUnreadable() {
    return hasUnreadable;
  }

  private static long rows(PartitionPages partition) {
    return partition.partition().state().rows()
        + partition.uncommitted().stream().mapToLong(page -> page.summary().rowCount()).sum();
  }

  /** Whether some partitions are too many or too large for an estimate to scan. */
  static boolean needsSample(List<PartitionPages> partitions, Leaves leaves) {
    return partitions.size() >= PARTITIONS_MIN
        || partitions.stream().mapToLong(TenantSample::rows).sum() >= leaves.rows();
  }

  /** Deletes the stale and unreadable runs, and returns the partitions that have lost leaves. */
  List<Path> deleteStale(List<PartitionPages> partitions, Set<Path> changed) throws IOException {
    boolean hadUnreadable = hasUnreadable;
    hasUnreadable = false;
    RunTree matching = tree.matching(partitions, path -> !changed.contains(path), hadUnreadable);
    if (matching.roots().equals(tree.roots())) {
      return List.of();
    }
    List<Run> stale = new ArrayList<>(tree.all());
    stale.removeAll(Set.copyOf(matching.all()));
    for (Run run : stale) {
      files.delete(run);
    }
    tree = matching;
    return stale.stream().flatMap(run -> run.source.stream()).map(Run.Source::partition).toList();
  }

  /**
   * Samples the partitions that are behind, unless the tenant is too small.
   *
   * @param finished receives those that need no more work until they change
   * @return whether it has stopped early
   */
  boolean addLeaves(
      List<PartitionPages> all, List<PartitionPages> behind, Consumer<PartitionReader> finished)
      throws IOException {
    if (!needsSample(all, leaves)) {
      behind.stream()
          .filter(each -> each.partition().state().isClosed())
          .forEach(each -> leaves.pending().removeThrough(each.directory(), Long.MAX_VALUE));
      return false;
    }
    List<Run> added = new ArrayList<>();
    try {
      for (PartitionPages partition : behind) {
        if (isBehind(partition)) {
          addLeaves(partition, added);
        }
        if (isFull(added)) {
          return true;
        }
        finished.accept(partition.partition());
      }
      return false;
    } finally {
      tree = added.isEmpty() ? tree : tree.with(added);
    }
  }

  private boolean isBehind(PartitionPages partition) {
    // A sample's pages mix the rows of partitions, and must have one log position each.
    return partition.partition().id().logPartition() == 0
        && tree.endOffset(partition.directory()) != Coverage.WHOLE
        && rows(partition) > 0
        && !partition.partition().state().equals(corrupt.get(partition.directory()));
  }

  private static boolean isFull(List<Run> added) {
    return added.size() >= UPDATE_LEAVES
        || added.stream().mapToLong(run -> run.header.extent().rows()).sum()
            >= RollupUpdater.UPDATE_ROWS;
  }

  private void addLeaves(PartitionPages pages, List<Run> added) throws IOException {
    PartitionReader partition = pages.partition();
    List<Run> chain = new ArrayList<>(tree.leavesOf(pages.directory()));
    try {
      List<PageAddress> all = pages.pages(Candidates.ALL);
      if (!RunTree.coverage(chain).isPrefixOf(all)) {
        reject(chain.getFirst(), "another server has written the pages of the evicted partition");
        return;
      }
      while (!isFull(added) && RunTree.coverage(chain).revision() == 0) {
        Optional<Run> leaf = leaves.writeNext(files, partition, chain, all);
        if (leaf.isEmpty()) {
          return;
        }
        chain.add(leaf.get());
        added.add(leaf.get());
      }
    } catch (CorruptFileException e) {
      if (RemoteReadException.isCauseOf(e)) {
        throw e;
      }
      LOG.warn("a sample ends before corrupt data; queries scan the rest: {}", e.toString());
      corrupt.put(pages.directory(), partition.state());
      leaves.pending().removeThrough(pages.directory(), Long.MAX_VALUE);
    }
  }

  /** Returns whether more merges are left. */
  boolean merge() throws IOException {
    long rows = 0;
    for (List<Run> next = merges.next(tree.roots());
        !next.isEmpty();
        next = merges.next(tree.roots())) {
      if (rows >= RollupUpdater.UPDATE_ROWS / 8) {
        return true;
      }
      Optional<Run> parent = merges.merge(next);
      if (parent.isEmpty()) {
        hasUnreadable = true;
        return true;
      }
      tree = tree.with(List.of(parent.get()));
      rows += next.stream().mapToLong(run -> run.header.rows()).sum();
    }
    return false;
  }
}
