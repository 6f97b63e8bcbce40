package io.heliograph.metricstore;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.SetMultimap;
import com.google.common.util.concurrent.AtomicLongMap;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.CpuPriority;
import io.heliograph.consumer.FrameReader;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.ConsumerAgent;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.ingestlog.retry.JoinedRequests;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Backfill;
import io.heliograph.metricstore.head.FrameApplier;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.Omissions;
import io.heliograph.metricstore.head.SeriesLimits;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.manifest.SeriesAllowance;
import io.heliograph.metricstore.manifest.TenantRetention;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.write.AppliedLog;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.metricstore.write.HeadWriter;
import io.heliograph.metricstore.write.RetentionDecisions;
import io.heliograph.metricstore.write.SeriesCount;
import io.heliograph.metricstore.write.SeriesDeletion;
import io.heliograph.metricstore.write.SeriesShares;
import io.heliograph.storage.Intervals;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.WireWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's write path: applies frames to the heads and writes the heads to blocks. Thread-safe;
 * frames are applied one at a time.
 */
final class PointIngest implements LogConsumer {

  /*
   * Frames are applied to their tenant's current generation (the head). A checkpoint freezes the
   * points in memory on the consumer thread, and writes them to increments in the background. The
   * increments are published together with the applied log positions in a single commit, so a frame
   * is either in a block or replayed, never both. Compaction follows, but neither frames nor the
   * next checkpoint wait for it.
   *
   * The log alone determines which points are accepted and which frames belong to a generation: all
   * generations end before the first frame that was received in another two-hour window, and a
   * backfill can end its tenant's earlier. A deletion does not end a generation, but freezes the
   * earlier points, so that it applies to whole increments.
   */

  private static final Logger LOG = LoggerFactory.getLogger(PointIngest.class);

  /** How often retention runs while writes are rejected. */
  private static final Duration RETENTION_INTERVAL = Duration.ofSeconds(5);

  private final MetricStoreConfig config;
  private final InstantSource clock;
  private final BlockCatalog catalog;
  private final RetentionGuard guard;
  private final HeadWriter heads;
  private final FrameReader frames = new FrameReader();
  private final AtomicLongMap<String> rejected = AtomicLongMap.create();
  private final FrameApplier applier = new FrameApplier(frames, rejected);
  private final Outcomes<DeletedSeries> deletions = new Outcomes<>();

  /** Held while applying a frame and while freezing the heads. */
  private final Object applyLock = new Object();

  private final LimitWarnings warnings;
  private final AppliedLog log;
  private final RetentionDecisions decisions;

  /** The tenants whose generation ends after the current frame. */
  private final Set<Tenant> ending = new HashSet<>();

  private Instant lastCheckpoint;
  private Instant lastRetention = Instant.EPOCH;
  private boolean isClosed;
  private volatile long appliedUnixNanos;
  private final AtomicLong points = new AtomicLong();

  /**
   * @param background runs checkpoints and compaction, concurrently if it has two threads
   */
  PointIngest(
      MetricStoreConfig config,
      InstantSource clock,
      Executor background,
      BlockCatalog catalog,
      RetentionGuard guard) {
    this.guard = guard;
    this.config = config;
    this.clock = clock;
    this.catalog = catalog;
    warnings = new LimitWarnings(clock);
    heads = new HeadWriter(config.headBytes(), config.retention(), guard, catalog, background);
    log = new AppliedLog(catalog.log(), config.maxTenants(), config.retention());
    decisions = new RetentionDecisions(config.retention(), guard, catalog, heads, log);
    lastCheckpoint = clock.instant();
  }

  @Override
  public StoreSnapshot snapshot(FileLinks links) {
    return catalog.snapshot(links);
  }

  @Override
  public CpuPriority priority() {
    return CpuPriority.ALERTING;
  }

  @Override
  public String name() {
    return Signal.METRICS.label();
  }

  @Override
  public Set<FrameKind> kinds() {
    return config.makesSpanMetrics()
        ? Set.of(
            FrameKind.METRICS, FrameKind.TRACES, FrameKind.LOGS, FrameKind.TIME, FrameKind.DELETION)
        : Set.of(FrameKind.METRICS, FrameKind.TIME, FrameKind.DELETION);
  }

  @Override
  public Map<String, Long> omitted() {
    return frames.omitted();
  }

  @Override
  public long duplicates() {
    return log.retries().duplicates(FrameKind.METRICS);
  }

  /** The outcomes of deletions. */
  Outcomes<DeletedSeries> deletions() {
    return deletions;
  }

  @Override
  public long checkpointedOffset(int partition) {
    return Math.max(
        catalog.log().positions().getOrDefault(partition, 0L), log.firstOffset(partition));
  }

  @Override
  public long passedOffset(int partition) {
    synchronized (applyLock) {
      return log.offset(partition);
    }
  }

  @Override
  public void behind(int partition, long endOffset, String detail) {
    synchronized (applyLock) {
      log.await(partition, endOffset, detail);
      catalog.changes().reset();
    }
  }

  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    synchronized (applyLock) {
      log.follow(incarnation, partition, startOffset);
      catalog.changes().reset();
    }
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    synchronized (applyLock) {
      log.missing(gap);
      catalog.changes().reset();
    }
  }

  /** The log's time at the last checkpoint; 0 before the first. Thread-safe. */
  long checkpointedUnixNanos() {
    return catalog.log().unixNanos();
  }

  /** The log's time at the last applied frame. Thread-safe. */
  long appliedUnixNanos() {
    return appliedUnixNanos;
  }

  /** The tenants that count towards the limit. Thread-safe. */
  List<String> admittedTenants() {
    return log.admittedTenants(appliedUnixNanos);
  }

  /** The tenants that have span metrics. Thread-safe. */
  Set<String> spanTenants() {
    return log.spans().tenants();
  }

  /** The end of a tenant's last complete step of span metrics; 0 if there is none. */
  long spanStepsEnd(String tenant) {
    return log.spans().closedEndUnixNanos(tenant);
  }

  /** The effects of a tenant's retention rules. Thread-safe. */
  TenantRetention retention(String tenant) {
    return log.rules().of(tenant);
  }

  /** The ranges of missing frames. Thread-safe. */
  List<LogEntry.Gap> gaps() {
    return log.gaps();
  }

  /** Returns warnings if points in a time range may be missing, for any tenant. */
  List<String> gapWarnings(long startUnixNanos, long endUnixNanos) {
    return log.gapWarnings(startUnixNanos, endUnixNanos);
  }

  /** The items that metrics lack. Thread-safe. */
  Omissions omissions() {
    return log.omissions();
  }

  /** The timestamps that a tenant's points may have in a request. Thread-safe. */
  TimeRange acceptedTimes(String tenant, long receivedUnixNanos) {
    return TimeRange.closed(
        guard.limit(receivedUnixNanos) - log.rules().ageOf(tenant, config.retention()).toNanos(),
        receivedUnixNanos + config.futureTolerance().toNanos());
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    synchronized (applyLock) {
      checkHealthy();
      if (position.offset() < log.offset(position.partition())) {
        return;
      }
      heads.makeRoom(log);
      ending.clear();
      boolean isInNewWindow = log.begin(frame, position);
      if (isInNewWindow) {
        endGenerations(position);
      }
      log.spans().pass(frame, spanMetrics(frame, position));
      IngestFrame fresh = log.retries().filter(frame, position);
      if (frame.kind() == FrameKind.METRICS && !frame.equals(fresh)) {
        takeWithRepeats(frame, position);
      } else if (fresh != null) {
        dispatch(fresh, position);
      }
      log.end(frame, position);
      appliedUnixNanos = log.unixNanos(position.partition());
      ending.forEach(tenant -> heads.endGeneration(log, tenant, position.partition()));
      if (frame.kind() == FrameKind.DELETION && heads.hasQueuedSteps()) {
        var _ = startCheckpoint();
      }
      if (isInNewWindow) {
        heads.awaitSealing(log);
      }
    }
  }

  private void dispatch(IngestFrame frame, LogPosition position) {
    switch (frame.kind()) {
      case METRICS -> take(frame, position, false);
      case TRACES -> countSpans(frame, position);
      case LOGS -> log.spans().takeRecords(frame, position, frames);
      case DELETION -> delete(frame, position);
      case TIME -> applyTimeFrame(frame, position);
      case DOCUMENT, LANES, HEARTBEAT, FENCED -> {}
    }
  }

  private void endGenerations(LogPosition position) {
    int partition = position.partition();
    Map<String, Integer> series = SeriesShares.toReserve(catalog.tenants(), partition);
    log.series(log.series().reserve(series, log.unixNanos(partition)));
    log.advance(partition, position.offset());
    heads.endGenerations(log, partition, position.offset());
  }

  private void applyTimeFrame(IngestFrame frame, LogPosition position) {
    SeriesAllowance.in(frame).ifPresent(allowance -> log.series(log.series().with(allowance)));
    SizeCutoff.in(frame, Signal.METRICS).ifPresent(heads::cutOff);
    decisions.apply(frame, position);
    CapacityAnnouncement.in(frame)
        .ifPresentOrElse(found -> announce(found, position), log.spans()::endHistory);
  }

  private void announce(CapacityAnnouncement announcement, LogPosition position) {
    int before = log.series().announced().limit();
    long time = log.unixNanos(position.partition());
    log.series(log.series().announce(announcement.server(), announcement.capacity(), time));
    int limit = log.series().announced().limit();
    if (limit != before) {
      LOG.atInfo().addKeyValue("series", limit).log("server-wide series limit set");
    }
  }

  /** Thread-safe. */
  SetMultimap<String, String> openErrorPatterns(String tenant) {
    synchronized (applyLock) {
      return log.spans().errorPatterns(tenant);
    }
  }

  /** The server-wide series limit that applies now. Thread-safe. */
  int seriesLimit() {
    return log.series().appliedBy(config.capacity()).limit();
  }

  /** The series that a tenant may have in this shard. Thread-safe. */
  int allowedSeries(String tenant) {
    return log.series().allowance().of(tenant, config.maxSeriesOf(tenant));
  }

  /** The series that a tenant is expected to send again after a window has ended. Thread-safe. */
  int reservedSeries(String tenant) {
    return log.series().reservedAt(log.unixNanos(0)).getOrDefault(tenant, 0);
  }

  private SeriesLimits limits(Tenant tenant, long unixNanos) {
    return new SeriesLimits(
        allowedSeries(tenant.name()),
        config.maxSeriesPerMetric(),
        () ->
            SeriesShares.allowance(
                tenant, catalog.tenants(), seriesLimit(), log.series().reservedAt(unixNanos)));
  }

  /** Returns a sink that ingests the points of closed steps as part of the given frame. */
  private SpanSteps.Sink spanMetrics(IngestFrame sourceFrame, LogPosition position) {
    return new SpanSteps.Sink() {
      @Override
      public void step(String tenant, WireWriter metrics) {
        log.markChanged();
        take(
            new IngestFrame(
                Signal.METRICS,
                tenant,
                sourceFrame.receivedUnixNanos(),
                IngestFrame.VALID_OTLP_PROTOBUF,
                metrics.array(),
                0,
                metrics.size()),
            position,
            false);
      }

      @Override
      public void late(String service, LongSummaryStatistics ends) {
        rejected.addAndGet(Omissions.LATE_SPAN, ends.getCount());
        Omissions.Items spans = new Omissions.Items(ends.getCount(), ends.getMin(), ends.getMax());
        log.omissions().add(sourceFrame.tenant(), Omissions.LATE_SPAN, service, spans);
      }

      @Override
      public void unpaired(long spans) {
        rejected.addAndGet("unpaired_call", spans);
      }
    };
  }

  private void countSpans(IngestFrame frame, LogPosition position) {
    // Create the tenant first: a failure after counting would count the spans twice.
    if (tenant(frame, position) != null) {
      log.spans().take(frame, position, frames, spanMetrics(frame, position));
    }
  }

  /** Returns the frame's tenant, created if necessary; null if the tenant limit is reached. */
  private @Nullable Tenant tenant(IngestFrame frame, LogPosition position) {
    if (!log.admits(frame.tenant(), log.unixNanos(position.partition()))) {
      frames.rejectTenant(frame, position);
      return null;
    }
    return catalog.tenant(frame.tenant()).orElseGet(() -> catalog.add(frame.tenant()));
  }

  /** A repeated request may restore values that were overwritten, so it is applied too. */
  private void takeWithRepeats(IngestFrame frame, LogPosition position) {
    List<IngestFrame> requests = JoinedRequests.separate(frame);
    for (int i = 0; i < requests.size(); i++) {
      take(requests.get(i), position, log.retries().hasRemoved(position, i));
    }
  }

  private void take(IngestFrame frame, LogPosition position, boolean isRepeated) {
    Tenant tenant = tenant(frame, position);
    if (tenant == null) {
      return;
    }
    long time = log.unixNanos(position.partition());
    Generation generation =
        tenant
            .currentGeneration(position.partition())
            .orElseGet(() -> new Generation(catalog.newGeneration()));
    Backfill backfill =
        log.backfills().of(tenant.name(), position.partition(), generation.isEmpty());
    if (generation.isEmpty()) {
      tenant.begin(generation, FrameRange.from(position.partition(), position.offset(), time));
    }
    long before = generation.bufferBytes();
    long received = frame.receivedUnixNanos();
    FrameApplier.Bounds bounds =
        new FrameApplier.Bounds(
            acceptedTimes(tenant.name(), received),
            Windows.begin(Windows.of(time)) - Backfill.AGE_NANOS,
            limits(tenant, time),
            isRepeated);
    FrameApplier.Records records =
        new FrameApplier.Records(tenant.limited(), log.omissions(), backfill);
    try {
      FrameApplier.Applied applied = applier.apply(frame, position, generation, bounds, records);
      points.addAndGet(applied.points());
      if (applied.beyondLimits() > 0) {
        long dropped = tenant.limited().droppedAtLimit(received);
        warnings.dropped(tenant.name(), dropped, bounds.limits().reached(), seriesLimit());
      }

      if (applied.endsGeneration()) {
        ending.add(tenant);
      }
    } finally {
      heads.grow(generation.bufferBytes() - before);
      catalog.changes().added(tenant.name(), applier.written());
    }
  }

  private void delete(IngestFrame frame, LogPosition position) {
    RowDeletion request;
    try {
      request = RowDeletion.of(frame);
    } catch (CorruptBytesException | IllegalArgumentException e) {
      LOG.error("skipping invalid deletion request: {} at {}", frame, position, e);
      deletions.fail(frame.requestId(), e);
      return;
    }
    if (request.signal() == Signal.METRICS) {
      TimeRange range = new TimeRange(request.startUnixNanos(), request.endUnixNanos());
      log.spans().delete(frame.tenant(), new SpanSeriesFilter(request.filter(), range));
      catalog
          .tenant(frame.tenant())
          .ifPresentOrElse(
              tenant -> delete(tenant, request, frame.requestId(), position),
              () -> deletions.complete(frame.requestId(), new DeletedSeries(0, List.of())));
    }
  }

  /** Schedules a deletion to be published once all earlier points are in blocks. */
  private void delete(
      Tenant tenant, RowDeletion request, @Nullable UUID requestId, LogPosition position) {
    LogState behind = log.state().behind(position.partition(), position.offset());
    heads.whenWritten(
        log,
        sequence -> {
          PointDeletion deletion =
              new PointDeletion(
                  tenant.name(),
                  sequence,
                  request.filter(),
                  request.startUnixNanos(),
                  request.endUnixNanos(),
                  behind.unixNanos(),
                  Optional.empty());
          try {
            SeriesCount count = new SeriesDeletion(tenant, deletion).publish(catalog, behind);
            heads.whenCounted(count, deleted -> deletions.complete(requestId, deleted));
          } catch (IllegalArgumentException e) {
            deletions.fail(requestId, e);
          }
        });
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    synchronized (applyLock) {
      checkHealthy();
      log.advance(partition, appliedOffset);
      log.retries().checkpointed(partition, checkpointedOffset(partition));
      Instant now = clock.instant();
      if (guard.areWritesRejected() && Intervals.isOver(lastRetention, RETENTION_INTERVAL, now)) {
        lastRetention = now;
        heads.enforceRetention(log, partition);
      }
      boolean isDue =
          Intervals.isOver(lastCheckpoint, config.checkpointInterval(), now)
              && !guard.disk().isExhausted();
      if (heads.hasQueuedSteps() || (isDue && (log.hasChanges() || heads.isPending()))) {
        var _ = startCheckpoint();
        return;
      }
      heads.retry(isDue);
      if (isDue) {
        lastCheckpoint = clock.instant();
      }
    }
  }

  /** Frames are visible as soon as they are applied. */
  @Override
  public void publish(int partition, long appliedOffset) {
    synchronized (applyLock) {
      log.advance(partition, appliedOffset);
    }
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    synchronized (applyLock) {
      checkHealthy();
      log.advance(partition, appliedOffset);
      var _ = startCheckpoint();
    }
  }

  /** Starts a checkpoint, or returns null if one is in progress. Requires the apply lock. */
  private @Nullable CompletableFuture<Void> startCheckpoint() {
    CompletableFuture<Void> started = heads.start(log);
    if (started != null) {
      lastCheckpoint = clock.instant();
    }
    return started;
  }

  private void checkHealthy() {
    heads.checkHealthy();
    if (isClosed) {
      throw new IllegalStateException("metric store is closed");
    }
  }

  /**
   * Writes the heads to blocks, publishes the blocks and waits until they are durable.
   *
   * @throws StorageUnavailableException if the write fails
   */
  void checkpoint() {
    CompletableFuture<Void> started = null;
    while (started == null) {
      // Wait without the lock, so that frames can still be applied.
      heads.await();
      synchronized (applyLock) {
        checkHealthy();
        started = startCheckpoint();
      }
    }
    try {
      started.join();
    } catch (CompletionException e) {
      Throwable cause = requireNonNull(e.getCause(), "cause");
      throw cause instanceof StorageException
          ? new StorageUnavailableException("checkpoint failed: " + cause.getMessage(), cause)
          : new IllegalStateException("checkpoint stopped", cause);
    }
  }

  /** Fails if background work has stopped, because the last frame did not cause that failure. */
  @Override
  public void rollBack() {
    synchronized (applyLock) {
      checkHealthy();
      heads.rollBack();
      log.rollBack(catalog.log(), ConsumerAgent.behindWarning(name()));
      catalog.changes().reset();
    }
  }

  /** Schedules a corrupt block to be quarantined. */
  void quarantine(CorruptFileException corruption) {
    heads.quarantine(corruption);
  }

  /** Checkpoints and stops accepting frames. Returns false if already closed. */
  boolean close() {
    synchronized (applyLock) {
      if (isClosed) {
        return false;
      }
      isClosed = true;
      heads.close(log);
      deletions.cancel();
      return true;
    }
  }

  MetricStoreStatistics statistics(StatisticsCollector collected) {
    return collected.collect(
        points.get(), rejected.asMap(), heads.checkpoints(), heads.merges(), heads.failure());
  }
}
