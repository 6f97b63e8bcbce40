package io.heliograph.server.document;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.process.StateMemory;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.query.document.DocumentChanges;
import java.time.Duration;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Writes document changes through the ingest log. Thread-safe. */
public final class LoggedDocuments implements DocumentChanges {

  private final IngestLog log;
  private final DocumentStore documents;
  private final InstantSource clock;
  private final Duration timeout;
  private final DocumentMemory memory;

  /**
   * @param timeout how long to wait for the store to apply a change that is in the log
   */
  public LoggedDocuments(
      IngestLog log, DocumentStore documents, InstantSource clock, Duration timeout) {
    this(
        log, documents, clock, timeout, new DocumentMemory(documents, StateMemory.OF_THIS_PROCESS));
  }

  private LoggedDocuments(
      IngestLog log,
      DocumentStore documents,
      InstantSource clock,
      Duration timeout,
      DocumentMemory memory) {
    this.memory = memory;
    this.log = log;
    this.documents = documents;
    this.clock = clock;
    this.timeout = timeout;
  }

  /** Returns a copy that writes through another view of the same log, such as the lease's. */
  public LoggedDocuments through(IngestLog other) {
    return new LoggedDocuments(other, documents, clock, timeout, memory);
  }

  /** The memory of the documents. One caller must keep it up to date, and close it. */
  public DocumentMemory memory() {
    return memory;
  }

  @Override
  public ChangeResult change(String tenant, DocumentChange change, UUID requestId)
      throws InterruptedException {
    memory.admit(tenant, change);
    CompletableFuture<ChangeResult> result = documents.outcomes().await(requestId);
    try {
      long received = UnixNanos.of(clock.instant());
      if (log.append(change.withQuotas().toFrame(tenant, received, requestId)).get()
          instanceof AppendResult.Rejected rejected) {
        throw unavailable("the ingest log rejected the write: " + rejected.reason());
      }
      return result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw unavailable("the store did not apply it within " + timeout.toMillis() / 1000.0 + " s");
    } catch (CancellationException | ExecutionException e) {
      throw unavailable("the store has stopped");
    } finally {
      result.cancel(false);
    }
  }

  private static StatusRuntimeException unavailable(String reason) {
    return Status.UNAVAILABLE
        .withDescription("document update not confirmed: " + reason + "; it may still be applied")
        .asRuntimeException();
  }
}
