package io.heliograph.cli.transfer;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.grpc.Status;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.transfer.ImportSource.Batch;
import io.heliograph.cli.transfer.WriteOutcome.Backpressure;
import io.heliograph.cli.transfer.WriteOutcome.Done;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.IngestClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Sends the batches of a source, and saves its position after each. Only one request is in flight,
 * so at most one batch is in doubt after a failure. Confined to one thread.
 */
final class Importer {

  /** How far the import may run ahead of indexing, and so delay the target's live telemetry. */
  private static final long LEAD_NANOS_MAX = Duration.ofSeconds(2).toNanos();

  private static final long NOTICE_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int LOSSES_MAX = 10;

  /**
   * The content of the state file.
   *
   * @param source the identity of the source
   * @param target the server and the tenant
   * @param losses the first reasons for which the target did not store items
   */
  record State(
      String source,
      String target,
      String position,
      long sentItems,
      long rejectedItems,
      List<String> losses) {

    State after(Batch batch, Done outcome) {
      return new State(
          source,
          target,
          batch.end(),
          sentItems + batch.items(),
          rejectedItems + outcome.rejectedItems(),
          Stream.concat(losses.stream(), Stream.of(outcome.loss()))
              .filter(loss -> !loss.isEmpty())
              .distinct()
              .limit(LOSSES_MAX)
              .toList());
    }
  }

  /**
   * @param name the server and the tenant
   * @param reads makes strong reads
   */
  record Target(String name, HeliographClient reads, IngestClient writes) {}

  private final ImportSource source;
  private final Target target;
  private final Retries retries;
  private final Notices notices;
  private final double itemsPerSecond;

  /** Whether an earlier attempt may have stored some of the current batch. */
  private boolean isInDoubt;

  private long backpressureNoticeNanos = System.nanoTime() - NOTICE_INTERVAL_NANOS;
  private long caughtUpNanos = System.nanoTime();

  Importer(
      ImportSource source, Target target, Retries retries, Notices notices, double itemsPerSecond) {
    this.source = source;
    this.target = target;
    this.retries = retries;
    this.notices = notices;
    this.itemsPerSecond = itemsPerSecond;
  }

  /** Sends all batches that the state file does not list as sent, and returns the final state. */
  State run(StateFile<State> file) throws IOException, InterruptedException {
    State state = start(file);
    Progress progress = new Progress(notices, source.noun(), state.sentItems());
    try (ExecutorService reader = Executors.newSingleThreadExecutor()) {
      for (Optional<Batch> next = source.next(); next.isPresent(); ) {
        Batch batch = next.get();
        Future<Optional<Batch>> following = reader.submit(source::next);
        long startNanos = System.nanoTime();
        State before = state;
        state = before.after(batch, send(batch, before.sentItems() - before.rejectedItems()));
        file.write(state);
        state.losses().stream()
            .skip(before.losses().size())
            .forEach(loss -> notices.print("the target did not store some items: " + loss));
        progress.update(state.sentItems(), batch.progress());
        pace(batch, startNanos);
        next = await(following);
      }
    }
    return state;
  }

  private State start(StateFile<State> file) throws IOException, InterruptedException {
    Optional<State> saved = file.read();
    if (saved.isEmpty()
        || (!source.resumesFromPosition()
            && saved.get().source.equals(source.identity())
            && saved.get().target.equals(target.name))) {
      String position = retries.run(() -> source.start(""));
      State first = new State(source.identity(), target.name, position, 0, 0, List.of());
      file.write(first);
      return first;
    }
    State state = saved.get();
    if (!state.source.equals(source.identity()) || !state.target.equals(target.name)) {
      throw new TransferException(
          "%s belongs to the import of %s into %s; choose another file with --state"
              .formatted(file.path(), state.source, state.target));
    }
    notices.print(
        "resuming after "
            + Formats.count(state.sentItems, source.noun())
            + ", from "
            + file.path());
    var _ = retries.run(() -> source.start(state.position));
    isInDoubt = true;
    return state;
  }

  /** Backpressure has no time limit: the server is working, and says when to retry. */
  private Done send(Batch batch, long storedItems) throws IOException, InterruptedException {
    while (true) {
      switch (retries.run(() -> attempt(batch, storedItems))) {
        case Done done -> {
          isInDoubt = false;
          return done;
        }
        case Backpressure backpressure -> {
          if (System.nanoTime() - backpressureNoticeNanos >= NOTICE_INTERVAL_NANOS) {
            backpressureNoticeNanos = System.nanoTime();
            notices.print("slowing down for backpressure: " + backpressure.reason());
          }
          Thread.sleep(backpressure.delay());
        }
      }
    }
  }

  private WriteOutcome attempt(Batch batch, long storedItems) throws InterruptedException {
    boolean wasInDoubt = isInDoubt;
    Optional<Batch> rest = wasInDoubt ? source.unsent(batch, storedItems) : Optional.of(batch);
    if (rest.isEmpty()) {
      return Done.STORED;
    }
    isInDoubt = true;
    try {
      WriteOutcome outcome =
          WriteOutcome.of(
              target.writes.post(rest.get().path(), rest.get().headers(), rest.get().body()));
      isInDoubt = wasInDoubt || (outcome instanceof Backpressure later && later.mayBeStored());
      return outcome;
    } catch (IOException e) {
      throw Status.UNAVAILABLE.withDescription(e.toString()).withCause(e).asRuntimeException();
    }
  }

  private void pace(Batch batch, long startNanos) throws IOException, InterruptedException {
    if (System.nanoTime() - caughtUpNanos > LEAD_NANOS_MAX) {
      // A strong read of no data returns when all stores have indexed the acknowledged requests.
      TimeRange noData = TimeRanges.of(1, 2);
      ListMetricsRequest request = ListMetricsRequest.newBuilder().setRange(noData).build();
      var _ = retries.run(() -> target.reads.metricService().listMetrics(request));
      caughtUpNanos = System.nanoTime();
    }
    long dueNanos = startNanos + (long) (1e9 * batch.items() / itemsPerSecond);
    Thread.sleep(Duration.ofNanos(Math.max(0, dueNanos - System.nanoTime())));
  }

  private static <T> T await(Future<T> result) throws IOException, InterruptedException {
    try {
      return result.get();
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new IllegalStateException(cause);
    }
  }
}
