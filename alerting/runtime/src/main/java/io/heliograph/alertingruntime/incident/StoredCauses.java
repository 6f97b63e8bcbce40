package io.heliograph.alertingruntime.incident;

import io.grpc.Status;
import io.heliograph.analysis.cause.RootCauses;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.RootCause;
import io.heliograph.query.QueryService;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.document.Notes;
import io.heliograph.storage.TenantScope;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;

/** Runs the analyses of incidents against the stores, with a budget of their own. Thread-safe. */
public final class StoredCauses implements IncidentCauses.Analysis {

  private static final long MEMORY_BYTES = 192L << 20;

  private static final SearchBudget.Limits LIMITS =
      new SearchBudget.Limits(Duration.ofSeconds(15), Long.MAX_VALUE, MEMORY_BYTES);

  private static final Duration INDEXING_TIMEOUT = Duration.ofSeconds(15);

  private final QueryService.Stores stores;
  private final ReadWatermark watermark;

  public StoredCauses(QueryService.Stores stores, ReadWatermark watermark) {
    this.stores = stores;
    this.watermark = watermark;
  }

  /** Span metrics open an incident before its spans are indexed. Returns whether they are now. */
  private boolean awaitIndexing() {
    try {
      return watermark.awaitApplied(watermark.acknowledged(), INDEXING_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public RootCause run(String tenant, FindRootCauseRequest request) {
    boolean isIndexed = awaitIndexing();
    try (SearchBudget budget =
        new SearchBudget(LIMITS, new MemoryBudget(MEMORY_BYTES), System::nanoTime)) {
      FindRootCauseResponse response =
          new RootCauses(stores.shards(), new Notes(stores.documents()))
              .find(new Call(TenantScope.all(tenant), budget), request);
      RootCause cause = response.getRootCause();
      // A sample that could not be read must not look like a range without traces.
      if (!(isIndexed && response.getStatistics().getComplete())
          && Math.min(cause.getTraceCount(), cause.getBaselineTraceCount()) == 0) {
        throw Status.UNAVAILABLE
            .withDescription(
                isIndexed
                    ? "reading the traces failed: " + response.getStatistics().getWarningsList()
                    : "the traces are not indexed yet")
            .asRuntimeException();
      }
      return cause;
    }
  }
}
