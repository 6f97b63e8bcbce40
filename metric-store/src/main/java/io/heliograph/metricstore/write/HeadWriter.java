package io.heliograph.metricstore.write;

import static java.util.stream.Collectors.joining;

import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.Checkpointer;
import io.heliograph.metricstore.state.Compactor;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.StorageUnavailableException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the heads to blocks, in the background, and has blocks merged. Methods are guarded by the
 * apply lock unless they say otherwise.
 */
public final class HeadWriter {

  /** The heads may grow to so many times their bytes while a checkpoint is under way. */
  private static final int OVERDRAFT = 2;

  /**
   * The work that a checkpoint is to write and publish.
   *
   * @param sequence of the last stretch of points
   * @param log the log's state up to there
   * @param frozenBytes of all points that were frozen until then, since the start
   * @param then follows in the same thread, before the next step
   */
  private record Step(long sequence, LogState log, long frozenBytes, @Nullable Runnable then) {}

  private final long bytesMax;
  private final RetentionGuard guard;
  private final BlockCatalog catalog;
  private final Checkpointer checkpointer;
  private final BackgroundWork checkpoint;
  private final Compactor compactor;
  private final BackgroundWork compaction;
  private final WaitingCounts counts = new WaitingCounts();

  /** Oldest first; a step that fails is made again. */
  private final Queue<Step> steps = new ConcurrentLinkedQueue<>();

  private final AtomicLong checkpoints = new AtomicLong();
  private long headBytes;
  private long frozenBytes;
  private volatile long writtenBytes;

  /**
   * @param bytesMax of the heads, from which on they are written
   * @param background runs checkpoints and compaction; both at once if it has two threads
   */
  public HeadWriter(
      long bytesMax,
      Retention retention,
      RetentionGuard guard,
      BlockCatalog catalog,
      Executor background) {
    this.bytesMax = bytesMax;
    this.guard = guard;
    this.catalog = catalog;
    checkpointer = new Checkpointer(catalog);
    checkpoint = new BackgroundWork("checkpoint", background);
    compactor = new Compactor(catalog, retention, guard);
    compaction = new BackgroundWork("compaction", background);
  }

  /** Counts memory that a head has taken. */
  public void grow(long bytes) {
    headBytes += bytes;
  }

  private boolean isOverdrawn() {
    return headBytes + frozenBytes - writtenBytes >= OVERDRAFT * bytesMax;
  }

  /**
   * Writes the heads if they are large, and waits for it if they are too large.
   *
   * @param log up to which everything is in the heads
   * @throws StorageUnavailableException if there is no room
   */
  public void makeRoom(AppliedLog log) {
    if (!isOverdrawn()) {
      if (headBytes >= bytesMax) {
        var _ = start(log);
      }
      return;
    }
    checkpoint.await();
    if (isOverdrawn()) {
      var _ = start(log);
      checkpoint.await();
    }
    if (isOverdrawn()) {
      String failure = checkpoint.failure();
      throw new StorageUnavailableException(
          "head is full and cannot be written: " + failure, new IllegalStateException(failure));
    }
  }

  /** Freezes all heads; later points are another stretch. */
  private long freeze() {
    long sequence = catalog.newSequence();
    catalog.tenants().forEach(tenant -> tenant.freeze(sequence));
    frozenBytes += headBytes;
    headBytes = 0;
    return sequence;
  }

  /** No frame from an offset on is in the generations that there are. */
  public void endGenerations(AppliedLog log, int partition, long offset) {
    var _ = freeze();
    for (Tenant tenant : catalog.tenants()) {
      tenant.end(partition, offset);
    }
    var _ = start(log);
  }

  /**
   * Waits for ended generations to be sealed if they hold much more than the heap is sized for. A
   * replay can end generations faster than compaction seals them.
   */
  public void awaitSealing(AppliedLog log) {
    long unsealed = catalog.tenants().stream().mapToLong(SeriesShares::unsealed).sum();
    if (catalog.isOversized(unsealed)) {
      checkpoint.await();
      var _ = start(log);
      checkpoint.await();
      // A run that began before the checkpoint may not have seen the ended generations.
      compaction.await();
      compact();
      compaction.await();
    }
  }

  /** Starts a checkpoint of everything that was applied, unless one is under way; null then. */
  public @Nullable CompletableFuture<Void> start(AppliedLog log) {
    if (!checkpoint.isIdle()) {
      return null;
    }
    steps.removeIf(step -> step.then == null);
    steps.add(new Step(freeze(), log.state(), frozenBytes, null));
    log.beginCheckpoint();
    return checkpoint.start(this::write);
  }

  /**
   * Runs an action when everything that was applied until now is in blocks, and nothing that is
   * applied later. It is retried until it succeeds.
   *
   * @param then is given a sequence between the sequences of earlier and later points
   */
  public void whenWritten(AppliedLog log, LongConsumer then) {
    long before = freeze();
    long sequence = catalog.newSequence();
    steps.add(new Step(before, log.state(), frozenBytes, () -> then.accept(sequence)));
  }

  /** Whether a checkpoint is under way, or has failed. */
  public boolean isPending() {
    return !steps.isEmpty();
  }

  /** Whether {@link #whenWritten} has left something for the next checkpoint. */
  public boolean isWaitedFor() {
    return !steps.isEmpty() && checkpoint.isIdle() && checkpoint.failure().isEmpty();
  }

  private void write() {
    for (Step step = steps.peek(); step != null; step = steps.peek()) {
      checkpointer.run(step.sequence, step.log);
      writtenBytes = step.frozenBytes;
      if (step.then != null) {
        step.then.run();
      }
      var _ = steps.remove(step);
    }
    checkpoints.incrementAndGet();
    compact();
  }

  /** Sets damaged blocks aside and merges what is to be merged, soon. Any thread. */
  void compact() {
    var _ =
        compaction.start(() -> {
          counts.run();
          compactor.run();
        });
  }

  /**
   * Goes on with what needs evicted blocks: that must not wait for more frames.
   *
   * @param isDue whether what has failed is to be tried again
   */
  public void retry(boolean isDue) {
    if (counts.hasUntried() || (isDue && (!counts.isEmpty() || compactor.isBehind()))) {
      compact();
    }
  }

  /**
   * Runs retention while no frame can start it. If the store exceeds a size limit on a full disk,
   * the open generations end early, so that their blocks can be dropped too.
   */
  public void enforceRetention(AppliedLog log, int partition) {
    boolean hasOpen =
        catalog.tenants().stream()
            .anyMatch(tenant -> tenant.currentGeneration(partition).isPresent());
    if (hasOpen && compactor.isShortOfSpace()) {
      endGenerations(log, partition, log.offset(partition));
    }
    compact();
  }

  /** Tells the outcome of a deletion when its series in evicted blocks are counted. Any thread. */
  public void whenCounted(SeriesCount count, Consumer<DeletedSeries> outcome) {
    counts.tell(count, outcome);
  }

  /** Has a block that was found damaged set aside. Any thread. */
  public void setAside(CorruptFileException damage) {
    compactor.setAside(damage);
    compact();
  }

  /** Waits for the checkpoint that is under way; frames may be applied meanwhile. Any thread. */
  public void await() {
    checkpoint.await();
  }

  /** Throws if a bug has stopped the background. Any thread. */
  public void requireSound() {
    checkpoint.requireSound();
    compaction.requireSound();
  }

  /** Forgets what is not published. */
  public void rollBack() {
    checkpoint.await();
    steps.clear();
    // Merges must not change what is being read.
    compaction.runHere(catalog::rollBack);
    headBytes = 0;
    writtenBytes = frozenBytes;
  }

  /** Makes a last checkpoint, unless the disk has no space for it. */
  public void close(AppliedLog log) {
    checkpoint.await();
    if (checkpoint.isSound() && !guard.disk().isExhausted()) {
      var _ = start(log);
      checkpoint.await();
    }
    compaction.await();
  }

  /** Checkpoints made so far. Any thread. */
  public long checkpoints() {
    return checkpoints.get();
  }

  /** Merges made so far. Any thread. */
  public long merges() {
    return compactor.merges();
  }

  /** Why the background can't go on; empty if it can. Any thread. */
  public String failure() {
    return Stream.of(checkpoint.failure(), compaction.failure(), compactor.failure())
        .filter(failure -> !failure.isEmpty())
        .collect(joining("; "));
  }
}
