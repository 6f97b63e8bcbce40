package io.heliograph.incidents.cause;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.grpc.StatusRuntimeException;
import io.heliograph.analysis.cause.RootCauses;
import io.heliograph.analysis.cause.evidence.ExpectedCause;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.RootCause.MissingData;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryService;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.document.Notes;
import io.heliograph.query.shard.ShardWatermark;
import io.heliograph.storage.budget.SearchBudget;
import java.time.Duration;
import java.util.Map;

/** Runs the analyses of incidents against the stores, with a budget of their own. Thread-safe. */
public final class StoredCauses implements IncidentCauses.Analysis {

  private static final long MEMORY_BYTES = ProcessBudget.OF_THIS_PROCESS.rootCauseBytes();

  /** With twice a query's time limit, an analysis reduces its samples to end in 10 s. */
  private static final SearchBudget.Limits LIMITS =
      new SearchBudget.Limits(Duration.ofSeconds(60), Long.MAX_VALUE, MEMORY_BYTES);

  private static final Duration INDEXING_TIMEOUT = Duration.ofSeconds(15);

  private static final int RANGES_MAX = 10_000;

  private final QueryService.Stores stores;
  private final ReadWatermark watermark;

  /**
   * By tenant and the end of a range, the frames that were acknowledged when it was first
   * requested. A store that is always 30 s behind never reaches the newest frames in time, but it
   * does reach these.
   */
  private final Cache<Map.Entry<String, Long>, LogEnds> acknowledged =
      CacheBuilder.newBuilder().maximumSize(RANGES_MAX).build();

  public StoredCauses(QueryService.Stores stores, ReadWatermark watermark) {
    this.stores = stores;
    this.watermark = watermark;
  }

  @Override
  public ServiceNames names(String tenant) {
    return stores.shards().local().traces().serviceNames(tenant);
  }

  @Override
  public boolean isIndexed(String tenant, FindRootCauseRequest request) {
    return awaitIndexing(tenant, request, Duration.ZERO);
  }

  /** Span metrics open an incident before its spans are indexed. Returns whether they are now. */
  private boolean awaitIndexing(String tenant, FindRootCauseRequest request, Duration timeout) {
    LogEnds ends =
        acknowledged
            .asMap()
            .computeIfAbsent(
                Map.entry(tenant, request.getRange().getEndUnixNano()),
                _ -> watermark.acknowledged());
    try {
      return watermark.awaitApplied(ends, timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Waits for the other shards, and restricts the call to replicas that have caught up. */
  private boolean awaitShards(CallShards call) {
    try {
      LogEnds ends = caughtUp(Signal.TRACES);
      var _ = caughtUp(Signal.LOGS);
      call.require(ends);
      return true;
    } catch (StatusRuntimeException e) {
      // The shard lags. If it is down instead, the analysis fails.
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private LogEnds caughtUp(Signal signal) throws InterruptedException {
    ShardWatermark shards = stores.shards().watermark(signal.label());
    shards.await(shards.mark());
    return shards.requirements().required();
  }

  @Override
  public RootCause run(String tenant, FindRootCauseRequest request, ExpectedCause expected) {
    CallShards shards = new CallShards(CallShards.Policy.COMPLETE);
    boolean isIndexed = awaitIndexing(tenant, request, INDEXING_TIMEOUT) && awaitShards(shards);
    // Notes get the current names of their services from the scope.
    TenantScope scope = new TenantScope(tenant, ServiceScope.ALL.knowing(() -> names(tenant)));
    try (SearchBudget budget =
        new SearchBudget(LIMITS, ProcessBudget.MEMORY.part(MEMORY_BYTES), System::nanoTime)) {
      RootCause cause =
          new RootCauses(stores.shards(), new Notes(stores.documents()))
              .explain(new Call(scope, budget, false, shards), request, expected);
      return RootCauses.withoutFalseSilence(
          isIndexed ? cause : RootCauses.marked(cause, MissingData.MISSING_DATA_NOT_INDEXED));
    }
  }
}
