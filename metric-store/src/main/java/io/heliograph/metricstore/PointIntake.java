package io.heliograph.metricstore;

import com.google.common.util.concurrent.AtomicLongMap;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.Workers;
import io.heliograph.consumer.FrameReader;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.retry.JoinedRequests;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.head.Backfill;
import io.heliograph.metricstore.head.FrameApplier;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.Omissions;
import io.heliograph.metricstore.head.PointVolumes;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.metricstore.span.RequestDecoder;
import io.heliograph.metricstore.span.SpanCapacity;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.Tenant;
import io.heliograph.metricstore.write.AppliedLog;
import io.heliograph.metricstore.write.HeadWriter;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.WireWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Adds the points of requests and of span metrics to their tenant's generation. Guarded by the
 * apply lock, except for methods marked thread-safe.
 */
final class PointIntake {

  private static final Duration CROWDED_AGE = Duration.ofMinutes(2);

  private final MetricStoreConfig config;
  private final BlockCatalog catalog;
  private final RetentionGuard guard;
  private final HeadWriter heads;
  private final AppliedLog log;
  private final SeriesQuotas quotas;
  private final LimitWarnings warnings;
  private final FrameReader frames = new FrameReader();
  private final RequestDecoder decoder;
  private final AtomicLongMap<String> rejected = AtomicLongMap.create();
  private final FrameApplier applier = new FrameApplier(frames, rejected);
  private final AtomicLong points = new AtomicLong();

  /** The tenants whose generation ends after the current frame. */
  private final Set<Tenant> ending = new HashSet<>();

  PointIntake(
      MetricStoreConfig config,
      BlockCatalog catalog,
      RetentionGuard guard,
      HeadWriter heads,
      AppliedLog log,
      SeriesQuotas quotas,
      InstantSource clock,
      Workers workers) {
    this.config = config;
    this.catalog = catalog;
    this.guard = guard;
    this.heads = heads;
    this.log = log;
    this.quotas = quotas;
    warnings = new LimitWarnings(clock);
    decoder = new RequestDecoder(frames, workers);
  }

  /** Starts to decode a frame that span metrics will probably count. */
  void expect(IngestFrame frame, LogPosition position) {
    if (frame.kind() == FrameKind.TRACES
        || (frame.kind() == FrameKind.LOGS && log.spans().closedEndUnixNanos(frame.tenant()) > 0)) {
      decoder.expect(frame, position);
    }
  }

  /** Called before a rollback. */
  void abort() {
    if (log.spans().hasFailed()) {
      decoder.stopHelpers();
    }
  }

  /** Begins a frame of any kind. Its time may close steps of span metrics. */
  void begin(IngestFrame frame, LogPosition position) {
    ending.clear();
    decoder.skipTo(position);
    log.spans().pass(frame, spanMetrics(frame, position));
  }

  /** Ends the generations that the frame has filled. */
  void end(LogPosition position) {
    ending.forEach(tenant -> heads.endGeneration(log, tenant, position.partition()));
  }

  /** A repeated request may restore values that were overwritten, so it is applied too. */
  SeriesVerdict takeWithRepeats(IngestFrame frame, LogPosition position) {
    SeriesVerdict verdict = SeriesVerdict.STORED;
    List<IngestFrame> requests = JoinedRequests.separate(frame);
    for (int i = 0; i < requests.size(); i++) {
      verdict =
          verdict.plus(take(requests.get(i), position, log.retries().hasRemoved(position, i)));
    }
    return verdict;
  }

  SeriesVerdict take(IngestFrame frame, LogPosition position, boolean isRepeated) {
    Tenant tenant = tenant(frame, position);
    if (tenant == null) {
      return SeriesVerdict.STORED;
    }
    long time = log.unixNanos(position.partition());
    Generation generation =
        tenant
            .currentGeneration(position.partition())
            .orElseGet(() -> new Generation(catalog.newGeneration()));
    Backfill backfill =
        log.backfills().of(tenant.name(), position.partition(), generation.isEmpty());
    PointVolumes volumes =
        log.backfills().volumesOf(tenant.name(), position.partition(), generation.isEmpty());
    if (generation.isEmpty()) {
      tenant.begin(generation, FrameRange.from(position.partition(), position.offset(), time));
    }
    long before = generation.bufferBytes();
    long received = frame.receivedUnixNanos();
    FrameApplier.Bounds bounds =
        new FrameApplier.Bounds(
            acceptedTimes(tenant.name(), received),
            Windows.begin(Windows.of(time)) - Backfill.AGE_NANOS,
            quotas.limits(tenant, time, frame.isAdmitted()),
            log.metadataPolicy(tenant.name()),
            isRepeated);
    FrameApplier.Records records =
        new FrameApplier.Records(tenant.limited(), log.omissions(), backfill, volumes);
    try {
      FrameApplier.Applied applied =
          applier.apply(frame, position, generation, lastEnded(tenant), bounds, records);
      points.addAndGet(applied.points());
      if (applied.verdict().rejected() > 0) {
        long dropped = tenant.limited().droppedAtLimit(received);
        warnings.dropped(tenant.name(), dropped, bounds.limits().reached(), quotas.seriesLimit());
      }

      if (applied.endsGeneration()
          || (bounds.limits().isCrowdedByReplacedSeries(generation) && isOld(tenant, position))
          || volumes.isFull(log.series().announced().exemplarsOfBlock())) {
        ending.add(tenant);
      }
      return applied.verdict();
    } finally {
      heads.grow(generation.bufferBytes() - before);
      catalog.changes().added(tenant.name(), applier.written());
    }
  }

  /** While a pair sends series with and without its label, each new generation is crowded again. */
  private boolean isOld(Tenant tenant, LogPosition position) {
    long begun = tenant.view().current(position.partition()).orElseThrow().frames().timeUnixNanos();
    return log.unixNanos(position.partition()) - begun >= CROWDED_AGE.toNanos();
  }

  void countSpans(IngestFrame frame, LogPosition position) {
    // Create the tenant first: a failure after counting would count the spans twice.
    Tenant tenant = tenant(frame, position);
    if (tenant != null) {
      SpanCapacity capacity = quotas.spanCapacity(tenant);
      log.spans()
          .take(
              frame, position, decoder, capacity, oldestTime(frame), spanMetrics(frame, position));
    }
  }

  void countRecords(IngestFrame frame, LogPosition position) {
    log.spans().takeRecords(frame, position, decoder, oldestTime(frame));
  }

  private long oldestTime(IngestFrame frame) {
    return acceptedTimes(frame.tenant(), frame.receivedUnixNanos()).startUnixNanos();
  }

  /** The newest generation that has ended but is not yet sealed. */
  private static @Nullable Generation lastEnded(Tenant tenant) {
    for (GenerationView view : tenant.view().generations().reversed()) {
      if (view.isEnded()) {
        return view.generation();
      }
    }
    return null;
  }

  /** Returns a sink that ingests the points of closed steps as part of the given frame. */
  private SpanSteps.Sink spanMetrics(IngestFrame sourceFrame, LogPosition position) {
    return new SpanSteps.Sink() {
      @Override
      public void step(String tenant, WireWriter metrics) {
        log.markChanged();
        var _ =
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

  /** Returns the frame's tenant, created if necessary; null if the tenant limit is reached. */
  private @Nullable Tenant tenant(IngestFrame frame, LogPosition position) {
    if (!log.admits(frame.tenant(), log.unixNanos(position.partition()))) {
      frames.rejectTenant(frame, position);
      return null;
    }
    return catalog.tenant(frame.tenant()).orElseGet(() -> catalog.add(frame.tenant()));
  }

  /** The timestamps that a tenant's points may have in a request. Thread-safe. */
  TimeRange acceptedTimes(String tenant, long receivedUnixNanos) {
    return TimeRange.closed(
        guard.limit(receivedUnixNanos) - log.rules().ageOf(tenant, config.retention()).toNanos(),
        receivedUnixNanos + config.futureTolerance().toNanos());
  }

  /** Thread-safe. */
  MetricStoreStatistics statistics(StatisticsCollector collected) {
    return collected.collect(points.get(), rejected.asMap(), heads.merges(), heads.failure());
  }

  /** The skipped frames by reason. Thread-safe. */
  Map<String, Long> omitted() {
    return frames.omitted();
  }
}
