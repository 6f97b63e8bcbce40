package io.heliograph.server.storage;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.incidents.store.DeletedQuotes;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.admin.RowDeletions;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Writes deletions through the log, so that every replica applies them at the same position. The
 * result comes from this server's own store. Thread-safe.
 */
public final class LoggedChanges implements RowDeletions {

  private final IngestLog log;
  private final Outcomes<DeletedRows> spans;
  private final Outcomes<DeletedRows> logRecords;
  private final Outcomes<DeletedSeries> dataPoints;
  private final Outcomes<DeletedRows> profiles;
  private final DocumentStore documents;
  private final InstantSource clock;
  private final UpgradeGate gate;

  public LoggedChanges(IngestLog log, Storage storage, InstantSource clock, UpgradeGate gate) {
    this.log = log;
    this.spans = storage.traces().consumer().deletions();
    this.logRecords = storage.logs().consumer().deletions();
    this.dataPoints = storage.metrics().deletions();
    this.profiles = storage.profiles().consumer().deletions();
    this.documents = storage.documents();
    this.clock = clock;
    this.gate = gate;
  }

  @Override
  public CompletableFuture<DeletedRows> spans(String tenant, Filter filter, TimeRange range) {
    return delete(tenant, deletion(Signal.TRACES, filter, range), spans);
  }

  @Override
  public CompletableFuture<DeletedRows> logRecords(
      String tenant, Filter filter, TimeRange range, boolean includesEscaped) {
    return delete(tenant, RowDeletion.ofLogs(filter, range, includesEscaped), logRecords);
  }

  @Override
  public CompletableFuture<DeletedSeries> dataPoints(
      String tenant, Filter filter, TimeRange range) {
    return delete(tenant, deletion(Signal.METRICS, filter, range), dataPoints);
  }

  @Override
  public CompletableFuture<DeletedRows> profiles(String tenant, Filter filter, TimeRange range) {
    return delete(tenant, deletion(Signal.PROFILES, filter, range), profiles);
  }

  @Override
  public Set<String> quotes(String tenant, Signal signal) {
    return DeletedQuotes.list(documents, tenant, signal);
  }

  @Override
  public void checkQuotes() {
    gate.require("delete items that incidents quote");
  }

  private static RowDeletion deletion(Signal signal, Filter filter, TimeRange range) {
    return new RowDeletion(signal, filter, range.startUnixNanos(), range.endUnixNanos());
  }

  private <T> CompletableFuture<T> delete(
      String tenant, RowDeletion deletion, Outcomes<T> outcomes) {
    UUID request = UUID.randomUUID();
    CompletableFuture<T> outcome = outcomes.await(request);
    CompletableFuture<Boolean> masked = documents.deletions().outcomes().await(request);
    byte[] payload = deletion.toPayload();
    log.append(
        new IngestFrame(
            FrameKind.DELETION,
            tenant,
            UnixNanos.of(clock.instant()),
            deletion.formatVersion(),
            payload,
            0,
            payload.length,
            request),
        result -> {
          if (result instanceof AppendResult.Rejected rejected) {
            masked.cancel(false);
            outcomes.fail(
                request,
                new StorageUnavailableException(
                    "cannot append a deletion",
                    new IOException("ingest log: " + rejected.reason())));
          }
        });
    return outcome.thenCompose(deleted -> masked.thenApply(_ -> deleted));
  }
}
