package io.heliograph.storage.sample;

import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.ByteHash;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.remote.RemoteReadException;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.rollup.RollupUpdater;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the runs of one tenant up to date. {@link #update} is confined to one thread at a time; the
 * other methods are thread-safe.
 */
final class TenantSample {

  private static final Logger LOG = LoggerFactory.getLogger(TenantSample.class);

  /** A tenant with few rows still needs a sample if it has this many partitions to open. */
  private static final int PARTITIONS_MIN = 256;

  /** Limits an update's time for small partitions, each of which may need downloads. */
  private static final int UPDATE_LEAVES = 64;

  /** After a failed object read, evicted partitions are skipped for this many updates. */
  private static final int REMOTE_RETRY_UPDATES = 60;

  /** An open partition is examined this often while it gets the rows of one leaf. */
  private static final int CHECKS_PER_LEAF = 16;

  private final RunDirectory files;
  private final Leaves leaves;
  private final RunMerges merges;
  private volatile RunTree tree;
  private volatile boolean hasUnreadable;

  /** The partitions whose sample ends before corrupt data, with their state at that time. */
  private final Map<Path, PartitionState> corrupt = new HashMap<>();

  /** The {@link #signature} of the last update that left nothing to do. */
  private long finished;

  private int remotePause;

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
    return tree.matching(partitions, /* mayDownload= */ false, hasUnreadable);
  }

  /** Has the next update replace a run that a query could not read. */
  void reject(Run run, Object reason) {
    files.reject(run, reason);
    hasUnreadable = true;
  }

  /** See {@link RollupUpdater#update}. */
  boolean update(List<PartitionPages> partitions) throws IOException {
    boolean isRetry = remotePause > 0 && --remotePause == 0;
    long signature = signature(partitions);
    if (signature == finished && !hasUnreadable && !isRetry) {
      return false;
    }
    deleteStale(partitions);
    boolean hasMore = addLeaves(partitions);
    hasMore |= merge();
    finished = hasMore ? 0 : signature;
    return hasMore;
  }

  /** Changes whenever rows are removed, a partition closes, or an open one has grown a little. */
  private long signature(List<PartitionPages> partitions) {
    long step = Math.max(1, leaves.rows() / CHECKS_PER_LEAF);
    long signature = 1;
    for (PartitionPages each : partitions) {
      PartitionState state = each.partition().state();
      long rows = state.isClosed() ? ~state.rows() : rows(each) / step;
      signature = ByteHash.hash(rows, ByteHash.hash(state.removedPages(), signature));
    }
    return signature;
  }

  static long rows(PartitionPages partition) {
    return partition.partition().state().rows()
        + partition.uncommitted().stream().mapToLong(page -> page.summary().rowCount()).sum();
  }

  /** Whether some partitions are too many or too large for an estimate to scan. */
  static boolean needsSample(List<PartitionPages> partitions, Leaves leaves) {
    return partitions.size() >= PARTITIONS_MIN
        || partitions.stream().mapToLong(TenantSample::rows).sum() >= leaves.rows();
  }

  private void deleteStale(List<PartitionPages> partitions) throws IOException {
    boolean hadUnreadable = hasUnreadable;
    hasUnreadable = false;
    RunTree matching;
    try {
      matching = tree.matching(partitions, /* mayDownload= */ remotePause == 0, hadUnreadable);
    } catch (CorruptFileException e) {
      // Deleted rows must not stay on disk until the object store is back.
      pauseDownloads(e);
      matching = tree.matching(partitions, /* mayDownload= */ false, hadUnreadable);
    }
    if (!matching.roots().equals(tree.roots())) {
      Set<Run> kept = Set.copyOf(matching.all());
      for (Run run : tree.all()) {
        if (!kept.contains(run)) {
          files.delete(run);
        }
      }
      tree = matching;
    }
  }

  private void pauseDownloads(CorruptFileException failure) {
    LOG.warn("cannot sample an evicted partition; retrying later: {}", failure.toString());
    remotePause = REMOTE_RETRY_UPDATES;
  }

  /** Samples local partitions before evicted ones, newest first. Returns whether more are left. */
  private boolean addLeaves(List<PartitionPages> partitions) throws IOException {
    if (!needsSample(partitions, leaves)) {
      partitions.stream()
          .filter(each -> each.partition().state().isClosed())
          .forEach(each -> leaves.pending().removeThrough(each.directory(), Long.MAX_VALUE));
      return false;
    }
    List<PartitionPages> behind =
        partitions.stream()
            .filter(this::isBehind)
            .sorted(Comparator.comparing(each -> each.partition().isEvicted()))
            .toList();
    List<Run> added = new ArrayList<>();
    try {
      for (PartitionPages partition : behind) {
        if (!isFull(added) && (remotePause == 0 || !partition.partition().isEvicted())) {
          addLeaves(partition, added);
        }
      }
    } finally {
      tree = tree.with(added);
    }
    return isFull(added);
  }

  private boolean isBehind(PartitionPages partition) {
    // A sample's pages mix the rows of partitions, and must have one log position each.
    return partition.partition().id().logPartition() == 0
        && tree.endOffset(partition.directory()) != RunTree.WHOLE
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
      while (!isFull(added) && (chain.isEmpty() || chain.getLast().coverage().revision() == 0)) {
        Optional<Run> leaf = leaves.writeNext(files, partition, chain, all);
        if (leaf.isEmpty()) {
          return;
        }
        chain.add(leaf.get());
        added.add(leaf.get());
      }
    } catch (CorruptFileException e) {
      if (RemoteReadException.isCauseOf(e)) {
        pauseDownloads(e);
      } else {
        LOG.warn("a sample ends before corrupt data; queries scan the rest: {}", e.toString());
        corrupt.put(pages.directory(), partition.state());
        leaves.pending().removeThrough(pages.directory(), Long.MAX_VALUE);
      }
    }
  }

  /** Returns whether more merges are left. */
  private boolean merge() throws IOException {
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
