package io.heliograph.storage.engine.thinning;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Range;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.storage.engine.deletion.Deletions;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.partition.format.Thinned;
import io.heliograph.storage.partition.maintenance.RollupFreezer;
import io.heliograph.storage.partition.maintenance.ThinningEdit;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.ThinningStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes a store's pending thinning decisions, one partition at a time.
 *
 * <p>A rewrite is slow, so another thread writes the copy while ingestion and deletions continue,
 * and {@link #step} installs it. A copy that was made before a deletion would bring the deleted
 * rows back. So deletions have priority: a partition waits for them, and a copy that they overtake
 * is discarded. Each partition gets its decisions in log order. A decision removes the same rows
 * however often it runs, so only its completion is recorded, and a restart repeats it.
 *
 * <p>Example: a decision covers the partitions that end at the offsets 400 and 800. The first is
 * thinned. While the second is being copied, a deletion arrives. That copy is discarded, and the
 * partition is thinned after the deletion has processed it. Only then is the decision removed from
 * the ledger. After a crash before that, both partitions are examined again, and the first is left
 * unchanged.
 *
 * <p>Confined to the consumer thread unless a method says otherwise.
 */
public final class Thinnings {

  /** The delay before a partition is retried after a failure. */
  private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

  /**
   * A partition is not evicted while its age is within an eighth of its next thinning age, which is
   * 21 h for 7 days. Thinning would otherwise download it again.
   */
  private static final int NEAR_DIVISOR = 8;

  private static final Logger LOG = LoggerFactory.getLogger(Thinnings.class);

  /**
   * The parts of thinning that a store's owner supplies.
   *
   * @param edits throws {@link IllegalArgumentException} if a filter is malformed
   * @param isCancelled ends the work early, as at shutdown
   */
  public record Worker(
      Function<Thinning, ThinningEdit> edits, RollupFreezer freezer, BooleanSupplier isCancelled) {}

  /** A decision, and the directory of a partition. */
  private record Executed(TenantLedger.Pending decision, Path partition) {}

  private final ThinningLedger ledger;
  private final Function<String, Collection<? extends Stripe<?>>> stripes;
  private final Deletions deletions;
  private final PageStoreEnvironment environment;
  private final Set<Executed> executed = ConcurrentHashMap.newKeySet();

  /** The time of each partition's recent failure, by directory. */
  private final Map<Path, Long> failedNanos = new HashMap<>();

  /** The directories of the partitions whose last rewrite has failed. Any thread may read it. */
  private final Set<Path> failing = ConcurrentHashMap.newKeySet();

  private volatile @Nullable ThinningTask task;

  /**
   * @param stripes returns a tenant's stripes, on any thread
   */
  public Thinnings(
      ThinningLedger ledger,
      Function<String, Collection<? extends Stripe<?>>> stripes,
      Deletions deletions,
      PageStoreEnvironment environment) {
    this.ledger = ledger;
    this.stripes = stripes;
    this.deletions = deletions;
    this.environment = environment;
  }

  /** Returns to the state on disk. The partitions of a running task must have been closed. */
  public void reload() {
    task = null;
    executed.clear();
    failedNanos.clear();
    failing.clear();
    ledger.load();
  }

  /** Rewrites the partition that is waiting, and returns false if there is none. Any thread. */
  public boolean run(Worker worker) {
    ThinningTask waiting = task;
    return waiting != null && waiting.run(ledger, worker, environment.clock());
  }

  /** Whether a result is waiting for {@link #step}. */
  public boolean hasWork() {
    ThinningTask current = task;
    return current != null && current.result().isPresent();
  }

  /**
   * Installs the result of the last task, and prepares the next. All lanes must be idle.
   *
   * @param committedOffset the store will not replay the frames below it
   */
  public void step(long nowNanos, long committedOffset) {
    ThinningTask current = task;
    if (current != null) {
      if (current.result().isEmpty()) {
        return;
      }
      task = null;
      finish(current, current.result().get(), nowNanos);
    }
    failedNanos.values().removeIf(since -> nowNanos - since >= RETRY_NANOS);
    if (!environment.guard().disk().isExhausted()) {
      task =
          ledger.tenants().stream()
              .flatMap(tenant -> next(tenant, committedOffset).stream())
              .min(Comparator.comparingLong(next -> next.decision().parts().getLast()))
              .orElse(null);
    }
  }

  private void finish(ThinningTask finished, ThinningTask.Result result, long nowNanos) {
    SealedPartition partition = finished.partition();
    Path directory = partition.reader().directory();
    boolean isWanted = partition.isCurrent() && !deletions.await(partition);
    failing.remove(directory);
    switch (result) {
      case ThinningTask.Result.Written(Path copy, TimeRange times) when isWanted -> {
        PartitionFiles.offer(copy, directory);
        checkState(
            finished.stripe().replace(partition, times), "partition does not belong to its stripe");
        executed.add(new Executed(finished.decision(), directory));
        LOG.atInfo().addKeyValue("directory", directory).log("thinned a partition");
      }
      case ThinningTask.Result.Written(Path copy, _) -> discard(copy);
      case ThinningTask.Result.Unchanged _ when isWanted ->
          executed.add(new Executed(finished.decision(), directory));
      case ThinningTask.Result.Failed _ when isWanted -> {
        failedNanos.put(directory, nowNanos);
        failing.add(directory);
      }
      case ThinningTask.Result.Unchanged _, ThinningTask.Result.Failed _ -> {}
    }
  }

  private static void discard(Path copy) {
    try {
      FileLinks.deleteTree(copy);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete unused copy of a partition: " + copy, e);
    }
  }

  /** Removes a tenant's executed decisions, and returns its first task that can run now. */
  private Optional<ThinningTask> next(String tenant, long committedOffset) {
    Set<SealedPartition> blocked = new HashSet<>();
    for (TenantLedger.Pending decision : ledger.of(tenant).pending()) {
      // A partition that a replay has yet to close, or that is being sealed, may be among its own.
      boolean isExecuted = !decision.endOffsets().intersects(Range.atLeast(committedOffset));
      for (Stripe<?> stripe : stripes.apply(tenant)) {

        isExecuted &= !stripe.isSealing();
        for (SealedPartition partition : stripe.history().partitions()) {
          if (awaits(decision, partition)) {
            if (blocked.add(partition) && isReady(partition)) {
              return Optional.of(new ThinningTask(stripe, partition, decision));
            }
            isExecuted = false;
          }
        }
      }
      if (isExecuted) {
        long firstEnd = partitions(tenant).mapToLong(Thinnings::endOffset).min().orElse(1);
        ledger.remove(tenant, decision, firstEnd - 1);
        executed.removeIf(each -> each.decision().equals(decision));
      }
    }
    return Optional.empty();
  }

  private boolean isReady(SealedPartition partition) {
    return !deletions.await(partition) && !failedNanos.containsKey(partition.reader().directory());
  }

  private boolean awaits(TenantLedger.Pending decision, SealedPartition partition) {
    return decision.endOffsets().contains(endOffset(partition))
        && !executed.contains(new Executed(decision, partition.reader().directory()));
  }

  private boolean isPending(TenantLedger tenant, SealedPartition partition) {
    return tenant.pending().stream().anyMatch(decision -> awaits(decision, partition));
  }

  private Stream<SealedPartition> partitions(String tenant) {
    return stripes.apply(tenant).stream().flatMap(stripe -> stripe.history().partitions().stream());
  }

  private static long endOffset(SealedPartition partition) {
    return partition.manifest().state().endOffset();
  }

  /** Whether a partition is about to be thinned, so that it should stay local. Any thread. */
  public boolean isNear(SealedPartition partition) {
    PartitionManifest manifest = partition.manifest();
    TenantLedger tenant = ledger.of(manifest.tenant());
    long decidedNanos = tenant.decidedAgeNanos(endOffset(partition));
    long ageNanos =
        UnixNanos.of(environment.clock().instant()) - manifest.state().frames().maxUnixNanos();
    return isPending(tenant, partition)
        || tenant.thinningAgesNanos().stream()
            .anyMatch(due -> due > decidedNanos && Math.abs(due - ageNanos) <= due / NEAR_DIVISOR);
  }

  /** Describes a tenant's extension and sealed partitions. Any thread. */
  public ThinningStatus status(String name, long appliedOffset) {
    TenantLedger tenant = ledger.of(name);
    return new ThinningStatus(
        tenant.extensionNanos(),
        tenant.thinningAgesNanos(),
        appliedOffset,
        partitions(name)
            .sorted(Comparator.comparingLong(Thinnings::endOffset))
            .map(partition -> status(tenant, partition))
            .toList(),
        (int)
            partitions(name)
                .filter(partition -> failing.contains(partition.reader().directory()))
                .count());
  }

  /** Describes one sealed partition. Any thread. */
  public ThinningStatus.Partition status(SealedPartition partition) {
    return status(ledger.of(partition.manifest().tenant()), partition);
  }

  private ThinningStatus.Partition status(TenantLedger tenant, SealedPartition partition) {
    PartitionManifest manifest = partition.manifest();
    PartitionState state = manifest.state();
    return new ThinningStatus.Partition(
        state.endOffset(),
        state.minTimeUnixNanos(),
        state.maxTimeUnixNanos(),
        state.frames().maxUnixNanos(),
        state.rows(),
        manifest.sizeBytes(),
        manifest.thinned().map(Thinned::rewrites).orElse(0),
        manifest.thinned().map(Thinned::removedRows).orElse(0L),
        tenant.decidedAgeNanos(state.endOffset()),
        isPending(tenant, partition));
  }
}
