package io.heliograph.query.admin;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.GetQueryPlanRequest;
import io.heliograph.api.v1.PlanStep;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.SlowQuery;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CompletedCall;
import io.heliograph.query.plan.PlannedRequests;
import io.heliograph.query.plan.QueryPlans;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongSupplier;

/** Records and logs queries that were slow or hit a limit, with their plans. Thread-safe. */
public final class SlowQueries implements CompletedCall.Listener {

  private static final int TENANT_BYTES = 512 << 10;

  /** A slow query keeps its query slot while it is planned. */
  private static final Duration PLAN_TIMEOUT = Duration.ofSeconds(1);

  private final Duration threshold;
  private final QueryPlans plans;
  private final Budgets budgets;
  private final InstantSource clock;
  private final SlowQueryLog log;
  private final RecentQueries recent = new RecentQueries(TENANT_BYTES);

  private final Set<PendingPlan> planning = ConcurrentHashMap.newKeySet();

  private record PendingPlan(String tenant, CountDownLatch done) {}

  /**
   * @param threshold the duration from which a query is slow
   * @param budgets for planning
   */
  public SlowQueries(
      Duration threshold,
      QueryPlans plans,
      Budgets budgets,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.threshold = threshold;
    this.plans = plans;
    this.budgets = budgets.limitedTo(PLAN_TIMEOUT);
    this.clock = clock;
    this.log = new SlowQueryLog(nanoTime);
  }

  /**
   * Planning can take as long as the query did, so it follows the response. The query is recorded
   * before the response, because the client's next request can be a deletion that must clear it.
   */
  @Override
  public void ended(CompletedCall call, Runnable endResponse) {
    if (!isRecorded(call)) {
      endResponse.run();
      return;
    }
    SlowQuery query = describe(call);
    recent.add(call.tenant(), query);
    PendingPlan pending = new PendingPlan(call.tenant(), new CountDownLatch(1));
    planning.add(pending);
    try {
      endResponse.run();
      // The end of the response cancels the call's context, and with it any request to a shard.
      Context.current().fork().run(() -> addPlanAndLog(call, query));
    } finally {
      planning.remove(pending);
      pending.done().countDown();
    }
  }

  private boolean isRecorded(CompletedCall call) {
    // These requests have the text to erase. Other deletions take no slot, and do not get here.
    return !(call.request() instanceof DeleteLogRecordsRequest)
        && !(call.request() instanceof PreviewDeletionRequest)
        && (call.cost().nanos() >= threshold.toNanos() || !call.exceeded().isEmpty());
  }

  private void addPlanAndLog(CompletedCall call, SlowQuery query) {
    SlowQuery withPlan = query.toBuilder().addAllPlan(plan(call)).build();
    recent.replace(call.tenant(), query, withPlan);
    log.write(call.tenant(), withPlan);
  }

  private SlowQuery describe(CompletedCall call) {
    Instant start = clock.instant().minusNanos(call.cost().nanos()).minus(call.waited());
    List<Warning> warnings =
        call.exceeded().isEmpty()
            ? List.of()
            : List.of(WarningKind.QUERY_LIMIT.warning(call.exceeded()));
    return SlowQuery.newBuilder()
        .setStartUnixNano(UnixNanos.of(start))
        .setMethod(call.method())
        .setRequest(RequestText.of(call.request()))
        .setElapsedNanos(call.cost().nanos())
        .setWaitedNanos(call.waited().toNanos())
        .setOutcome(outcome(call.outcome()))
        .setStatistics(ApiConversions.statistics(warnings, call.cost()))
        .build();
  }

  private static String outcome(Status status) {
    return status.isOk() ? "ok" : status.getCode() + ": " + status.getDescription();
  }

  /** Returns no steps if the query is invalid or planning exceeds its budget. */
  private List<PlanStep> plan(CompletedCall call) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      Optional<GetQueryPlanRequest> query = PlannedRequests.of(call.request());
      return query
          .map(request ->
              plans.plan(new Call(TenantScope.all(call.tenant()), budget), request).getStepsList())
          .orElse(List.of());
    } catch (StatusRuntimeException
        | StorageException
        | SearchBudgetExceededException
        | EvaluationException
        | IllegalArgumentException e) {
      return List.of();
    }
  }

  /** Returns a tenant's latest slow queries, newest first. Waits for their plans. */
  List<SlowQuery> latest(String tenant, int limit) {
    for (PendingPlan pending : List.copyOf(planning)) {
      if (pending.tenant().equals(tenant)) {
        Uninterruptibles.awaitUninterruptibly(pending.done());
      }
    }
    return recent.latest(tenant, limit);
  }

  /** Clears a tenant's list for a deletion, because the searches before it have its text. */
  public void clear(String tenant) {
    recent.clear(tenant);
  }
}
