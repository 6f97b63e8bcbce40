package io.heliograph.query.usage;

import io.heliograph.api.v1.GetUsageRequest;
import io.heliograph.api.v1.GetUsageResponse;
import io.heliograph.api.v1.ListTenantUsageResponse;
import io.heliograph.api.v1.RedactionCount;
import io.heliograph.api.v1.TenantActivity;
import io.heliograph.api.v1.TenantLimit;
import io.heliograph.api.v1.TenantUsage;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.QueryRateLimiter;
import io.heliograph.query.records.Logs;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.catalogue.SpanChoice;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reports tenants' storage, ingest and query usage. Thread-safe. */
public final class UsageReports {

  private static final int DEFAULT_ENTRIES = 50;
  private static final int MAX_ENTRIES = 1_000;

  private final Shards shards;
  private final TenantAccounts accounts;
  private final QueryRateLimiter rates;

  public UsageReports(Shards shards, TenantAccounts accounts, QueryRateLimiter rates) {
    this.shards = shards;
    this.accounts = accounts;
    this.rates = rates;
  }

  /** Reports the usage of the call's tenant. */
  public GetUsageResponse usage(Call call, GetUsageRequest request) {
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    StoredUsage stored =
        new StoredUsage(ApiErrors.limit("limit", request.getLimit(), DEFAULT_ENTRIES, MAX_ENTRIES));
    String tenant = call.tenant();
    SearchBudget budget = call.budget();
    ShardUsage.InRange usage = ShardUsage.inRange(shards, call, range);
    SpanChoice allSpans = SpanChoice.of(Optional.empty(), Optional.empty());
    for (Signal signal : Signal.values()) {
      Runnable add =
          switch (signal) {
            case TRACES ->
                () ->
                    stored.addTraces(
                        usage.pagesOf(signal), orNone(() -> operations(call, allSpans, range)));
            case LOGS ->
                () ->
                    stored.addLogs(
                        usage.pagesOf(signal),
                        orNone(() -> new Logs(shards).allPatterns(call, range)));
            case METRICS -> () -> stored.add(usage.metrics());
            case PROFILES -> () -> stored.addProfiles(usage.pagesOf(signal));
          };
      add.run();
    }
    return stored
        .finish()
        .addAllLimits(limits(tenant, usage.totals()))
        .setStartUnixNano(accounts.startUnixNanos())
        .setActivity(activity(tenant))
        .addAllRedactions(
            accounts.redactions(tenant).stream()
                .sorted(Comparator.comparingLong(RedactionCount::getCount).reversed())
                .toList())
        .setStatistics(ApiConversions.statistics(stored.warnings(), budget.statistics()))
        .build();
  }

  private List<OperationSeries> operations(Call call, SpanChoice spans, TimeRange range) {
    Listing<OperationSeries> found =
        new Traces(shards).red(call, ServiceNames.NONE).operationTotals(spans, range);
    return found.outcome().truncation().isPresent() ? List.of() : found.entries();
  }

  /** Without the counts of the rollups, {@link GroupUsage} estimates them and says so. */
  private static <T> List<T> orNone(Supplier<List<T>> counts) {
    try {
      return counts.get();
    } catch (SearchBudgetExceededException e) {
      return List.of();
    }
  }

  private List<TenantLimit> limits(String tenant, ShardUsage.Totals stored) {
    TenantAccounts.Limits limits = accounts.limits(tenant);
    TenantAccounts.Received sent = accounts.received(tenant);
    QueryRateLimiter.QueryCounts queryCounts = rates.of(tenant);
    Stream<Optional<TenantLimit>> others =
        Stream.of(
            limit(
                TenantLimit.Kind.KIND_BYTES_PER_SECOND,
                limits.bytesPerSecond(),
                sent::bytesPerSecond),
            limit(
                TenantLimit.Kind.KIND_ITEMS_PER_SECOND,
                limits.itemsPerSecond(),
                sent::itemsPerSecond),
            limit(
                TenantLimit.Kind.KIND_QUERIES_PER_SECOND,
                queryCounts.limit(),
                queryCounts::perSecond),
            limit(
                TenantLimit.Kind.KIND_SERIES,
                limits.series(),
                () -> (double) stored.of(Signal.METRICS).series()));
    Stream<Optional<TenantLimit>> ofSizes =
        Stream.of(Signal.values())
            .map(signal ->
                limit(
                    sizeLimit(signal),
                    limits.sizesBytes().getOrDefault(signal, 0L),
                    () -> (double) stored.of(signal).sizeBytes()));
    return Stream.concat(others, ofSizes).flatMap(Optional::stream).toList();
  }

  private static TenantLimit.Kind sizeLimit(Signal signal) {
    return switch (signal) {
      case TRACES -> TenantLimit.Kind.KIND_TRACES_BYTES;
      case LOGS -> TenantLimit.Kind.KIND_LOGS_BYTES;
      case METRICS -> TenantLimit.Kind.KIND_METRICS_BYTES;
      case PROFILES -> TenantLimit.Kind.KIND_PROFILES_BYTES;
    };
  }

  private static Optional<TenantLimit> limit(
      TenantLimit.Kind kind, long limits, DoubleSupplier used) {
    return limits == 0
        ? Optional.empty()
        : Optional.of(
            TenantLimit.newBuilder()
                .setKind(kind)
                .setLimit(limits)
                .setUsed(used.getAsDouble())
                .build());
  }

  private TenantActivity activity(String tenant) {
    TenantAccounts.Received sent = accounts.received(tenant);
    QueryRateLimiter.QueryCounts queryCounts = rates.of(tenant);
    return TenantActivity.newBuilder()
        .setReceivedBytes(sent.bytes())
        .setReceivedItemCount(sent.items())
        .setLimitedRequestCount(sent.limitedRequests())
        .setQueryCount(queryCounts.queries())
        .setRefusedQueryCount(queryCounts.rejected())
        .build();
  }

  /** Reports the usage of all tenants. Fails if the time limit is exceeded. */
  public ListTenantUsageResponse tenants(Call call) {
    Map<String, ShardUsage.Totals> stored = ShardUsage.tenants(shards, call);
    Set<String> names = new TreeSet<>(accounts.senders());
    names.addAll(stored.keySet());
    ListTenantUsageResponse.Builder response =
        ListTenantUsageResponse.newBuilder().setStartUnixNano(accounts.startUnixNanos());
    for (String name : names) {
      ShardUsage.Totals totals = stored.getOrDefault(name, ShardUsage.Totals.NONE);
      TenantUsage.Builder tenant =
          response.addTenantsBuilder().setTenant(name).setActivity(activity(name));
      for (Signal signal : Signal.values()) {
        ShardUsage.Stored data = totals.of(signal);
        // Most servers get no profiles, so they are listed only if there are any.
        if (signal != Signal.PROFILES || data.items() > 0) {
          tenant.addSignals(
              StoredUsage.signal(signal.label(), data.items(), data.sizeBytes(), data.series()));
        }
      }
    }
    return response.build();
  }
}
