package io.heliograph.query;

import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndex;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.query.admin.RowDeletions;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Queues deletion frames until the stores' thread applies them. Thread-safe.
 *
 * @param frames receives the frames
 */
record AppliedDeletions(
    TraceStore traces,
    LogIndex logs,
    MetricStore metrics,
    ProfileStore profiles,
    Queue<IngestFrame> frames,
    LongSupplier unixNanos)
    implements RowDeletions {

  @Override
  public CompletableFuture<DeletedRows> spans(String tenant, Filter filter, TimeRange range) {
    return delete(tenant, of(Signal.TRACES, filter, range), traces.consumer().deletions());
  }

  @Override
  public CompletableFuture<DeletedRows> logRecords(
      String tenant, Filter filter, TimeRange range, boolean includesEscaped) {
    return delete(
        tenant, RowDeletion.ofLogs(filter, range, includesEscaped), logs.consumer().deletions());
  }

  @Override
  public CompletableFuture<DeletedSeries> dataPoints(
      String tenant, Filter filter, TimeRange range) {
    return delete(tenant, of(Signal.METRICS, filter, range), metrics.deletions());
  }

  @Override
  public CompletableFuture<DeletedRows> profiles(String tenant, Filter filter, TimeRange range) {
    return delete(tenant, of(Signal.PROFILES, filter, range), profiles.consumer().deletions());
  }

  private static RowDeletion of(Signal signal, Filter filter, TimeRange range) {
    return new RowDeletion(signal, filter, range.startUnixNanos(), range.endUnixNanos());
  }

  private <T> CompletableFuture<T> delete(
      String tenant, RowDeletion deletion, Outcomes<T> outcomes) {
    UUID request = UUID.randomUUID();
    CompletableFuture<T> outcome = outcomes.await(request);
    byte[] payload = deletion.toPayload();
    frames.add(
        new IngestFrame(
            FrameKind.DELETION,
            tenant,
            unixNanos.getAsLong(),
            deletion.formatVersion(),
            payload,
            0,
            payload.length,
            request));
    return outcome;
  }
}
