package io.heliograph.query.series;

import io.grpc.StatusRuntimeException;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The end of each tenant's last step of span metrics that all shards have closed. While a shard is
 * missing, the ends do not advance. Thread-safe.
 */
public final class SpanStepEnds {

  private static final Logger LOG = LoggerFactory.getLogger(SpanStepEnds.class);

  /** A step closes at most this long after its end, if spans arrive on time. */
  private static final long CLOSING_NANOS = Duration.ofSeconds(20).toNanos();

  private static final SearchBudget.Limits LIMITS =
      new SearchBudget.Limits(Duration.ofSeconds(10), Long.MAX_VALUE, 64L << 20);

  /**
   * The progress of one shard.
   *
   * @param ends the end of the span metric steps for each tenant whose spans the shard has
   */
  record Progress(Map<String, Long> ends, long logUnixNanos) {

    static Progress of(MetricStore store) {
      // Read the time first: a tenant that appears meanwhile has no steps before it.
      long logUnixNanos = store.appliedUnixNanos();
      return new Progress(
          store.spanTenants().stream()
              .collect(Collectors.toMap(tenant -> tenant, store::spanStepsEnd)),
          logUnixNanos);
    }

    long end(String tenant) {
      long closed = Math.max(0, logUnixNanos - CLOSING_NANOS);
      return ends.getOrDefault(tenant, closed - closed % SpanSteps.STEP_NANOS);
    }
  }

  record Request() {}

  static final ShardCall<Request, Progress> ENDS =
      ShardCall.of(
              "metrics.stepEnds",
              Request.class,
              Progress.class,
              (shard, _, _) -> Progress.of(shard.metrics()))
          .light();

  private final Shards shards;
  private volatile Map<String, Long> ends = Map.of();
  private volatile boolean isWaiting;

  public SpanStepEnds(Metrics metrics) {
    this.shards = metrics.shards();
  }

  /** Queries all shards for their progress, and returns the tenants that have span metrics. */
  public Set<String> refresh() {
    if (shards.isSingle()) {
      return shards.local().metrics().spanTenants();
    }
    MemoryBudget memory = ProcessBudget.MEMORY.part(LIMITS.memoryBytes());
    try (SearchBudget budget = new SearchBudget(LIMITS, memory, System::nanoTime)) {
      ends =
          earliestEnds(
              shards
                  .all(new Call(TenantScope.all(ShardMap.TENANT), budget), ENDS, new Request())
                  .values());
      if (isWaiting) {
        LOG.info("all shards respond again; anomaly detection continues");
      }
      isWaiting = false;
    } catch (StatusRuntimeException | SearchBudgetExceededException | CapacityExceededException e) {
      if (!isWaiting) {
        LOG.warn("anomaly detection waits until all shards respond: {}", e.getMessage());
      }
      isWaiting = true;
    }
    return ends.keySet();
  }

  private static Map<String, Long> earliestEnds(List<Progress> all) {
    return all.stream()
        .flatMap(shard -> shard.ends.keySet().stream())
        .distinct()
        .collect(
            Collectors.toUnmodifiableMap(
                tenant -> tenant,
                tenant -> all.stream().mapToLong(shard -> shard.end(tenant)).min().orElseThrow()));
  }

  /**
   * The end of the tenant's span metric steps in Unix nanoseconds; 0 if there is none. With several
   * shards, as of the last refresh.
   */
  public long endUnixNanos(String tenant) {
    return shards.isSingle()
        ? shards.local().metrics().spanStepsEnd(tenant)
        : ends.getOrDefault(tenant, 0L);
  }
}
