package io.heliograph.storage.sample;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.rollup.PartitionPages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The runs of a tenant. Each covered page is in one leaf, and in each of that leaf's ancestors.
 * Immutable.
 *
 * @param roots the runs without a parent, in log order
 * @param leaves by partition directory, in the order of the page file; no list is empty
 */
record RunTree(List<Run> roots, Map<Path, List<Run>> leaves) {

  static final RunTree EMPTY = new RunTree(List.of(), Map.of());

  RunTree {
    roots =
        roots.stream()
            .sorted(
                Comparator.<Run>comparingLong(run -> run.header.extent().logOffset())
                    .thenComparingLong(run -> run.id))
            .toList();
  }

  /** Identifies the rows of a closed partition. Deletion and thinning both lower their number. */
  static long revision(PartitionState closed) {
    long frames = ByteHash.hash(closed.endOffset(), closed.frames().maxUnixNanos());
    return ByteHash.hash(closed.rows(), frames) | 1;
  }

  static long lastId(List<Run> leaves) {
    return leaves.isEmpty() ? 0 : leaves.getLast().id;
  }

  List<Run> leavesOf(Path partition) {
    return leaves.getOrDefault(partition, List.of());
  }

  /** The pages that the leaves of a partition cover together. */
  static Coverage coverage(List<Run> leaves) {
    return leaves.isEmpty() ? Coverage.NONE : leaves.getLast().coverage();
  }

  /** See {@link Coverage#endOfPages}. */
  long endOffset(Path partition) {
    return coverage(leavesOf(partition)).endOfPages();
  }

  List<Run> all() {
    List<Run> all = new ArrayList<>(roots);
    for (int i = 0; i < all.size(); i++) {
      all.addAll(all.get(i).children);
    }
    return all;
  }

  /** Adds the parent of some roots, or the next leaves of some partitions. */
  RunTree with(List<Run> added) {
    List<Run> nextRoots = new ArrayList<>(roots);
    Map<Path, List<Run>> nextLeaves =
        added.stream().allMatch(run -> run.source.isEmpty()) ? leaves : new HashMap<>(leaves);
    for (Run run : added) {
      nextRoots.removeAll(run.children);
      nextRoots.add(run);
      run.source.ifPresent(source -> {
        List<Run> chain = new ArrayList<>(nextLeaves.getOrDefault(source.partition(), List.of()));
        chain.add(run);
        nextLeaves.put(source.partition(), chain);
      });
    }
    return new RunTree(nextRoots, nextLeaves);
  }

  /**
   * Returns the runs that are readable and match a tenant's partitions; this tree if all do. The
   * other children of a removed run become roots.
   *
   * @param isUnchanged whether a partition's leaves are known to match it. Other leaves of an
   *     evicted partition match only if they cover it whole, so nothing is downloaded
   */
  RunTree matching(
      List<PartitionPages> partitions, Predicate<Path> isUnchanged, boolean hasUnreadable) {
    Map<Path, List<Run>> kept = HashMap.newHashMap(leaves.size());
    Set<Run> stale = new HashSet<>();
    for (PartitionPages partition : partitions) {
      List<Run> chain = leavesOf(partition.directory());
      int count = chain.isEmpty() ? 0 : countMatching(chain, partition, isUnchanged);
      if (count > 0) {
        kept.put(partition.directory(), count == chain.size() ? chain : chain.subList(0, count));
        stale.addAll(chain.subList(count, chain.size()));
      }
    }
    if (kept.size() == leaves.size() && stale.isEmpty() && !hasUnreadable) {
      return this;
    }
    Predicate<Run> isStale =
        run ->
            run.isUnreadable
                || stale.contains(run)
                || run.source.filter(source -> !kept.containsKey(source.partition())).isPresent();
    List<Run> intact = new ArrayList<>();
    roots.forEach(root -> addIntact(root, isStale, intact));
    return new RunTree(intact, kept);
  }

  /** Adds the highest runs, at or below one, that have no stale descendant. */
  private static void addIntact(Run run, Predicate<Run> isStale, List<Run> intact) {
    int start = intact.size();
    run.children.forEach(child -> addIntact(child, isStale, intact));
    List<Run> added = intact.subList(start, intact.size());
    if (!isStale.test(run) && added.equals(run.children)) {
      added.clear();
      intact.add(run);
    }
  }

  private static int countMatching(
      List<Run> chain, PartitionPages partition, Predicate<Path> isUnchanged) {
    PartitionState state = partition.partition().state();
    int count = (int) chain.stream().takeWhile(leaf -> !leaf.isUnreadable).count();
    if (count == chain.size()
        && (isUnchanged.test(partition.directory())
            || (state.isClosed() && coverage(chain).revision() == revision(state)))) {
      return count;
    }
    if (partition.partition().isEvicted()) {
      return 0;
    }
    try {
      List<PageAddress> pages = partition.pages(Candidates.ALL);
      while (count > 0 && !chain.get(count - 1).coverage().isPrefixOf(pages)) {
        count--;
      }
      return count;
    } catch (CorruptFileException e) {
      // The scan that replaces the sample reports the corrupt index.
      return 0;
    }
  }
}
