package io.heliograph.storage.engine;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.engine.deletion.Deletions;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.maintenance.PageGroup;
import io.heliograph.storage.partition.maintenance.PageMerger;
import io.heliograph.storage.partition.maintenance.PartitionRewriter;
import io.heliograph.storage.partition.maintenance.PartitionSealer;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rewrites sealed partitions with the same rows in other pages, which queries read faster.
 *
 * <p>A background thread writes the copy, and the consumer thread installs it. Only speed depends
 * on it, so nothing waits for it: a copy is discarded if its partition has changed in the meantime,
 * and a partition that cannot be compacted stays as it is.
 *
 * <p>A deletion edits only pages whose frames are all before its own. A compacted page can have
 * rows from both sides of it, so a partition waits until its deletions are done, and until no
 * replay can repeat one.
 */
public final class Compactions {

  private static final Logger LOG = LoggerFactory.getLogger(Compactions.class);

  /**
   * A partition has no mark of its compaction, so each start reads the indexes of those that were
   * sealed within this time.
   */
  private static final Duration AGE_MAX = Duration.ofDays(1);

  /** Compaction waits while less memory is free. */
  private static final long FREE_MEMORY_BYTES_MIN = 96L << 20;

  /**
   * The parts of compaction that a store's owner supplies.
   *
   * @param groups returns no group for a partition whose pages are good enough
   * @param isSummarized whether a partition's rollups are complete. Only those stay valid
   * @param isCancelled ends the work early, as at shutdown
   */
  public record Worker(
      Function<PartitionReader, List<PageGroup>> groups,
      Function<PageSink, PageMerger> mergers,
      Predicate<Path> isSummarized,
      BooleanSupplier isCancelled) {}

  private record Target(Stripe<?> stripe, SealedPartition partition) {
    Path directory() {
      return partition.reader().directory();
    }
  }

  private record Copy(Target target, Path directory) {}

  private final Collection<? extends Stripe<?>> stripes;
  private final Deletions deletions;
  private final StorePosition position;
  private final PageStoreEnvironment environment;

  /** The partitions that need no further attempt. */
  private final Set<Path> finished = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Copy written;

  /**
   * @param stripes a live view of all stripes that any thread may iterate
   */
  Compactions(
      Collection<? extends Stripe<?>> stripes,
      Deletions deletions,
      StorePosition position,
      PageStoreEnvironment environment) {
    this.stripes = stripes;
    this.deletions = deletions;
    this.position = position;
    this.environment = environment;
  }

  /** Examines the newest partition that is waiting, and returns false if there is none. */
  boolean run(Worker worker) {
    if (written != null || ProcessBudget.MEMORY.freeBytes() < FREE_MEMORY_BYTES_MIN) {
      return false;
    }
    Target target = next(worker).orElse(null);
    if (target == null || !target.partition.reader().tryRetain()) {
      return false;
    }
    try {
      Optional<Path> copy = write(target, worker);
      finished.add(target.directory());
      written = copy.map(directory -> new Copy(target, directory)).orElse(null);
    } catch (IOException | RuntimeException e) {
      if (!isCancelled(target, worker)) {
        LOG.warn("cannot compact partition {}; it keeps its pages", target.directory(), e);
        finished.add(target.directory());
      }
    } finally {
      target.partition.reader().release();
    }
    return true;
  }

  private Optional<Target> next(Worker worker) {
    long earliest = UnixNanos.of(environment.clock().instant().minus(AGE_MAX));
    List<Target> recent =
        stripes.stream()
            .flatMap(stripe ->
                stripe.history().partitions().stream()
                    .filter(partition -> partition.manifest().sealedUnixNanos() >= earliest)
                    .map(partition -> new Target(stripe, partition)))
            .toList();
    finished.retainAll(Set.copyOf(recent.stream().map(Target::directory).toList()));
    return recent.stream()
        .filter(each -> !finished.contains(each.directory()))
        .filter(each -> worker.isSummarized.test(each.directory()) && isReady(each.partition))
        .max(Comparator.comparingLong(each -> each.partition.manifest().state().endOffset()));
  }

  private boolean isReady(SealedPartition partition) {
    PartitionManifest manifest = partition.manifest();
    return manifest.remote().isEmpty()
        && manifest.thinned().isEmpty()
        && manifest.state().endOffset() <= position.committed().end(manifest.id().logPartition())
        && !deletions.await(partition)
        && partition.isCurrent()
        // The copy must not take the space that ingestion needs.
        && environment.guard().disk().freeBytes() - environment.guard().disk().minFreeBytes()
            > 2 * manifest.sizeBytes();
  }

  private static Optional<Path> write(Target target, Worker worker) throws IOException {
    PartitionReader old = target.partition.reader();
    List<PageGroup> groups = worker.groups.apply(old);
    if (groups.isEmpty()) {
      return Optional.empty();
    }
    PartitionManifest manifest = target.partition.manifest();
    Path copy = PartitionFiles.scratch(old.directory(), "compacted");
    try {
      PartitionRewriter.merge(
          old,
          copy,
          groups,
          worker.mergers,
          () -> {
            if (isCancelled(target, worker)) {
              throw new CancellationException("compaction was cancelled");
            }
          },
          merged ->
              PartitionSealer.seal(
                  merged, manifest.signal(), manifest.tenant(), manifest.sealedUnixNanos()));
      return Optional.of(copy);
    } catch (RuntimeException e) {
      PartitionFiles.deleteAfter(e, copy);
      throw e;
    }
  }

  private static boolean isCancelled(Target target, Worker worker) {
    return worker.isCancelled.getAsBoolean() || !target.partition.isCurrent();
  }

  /** Whether a copy is waiting for {@link #step}. */
  boolean hasWork() {
    Copy copy = written;
    return copy != null && !deletions.await(copy.target.partition);
  }

  /** Installs or discards the written copy. Consumer thread; all lanes are idle. */
  void step() {
    Copy copy = written;
    if (copy == null) {
      return;
    }
    SealedPartition partition = copy.target.partition;
    if (partition.isCurrent() && deletions.await(partition)) {
      // The deletion may be reading the partition. If it finds nothing, the copy stays valid.
      return;
    }
    written = null;
    if (partition.isCurrent()) {
      PartitionFiles.offer(copy.directory, copy.target.directory());
      checkState(
          copy.target.stripe.replace(partition, TimeRange.ALL),
          "partition does not belong to its stripe");
      return;
    }
    finished.remove(copy.target.directory());
    try {
      FileLinks.deleteTree(copy.directory);
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot delete unused copy of a partition: " + copy.directory, e);
    }
  }
}
