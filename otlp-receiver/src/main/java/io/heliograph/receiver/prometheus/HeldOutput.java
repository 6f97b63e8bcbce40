package io.heliograph.receiver.prometheus;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ha.HaLabels;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ha.HeldRequest;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.IngestRequest;
import io.heliograph.receiver.ingest.Ingestion;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.wire.metric.LostSamples;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Ingests held requests by themselves, with the scope, limits and redaction of a received request.
 * Used for one round, by one thread.
 */
final class HeldOutput implements HaTracker.Output {

  private static final String PEER = "held samples";
  private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(2);
  private static final IngestOutcome TIMED_OUT =
      new IngestOutcome.Rejected("the ingest log is too slow", Duration.ZERO);

  private final Ingestion ingestion;
  private final MetricFamilies families;
  private final HaLabels labels;
  private final long deadlineNanos;

  /**
   * @param timeout for all requests together. Storing one again after a timeout is harmless,
   *     because series and time identify a sample
   */
  HeldOutput(Ingestion ingestion, MetricFamilies families, HaLabels labels, Duration timeout) {
    this.ingestion = ingestion;
    this.families = families;
    this.labels = labels;
    this.deadlineNanos = System.nanoTime() + timeout.toNanos();
  }

  @Override
  public IngestOutcome store(String tenant, HeldRequest held) {
    long remainingNanos = deadlineNanos - System.nanoTime();
    if (remainingNanos <= 0) {
      return TIMED_OUT;
    }
    RemoteWriteVersion version = RemoteWriteVersion.valueOf(held.body().format());
    RequestBuffer buffer = new RequestBuffer(ingestion.inFlight(), ingestion.limits().maxBytes());
    IngestRequest request =
        new IngestRequest(Signal.METRICS, tenant, held.scope(), buffer, PEER, version.protocol());
    CompletableFuture<IngestOutcome> outcome = new CompletableFuture<>();
    try {
      RemoteWriteExport.translateHeld(
          version,
          new TenantScope(tenant, held.scope()),
          families,
          held.body().message(),
          buffer,
          new ElectedReplicas.Released(labels, held));
      ingestion.ingest(request, outcome::complete);
    } catch (FullException e) {
      if (e.fill() == RequestBuffer.Fill.TOO_LARGE) {
        ingestion.rejectTooLarge(request, outcome::complete);
      } else {
        ingestion.rejectOverloaded(request, outcome::complete);
      }
    } catch (IOException e) {
      ingestion.rejectMalformed(request, "body", e.toString(), outcome::complete);
    }
    return outcome.completeOnTimeout(TIMED_OUT, remainingNanos, NANOSECONDS).join();
  }

  /** A report that times out may be counted twice, which only overstates the loss. */
  @Override
  public boolean report(String tenant, LostSamples lost) {
    long endNanos = deadlineNanos + REPORT_TIMEOUT.toNanos();
    return endNanos - System.nanoTime() > 0
        && ingestion
            .appendInternal(Signal.METRICS, tenant, lost.toRequest())
            .completeOnTimeout(false, endNanos - System.nanoTime(), NANOSECONDS)
            .join();
  }
}
