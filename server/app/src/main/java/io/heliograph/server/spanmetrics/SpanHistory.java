package io.heliograph.server.spanmetrics;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.receiver.ingest.OwnRequests;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.budget.YieldingThreads;
import io.heliograph.storage.file.StorageException;
import io.heliograph.storage.file.StorageUnavailableException;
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
 * Gives the spans that an older version has stored their metrics, oldest first, in the background.
 * They go through the log like received ones. It goes on after a restart; what is done twice
 * changes nothing, since points of the same time replace each other. Thread-safe.
 */
public final class SpanHistory implements AutoCloseable {

  /** Read and appended at once. */
  private static final long PART_NANOS = 60 * SpanSteps.STEP_NANOS;

  /**
   * By then the metric store has closed the steps in which it counted only a part of the spans. Of
   * two points of one time the later counts, so the history comes after.
   */
  private static final Duration DELAY = Duration.ofSeconds(45);

  /**
   * For so long after the first start the metric store may not count spans yet: it begins with the
   * log's first frame of time.
   */
  private static final Duration BEGIN = Duration.ofSeconds(20);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);
  private static final Logger LOG = LoggerFactory.getLogger(SpanHistory.class);

  private final TraceStore traces;
  private final StepsOfSpans steps;
  private final IngestLog log;
  private final Path directory;
  private final InstantSource clock;
  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, new YieldingThreads(Thread.ofPlatform().name("span-history").daemon().factory()));

  private volatile boolean isComplete;

  SpanHistory(TraceStore traces, IngestLog log, Path directory, InstantSource clock) {
    this.traces = traces;
    this.steps = new StepsOfSpans(traces);
    this.log = log;
    this.directory = directory;
    this.clock = clock;
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /**
   * Begins where the last start stopped. The first one notes which spans are history.
   *
   * @param directory of the server's data
   */
  public static SpanHistory open(
      TraceStore traces, IngestLog log, Path directory, InstantSource clock) {
    SpanHistory history = new SpanHistory(traces, log, directory, clock);
    if (history.begin()) {
      history.isComplete = true;
    } else {
      history.schedule(DELAY);
    }
    return history;
  }

  /**
   * Notes that no span is history, unless it is known which are: for a server that starts empty and
   * reads a shared log, whose spans have their metrics there. To be called before {@link #open}.
   *
   * @param directory of the server's data
   */
  public static void none(Path directory) {
    if (HistoryProgress.read(directory).isEmpty()) {
      new HistoryProgress(0, Map.of()).write(directory);
    }
  }

  /** Notes which spans are history, and returns whether all of them have their metrics. */
  boolean begin() {
    HistoryProgress progress =
        HistoryProgress.read(directory)
            .orElseGet(() -> {
              HistoryProgress first =
                  new HistoryProgress(
                      tenants().isEmpty() ? now() : now() + BEGIN.toNanos(), Map.of());
              first.write(directory);
              return first;
            });
    return tenants().stream().allMatch(tenant -> next(progress, tenant) >= end(progress));
  }

  private List<String> tenants() {
    return traces.consumer().store().tenants();
  }

  /** Where a tenant's history goes on. */
  private long next(HistoryProgress progress, String tenant) {
    long reached = progress.reached(tenant);
    return reached > 0 ? reached : step(traces.holdings(tenant).oldestUnixNanos());
  }

  /** The first step that isn't history. */
  private static long end(HistoryProgress progress) {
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

  /** Outermost frame of the thread. */
  private void run() {
    try {
      takeAll();
      if (!thread.isShutdown()) {
        isComplete = true;
        LOG.info("all stored spans have metrics");
      }
    } catch (StorageException e) {
      if (!thread.isShutdown()) {
        LOG.warn("metrics of stored spans wait", e);
        schedule(PAUSE_AFTER_FAILURE);
      }
    } catch (RuntimeException e) {
      LOG.error("metrics of stored spans: given up until the next start", e);
    }
  }

  /** Takes what is left, part by part. */
  void takeAll() {
    HistoryProgress progress = HistoryProgress.read(directory).orElseThrow();
    for (String tenant : tenants()) {
      long end = end(progress);
      for (long from = next(progress, tenant);
          from < end && !thread.isShutdown();
          from = progress.reached(tenant)) {
        long to = Math.min(end, from + PART_NANOS);
        append(tenant, steps.metrics(tenant, new TimeRange(from, to)));
        progress = progress.with(tenant, to);
        progress.write(directory);
      }
    }
  }

  private void append(String tenant, byte[] metrics) {
    if (metrics.length == 0) {
      return;
    }
    Optional<AppendResult.Refused> refusal =
        OwnRequests.append(log, Signal.METRICS, tenant, now(), metrics).join();
    if (refusal.isPresent()) {
      throw new StorageUnavailableException(
          "cannot append metrics of stored spans",
          new IOException("log: " + refusal.get().reason()));
    }
  }

  /** Stops after the part at hand. */
  @Override
  public void close() {
    // Not interrupted: that would close files that others read.
    thread.close();
  }
}
