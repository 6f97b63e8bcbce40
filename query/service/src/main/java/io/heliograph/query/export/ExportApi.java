package io.heliograph.query.export;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.ExportSelection;
import io.heliograph.api.v1.ExportServiceGrpc;
import io.heliograph.api.v1.ExportSignal;
import io.heliograph.api.v1.PlanExportRequest;
import io.heliograph.api.v1.PlanExportResponse;
import io.heliograph.api.v1.ReadExportRequest;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.api.v1.ShardOffset;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.call.ResponseStream;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.filter.LogFilters;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.promql.SeriesSelection;
import io.heliograph.query.records.Logs;
import io.heliograph.query.shard.ShardEnds;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.traceql.SelectedSpans;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Implements {@code ExportService}. Thread-safe. */
public final class ExportApi implements BindableService {

  private static final int DEFAULT_SLICE_ITEMS = 500_000;

  /** A client that has stopped reading must not hold a snapshot's files and memory for good. */
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

  /** Needs all shards, and waits for them without a query thread. */
  private static final CallShards.Policy POLICY =
      new CallShards.Policy(false, true, false, true, "");

  private final Shards shards;
  private final CallRunner calls;
  private final Logs logs;
  private final LogqlQueries logql;
  private final ShardScans scans;
  private final ReadWatermark watermark;
  private final Duration storeTimeout;

  private ExportApi(
      QueryContext context, ShardScans scans, ReadWatermark watermark, Duration storeTimeout) {
    this.shards = context.shards();
    this.calls = context.calls();
    this.logs = context.logs();
    this.logql = new LogqlQueries(logs, context.clock());
    this.scans = scans;
    this.watermark = watermark;
    this.storeTimeout = storeTimeout;
  }

  /**
   * @param queries the budgets of queries, whose memory exports share
   * @param storeTimeout how long to wait for the stores to reach a log position and end deletions
   */
  public static QueryFeature feature(
      Budgets queries, ReadWatermark watermark, Duration storeTimeout) {
    ShardScans scans = new ShardScans(queries);
    return new QueryFeature(
        context -> new ExportApi(context, scans, watermark, storeTimeout), scans::methods);
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, ExportServiceGrpc.getServiceDescriptor())
        .subscription(ExportServiceGrpc.getPlanExportMethod(), this::plan)
        .subscription(ExportServiceGrpc.getReadExportMethod(), this::read)
        .build();
  }

  private void plan(
      TenantScope scope, PlanExportRequest request, ResponseStream<PlanExportResponse> responses)
      throws InterruptedException {
    int sliceItems =
        ApiErrors.limit(
            "slice_items", request.getSliceItems(), DEFAULT_SLICE_ITEMS, Integer.MAX_VALUE);
    try (SearchBudget budget = budget(scope, responses)) {
      Call call = call(scope, budget);
      ShardScans.Scan scan = scan(call, request.getSelection());
      ShardScans.Count count = new ShardScans.Count(scan, sliceItems);
      List<ItemCounter.Result> counts =
          shards.on(call, numbers(scan), scans.count, _ -> count).values();
      PlanExportResponse.Builder plan =
          PlanExportResponse.newBuilder()
              .setItemCount(counts.stream().mapToLong(ItemCounter.Result::itemCount).sum())
              .addAllSlices(slices(scan.covered(), counts));
      for (LogPosition end : scan.position().positions()) {
        plan.addPosition(
            ShardOffset.newBuilder().setShard(end.partition()).setOffset(end.offset()));
      }
      List<Warning> warnings =
          counts.stream().flatMap(shard -> shard.warnings().stream()).distinct().toList();
      responses.send(
          plan.setStatistics(ApiConversions.statistics(warnings, budget.statistics())).build());
    }
  }

  /** All shards share the slices, because the range decides which of them emits a split trace. */
  private static List<io.heliograph.api.v1.TimeRange> slices(
      TimeRange range, List<ItemCounter.Result> counts) {
    if (Math.max(0, range.startUnixNanos()) >= range.endUnixNanos()) {
      return List.of();
    }
    List<Long> bounds = new ArrayList<>(List.of(Math.max(0, range.startUnixNanos())));
    counts.stream()
        .flatMap(shard -> shard.sliceStarts().stream())
        .filter(start -> start > range.startUnixNanos() && start < range.endUnixNanos())
        .distinct()
        .sorted()
        .forEach(bounds::add);
    bounds.add(range.endUnixNanos() == Long.MAX_VALUE ? 0 : range.endUnixNanos());
    List<io.heliograph.api.v1.TimeRange> slices = new ArrayList<>();
    for (int i = 1; i < bounds.size(); i++) {
      slices.add(TimeRanges.of(bounds.get(i - 1), bounds.get(i)));
    }
    return Collections.unmodifiableList(slices);
  }

  private SearchBudget budget(TenantScope scope, ResponseStream<?> responses) {
    return scans.budget(calls.memoryOf(scope.tenant()), responses::isCancelled);
  }

  private void read(
      TenantScope scope, ReadExportRequest request, ResponseStream<ReadExportResponse> responses)
      throws InterruptedException {
    responses.limitStalls(STALL_TIMEOUT);
    try (SearchBudget budget = budget(scope, responses)) {
      read(call(scope, budget), request.getSelection(), responses::sendWhileReading);
    }
  }

  private void read(Call call, ExportSelection selection, Consumer<ReadExportResponse> client)
      throws InterruptedException {
    ShardScans.Scan scan = scan(call, selection);
    Set<Warning> warnings = new LinkedHashSet<>();
    shards.forEach(
        call,
        numbers(scan),
        scans.read,
        _ -> scan,
        batch -> {
          warnings.addAll(ApiWarnings.of(batch.value().getStatistics()));
          if (batch.value().getItemCount() > 0) {
            client.accept(batch.value());
          }
        });
    client.accept(
        ReadExportResponse.newBuilder()
            .setStatistics(
                ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
            .build());
  }

  private static Call call(TenantScope scope, SearchBudget budget) {
    CallShards.current().readsWith(budget);
    return new Call(scope, budget, false, new CallShards(POLICY));
  }

  private static List<Integer> numbers(ShardScans.Scan scan) {
    return scan.position().positions().stream().map(LogPosition::partition).toList();
  }

  /** Validates a selection, and makes the call wait for its log position on every shard. */
  private ShardScans.Scan scan(Call call, ExportSelection selection) throws InterruptedException {
    TimeRange range = ApiConversions.range(selection.getRange(), "selection.range");
    LogEnds position =
        selection.getPositionCount() == 0
            ? currentPosition(call)
            : await(call, selection.getPositionList());
    call.shards().require(position);
    return new ShardScans.Scan(items(call, selection), range, position);
  }

  private ItemScan items(Call call, ExportSelection selection) {
    String query = selection.getQuery().strip();
    String lines = selection.getLogql().strip();
    if (!lines.isEmpty() && selection.getSignal() != ExportSignal.EXPORT_SIGNAL_LOGS) {
      throw ApiErrors.invalid("selection.logql", "applies only to log records");
    }
    return switch (selection.getSignal()) {
      case EXPORT_SIGNAL_TRACES -> {
        if (!query.isEmpty()) {
          SelectedSpans.validate(query, "query");
        }
        yield new SpanExport(query);
      }
      case EXPORT_SIGNAL_LOGS -> {
        var _ = logql.condition("logql", lines);
        var noFilter = io.heliograph.api.v1.Filter.getDefaultInstance();
        yield new RecordExport(LogFilters.of(noFilter, query, logs.seenKeys(call)), lines);
      }
      case EXPORT_SIGNAL_METRICS -> {
        if (!query.isEmpty()) {
          var _ = SeriesSelection.parse("query", query);
        }
        yield new PointExport(query, timesOfPoints(call));
      }
      case EXPORT_SIGNAL_PROFILES -> new ProfileExport(query);
      case EXPORT_SIGNAL_UNSPECIFIED, UNRECOGNIZED ->
          throw ApiErrors.invalid(
              "selection.signal", "missing (expected: traces, logs, metrics or profiles)");
    };
  }

  /**
   * A position that includes all acknowledged data. A strong call records those of other shards.
   */
  private LogEnds currentPosition(Call call) throws InterruptedException {
    watermark.requireStrong(call.tenant(), Optional.empty(), storeTimeout);
    long applied = watermark.appliedEnd();
    CallShards strong = new CallShards(CallShards.Policy.STRONG);
    var _ =
        shards.all(new Call(call.scope(), call.budget(), false, strong), scans.pointTimes, true);
    return strong.required().reaching(new LogPosition(shards.local().number(), applied));
  }

  private LogEnds await(Call call, List<ShardOffset> offsets) throws InterruptedException {
    LogEnds position = LogEnds.NONE;
    for (ShardOffset end : offsets) {
      if (!shards.numbers().contains(end.getShard()) || end.getOffset() < 0) {
        throw ApiErrors.invalid("selection.position", "is not a position in this cluster");
      }
      position = position.reaching(new LogPosition(end.getShard(), end.getOffset()));
    }
    LogEnds own = ShardEnds.ofShard(position, shards.local().number());
    watermark.requireStrong(call.tenant(), Optional.of(own), storeTimeout);
    return position;
  }

  private TimeRange timesOfPoints(Call call) {
    return shards.all(call, scans.pointTimes, true).values().stream()
        .filter(stored -> stored.endUnixNanos() > 0)
        .reduce(TimeRange::span)
        .orElse(new TimeRange(0, 0));
  }
}
