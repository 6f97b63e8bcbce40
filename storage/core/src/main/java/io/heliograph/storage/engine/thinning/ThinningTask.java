package io.heliograph.storage.engine.thinning;

import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.maintenance.PartitionThinner;
import io.heliograph.storage.partition.maintenance.ThinningEdit;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One decision's work on one partition. The consumer thread creates it, the thinning thread runs
 * it, and the consumer thread takes its result.
 */
final class ThinningTask {

  private static final Logger LOG = LoggerFactory.getLogger(ThinningTask.class);

  /** The result of a task. */
  sealed interface Result {

    /**
     * @param times the event times of the removed rows
     */
    record Written(Path directory, TimeRange times) implements Result {}

    record Unchanged() implements Result {}

    /** The task must be repeated later. */
    record Failed() implements Result {}
  }

  private final Stripe<?> stripe;
  private final SealedPartition partition;
  private final TenantLedger.Pending decision;
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private volatile @Nullable Result result;

  ThinningTask(Stripe<?> stripe, SealedPartition partition, TenantLedger.Pending decision) {
    this.stripe = stripe;
    this.partition = partition;
    this.decision = decision;
  }

  Stripe<?> stripe() {
    return stripe;
  }

  SealedPartition partition() {
    return partition;
  }

  TenantLedger.Pending decision() {
    return decision;
  }

  /** Empty until the task has run. */
  Optional<Result> result() {
    return Optional.ofNullable(result);
  }

  /** Runs the task, and returns false if it was started before. */
  boolean run(ThinningLedger ledger, Thinnings.Worker worker, InstantSource clock) {
    if (isStarted.getAndSet(true)) {
      return false;
    }
    Result outcome = new Result.Failed();
    try {
      Optional<ThinningEdit> edit = edit(ledger, worker);
      outcome = edit.isPresent() ? thin(edit.get(), worker, clock) : new Result.Unchanged();
    } catch (IOException | RuntimeException e) {
      if (!isCancelled(worker)) {
        LOG.warn("cannot thin partition {}; it will be retried", partition.reader().directory(), e);
      }
    } finally {
      result = outcome;
    }
    return true;
  }

  /** Empty if the decision is unusable, which a retry cannot change. */
  private Optional<ThinningEdit> edit(ThinningLedger ledger, Thinnings.Worker worker) {
    try {
      return Optional.of(worker.edits().apply(ledger.decision(decision.parts())));
    } catch (CorruptBytesException | CorruptFileException | IllegalArgumentException e) {
      LOG.error(
          "invalid thinning decision; partition {} keeps its rows",
          partition.reader().directory(),
          e);
      return Optional.empty();
    }
  }

  private Result thin(ThinningEdit edit, Thinnings.Worker worker, InstantSource clock)
      throws IOException {
    if (!partition.reader().tryRetain()) {
      return new Result.Failed();
    }
    try {
      TimeRange times = TimeRange.closed(edit.minTimeUnixNanos(), edit.maxTimeUnixNanos());
      return new PartitionThinner(
              edit, Thinning.REWRITES_MAX, worker.freezer(), clock, () -> checkWanted(worker))
          .thin(partition)
          .<Result>map(directory -> new Result.Written(directory, times))
          .orElse(new Result.Unchanged());
    } finally {
      partition.reader().release();
    }
  }

  private boolean isCancelled(Thinnings.Worker worker) {
    return worker.isCancelled().getAsBoolean() || !partition.isCurrent();
  }

  private void checkWanted(Thinnings.Worker worker) {
    if (isCancelled(worker)) {
      throw new CancellationException("thinning was cancelled");
    }
  }
}
