package io.heliograph.server.spanmetrics;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.process.LowPriorityThreads;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.receiver.ingest.InternalRequests;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backfills span metrics for spans that an older version stored, oldest first, in the background.
 * The metrics go through the log like received ones. The backfill resumes after a restart, and is
 * idempotent because points with the same timestamp replace each other. Thread-safe.
 */
public final class SpanMetricsBackfill implements AutoCloseable {

  /** The time range that is read and appended as one batch. */
  private static final long BATCH_NANOS = 60 * SpanSteps.STEP_NANOS;

  /**
   * After this delay, the metric store has closed the steps that it counted only in part. The later
   * of two points with the same timestamp wins, so the backfill must come afterwards.
   */
  private static final Duration DELAY = Duration.ofSeconds(45);

  /**
   * For this long after the first start, the metric store may not count spans yet: it begins at the
   * log's first time frame.
   */
  private static final Duration STARTUP_MARGIN = Duration.ofSeconds(20);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);
  private static final Logger LOG = LoggerFactory.getLogger(SpanMetricsBackfill.class);

  private final TraceStore traces;
  private final StepsOfSpans steps;
  private final IngestLog log;
  private final Path directory;
  private final InstantSource clock;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, new LowPriorityThreads(Thread.ofPlatform().name("span-history").daemon().factory()));

  private volatile boolean isComplete;

  SpanMetricsBackfill(TraceStore traces, IngestLog log, Path directory, InstantSource clock) {
    this.traces = traces;
    this.steps = new StepsOfSpans(traces);
    this.log = log;
    this.directory = directory;
    this.clock = clock;
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /**
   * Resumes the backfill. The first start records which spans need it.
   *
   * @param directory the data directory
   */
  public static SpanMetricsBackfill open(
      TraceStore traces, IngestLog log, Path directory, InstantSource clock) {
    SpanMetricsBackfill backfill = new SpanMetricsBackfill(traces, log, directory, clock);
    if (backfill.begin()) {
      backfill.isComplete = true;
    } else {
      backfill.schedule(DELAY);
    }
    return backfill;
  }

  /**
   * Records that no backfill is needed, unless progress is already recorded. For a server that
   * starts empty on a shared log, or whose metric store has counted spans before: a second backfill
   * would replace exact metrics with approximate ones. Call this before {@link #open}.
   *
   * @param directory the data directory
   */
  public static void none(Path directory) {
    if (!hasProgress(directory)) {
      new BackfillProgress(0, Map.of()).write(directory);
    }
  }

  private static boolean hasProgress(Path directory) {
    try {
      return BackfillProgress.read(directory).isPresent();
    } catch (CorruptFileException e) {
      LOG.warn("{}; the span metrics backfill does not continue", e.getMessage());
      return false;
    }
  }

  /** Records the backfill range on the first start, and returns whether the backfill is done. */
  boolean begin() {
    BackfillProgress progress =
        BackfillProgress.read(directory)
            .orElseGet(() -> {
              BackfillProgress first =
                  new BackfillProgress(
                      tenants().isEmpty() ? now() : now() + STARTUP_MARGIN.toNanos(), Map.of());
              first.write(directory);
              return first;
            });
    boolean isDone = tenants().stream().allMatch(tenant -> next(progress, tenant) >= end(progress));
    if (isDone && progress.endUnixNanos() != 0) {
      finish();
    }
    return isDone;
  }

  /** Old spans that arrive later, as in an import, must not start another backfill. */
  private void finish() {
    new BackfillProgress(0, Map.of()).write(directory);
  }

  private List<String> tenants() {
    return traces.consumer().store().tenants();
  }

  /** The time at which a tenant's backfill continues. */
  private long next(BackfillProgress progress, String tenant) {
    long reached = progress.reached(tenant);
    return reached > 0 ? reached : step(traces.storageTotals(tenant).oldestUnixNanos());
  }

  /** The first step after the backfill range. */
  private static long end(BackfillProgress progress) {
    return step(progress.endUnixNanos());
  }

  private static long step(long unixNanos) {
    return Math.floorDiv(unixNanos, SpanSteps.STEP_NANOS) * SpanSteps.STEP_NANOS;
  }

  private long now() {
    return UnixNanos.of(clock.instant());
  }

  /** Whether every stored span has its metrics. */
  public boolean isComplete() {
    return isComplete;
  }

  private void schedule(Duration delay) {
    var _ = thread.schedule(this::run, delay.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** The thread's entry point. */
  private void run() {
    try {
      takeAll();
      if (!thread.isShutdown()) {
        isComplete = true;
        LOG.info("span metrics backfill is complete");
      }
    } catch (StorageException e) {
      if (!thread.isShutdown()) {
        LOG.warn("span metrics backfill failed; will retry", e);
        schedule(PAUSE_AFTER_FAILURE);
      }
    } catch (RuntimeException e) {
      LOG.error("span metrics backfill failed; it will resume after a restart", e);
    }
  }

  /** Backfills the remaining range, batch by batch. */
  void takeAll() {
    BackfillProgress progress = BackfillProgress.read(directory).orElseThrow();
    for (String tenant : tenants()) {
      long end = end(progress);
      for (long from = next(progress, tenant);
          from < end && !thread.isShutdown();
          from = progress.reached(tenant)) {
        long to = Math.min(end, from + BATCH_NANOS);
        append(tenant, steps.metrics(tenant, new TimeRange(from, to)));
        progress = progress.with(tenant, to);
        progress.write(directory);
      }
    }
    if (!thread.isShutdown()) {
      finish();
    }
  }

  private void append(String tenant, byte[] metrics) {
    if (metrics.length == 0) {
      return;
    }
    Optional<AppendResult.Rejected> rejection =
        InternalRequests.append(log, Signal.METRICS, tenant, now(), metrics).join();
    if (rejection.isPresent()) {
      throw new StorageUnavailableException(
          "cannot append metrics of stored spans",
          new IOException("ingest log: " + rejection.get().reason()));
    }
  }

  /** Stops after the current batch. */
  @Override
  public void close() {
    // Do not interrupt the thread: that would close files that other threads read.
    thread.close();
  }
}
