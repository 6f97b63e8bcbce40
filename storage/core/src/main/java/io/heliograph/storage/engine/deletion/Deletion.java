package io.heliograph.storage.engine.deletion;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.maintenance.PartitionDeleter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One pending deletion: a tenant's matching rows in all frames before a given one.
 *
 * <p>Deleted rows must leave the disk, which means rewriting partitions. That can take long, and
 * must not stop ingestion. So the consumer thread only chooses the next partition and installs the
 * result, and the maintenance executor writes the copy in between. Partitions are processed one at
 * a time. Until the last one is done, readers see the remaining rows, and a crash leaves them in
 * place. Later rows go to separate pages, because all earlier rows were written to pages and
 * committed when the deletion began.
 *
 * <p>Example: a deletion at offset 900 finds an evicted partition that starts at offset 0, a local
 * one at 400, and the live one at 800. It rewrites the local partition, then the live partition's
 * pages below 900, and last the evicted one, which it downloads only if it has something to delete.
 * Matching rows that arrive at offset 950 stay. If the object store is down, {@link #outcome}
 * fails, but further passes retry the evicted partition until the deletion is complete.
 *
 * <p>Confined to the consumer thread, except for {@link #run}, which the maintenance executor
 * calls, and {@link #awaits}.
 */
public final class Deletion {

  /** The result of a step. */
  enum Step {
    /** A partition is being rewritten or sealed. */
    IN_PROGRESS,
    /** An object could not be read. More partitions remain, and may be just as slow. */
    UNREAD,
    /** Only partitions with unreadable objects remain. The next step retries them. */
    PASS_ENDED,
    /** A disk operation failed or a partition is corrupt. No retry happens before a restart. */
    FAILED,
    DONE
  }

  /**
   * Selects the rows to delete.
   *
   * @param end the first frame whose rows are kept
   */
  public record Rows(String tenant, LogPosition end, PartitionDeleter deleter) {}

  private static final String THINNED_WARNING =
      "retention rules have thinned this range, and its summaries can match a deletion only by service,"
          + " name and text; if patterns, errors or services still show deleted text, delete by that text";

  private final Rows rows;
  private final List<Stripe<?>> allStripes;

  private final Runnable whenDone;
  private final CompletableFuture<Long> outcome = new CompletableFuture<>();

  /** The stripes that remain in this pass. */
  private final Queue<Stripe<?>> stripes;

  /** The directories of the partitions that no longer contain matching rows. */
  private final Set<Path> done = ConcurrentHashMap.newKeySet();

  /** The partitions that this pass could not read. */
  private final Set<Path> unread = new HashSet<>();

  private long deletedRows;

  /** Held while a part is written, never while it is fetched. Guards the fields below. */
  private final ReentrantLock writing = new ReentrantLock();

  private @Nullable DeletionPart part;
  private @Nullable RuntimeException failure;
  private boolean isWritten;

  /**
   * @param stripes the tenant's stripes in all lanes
   * @param whenDone runs when all rows are deleted, even if {@link #outcome} has already failed
   */
  public Deletion(Rows rows, List<? extends Stripe<?>> stripes, Runnable whenDone) {
    this.rows = rows;
    this.allStripes = List.copyOf(stripes);
    this.stripes = new ArrayDeque<>(stripes);
    this.whenDone = whenDone;
  }

  /**
   * Completes on the consumer thread with the row count once the deletion is visible and durable,
   * or with the first failure. Cancelled if the store is closed first.
   */
  public CompletableFuture<Long> outcome() {
    return outcome;
  }

  /** Warns if the deletion's range has rows that only summaries still count. */
  public List<String> warnings() {
    boolean hasThinnedRows =
        allStripes.stream()
            .flatMap(stripe -> stripe.history().partitions().stream())
            .anyMatch(partition -> rows.deleter().meetsThinnedRows(partition.reader()));
    return hasThinnedRows ? List.of(THINNED_WARNING) : List.of();
  }

  /** Whether a partition may still contain matching rows. May be called from any thread. */
  boolean awaits(SealedPartition partition) {
    PartitionManifest manifest = partition.manifest();
    return manifest.tenant().equals(rows.tenant())
        && manifest.id().logPartition() == rows.end().partition()
        && manifest.id().startOffset() < rows.end().offset()
        && !done.contains(partition.reader().directory());
  }

  /** Whether this deletion is reading or rewriting the partition. */
  boolean isBusyWith(SealedPartition partition) {
    // Only this thread changes the part.
    return part != null && part.partitions().contains(partition.reader().directory());
  }

  /** Runs the next step, if it is ready. All lanes must be idle. */
  Step step() {
    if (!writing.tryLock()) {
      return Step.IN_PROGRESS;
    }
    try {
      for (; !stripes.isEmpty(); stripes.remove()) {
        Stripe<?> stripe = stripes.element();
        Optional<Step> step = takeOver(stripe).or(() -> begin(stripe));
        if (step.isPresent()) {
          return step.get();
        }
      }
      return endPass();
    } finally {
      writing.unlock();
    }
  }

  private Step endPass() {
    if (!unread.isEmpty()) {
      unread.clear();
      stripes.addAll(allStripes);
      return Step.PASS_ENDED;
    }
    whenDone.run();
    outcome.complete(deletedRows);
    return Step.DONE;
  }

  /** Installs the written result. Returns empty if the next part can begin. */
  private Optional<Step> takeOver(Stripe<?> stripe) {
    DeletionPart current = part;
    if (current == null) {
      return Optional.empty();
    }
    if (!isWritten) {
      return Optional.of(Step.IN_PROGRESS);
    }
    if (failure != null) {
      // A drop removes the files that the write has not opened yet.
      if (current.discardIfDropped(stripe)) {
        failure = null;
        closePart();
      }
      return Optional.empty();
    }
    DeletionPart.Progress progress = current.takeOver(stripe);
    deletedRows += current.deletedRows();
    if (progress == DeletionPart.Progress.IN_PROGRESS) {
      return write(stripe, current);
    }
    if (progress == DeletionPart.Progress.DONE) {
      done.addAll(current.partitions());
    }
    closePart();
    return current.unread().map(this::skipUnread);
  }

  private Step skipUnread(DeletionPart.Unread skipped) {
    unread.add(skipped.partition());
    String detail =
        skipped.reason().getMessage() + "; the deletion will be retried until it completes";
    outcome.completeExceptionally(new StorageUnavailableException(detail, skipped.reason()));
    return Step.UNREAD;
  }

  /** Starts on a stripe's next partition, waits for it, or fails. Returns empty if none is left. */
  private Optional<Step> begin(Stripe<?> stripe) {
    Optional<RuntimeException> reason =
        Optional.ofNullable(failure).or(() -> stripe.sealingFailure());
    if (reason.isPresent()) {
      closePart();
      outcome.completeExceptionally(reason.get());
      return Optional.of(Step.FAILED);
    }
    long end = rows.end().offset();
    List<SealedPartition> evicted = new ArrayList<>();
    for (SealedPartition partition : stripe.history().partitions()) {
      if (awaits(partition) && !unread.contains(partition.reader().directory())) {
        if (!partition.reader().isEvicted()) {
          return write(stripe, new DeletionPart.Sealed(partition, rows.deleter()));
        }
        evicted.add(partition);
      }
    }
    if (stripe.isSealing()) {
      return Optional.of(Step.IN_PROGRESS);
    }
    LivePartition live = stripe.live();
    if (live != null && live.id().startOffset() < end && !done.contains(live.directory())) {
      return write(stripe, new DeletionPart.Live(live.reader(), rows.deleter().edit(), end));
    }
    return evicted.isEmpty()
        ? Optional.empty()
        : write(stripe, new EvictedDeletionPart(evicted, rows.deleter()));
  }

  private Optional<Step> write(Stripe<?> stripe, DeletionPart next) {
    part = next;
    isWritten = false;
    stripe.maintenance().execute(() -> run(next));
    return Optional.of(Step.IN_PROGRESS);
  }

  private void run(DeletionPart next) {
    RuntimeException failed = null;
    try {
      next.fetch();
      writeUnlessClosed(next);
    } catch (RuntimeException e) {
      failed = e;
    } finally {
      end(next, failed);
    }
  }

  private void writeUnlessClosed(DeletionPart next) {
    writing.lock();
    try {
      if (part != null) {
        next.write();
      }
    } finally {
      writing.unlock();
    }
  }

  private void end(DeletionPart written, @Nullable RuntimeException failed) {
    writing.lock();
    try {
      failure = failed;
      written.releaseFetched();
    } catch (RuntimeException e) {
      failure = e;
    } finally {
      isWritten = true;
      writing.unlock();
    }
  }

  private void closePart() {
    DeletionPart current = part;
    part = null;
    if (current != null) {
      current.close();
    }
  }

  /** Cancels the deletion, after waiting for any write in progress. */
  void close() {
    writing.lock();
    try {
      closePart();
    } finally {
      writing.unlock();
    }
    outcome.cancel(false);
  }
}
