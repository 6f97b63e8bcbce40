package io.heliograph.analysis.dependency;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.DependencyServiceGrpc;
import io.heliograph.api.v1.GetDependencyRequest;
import io.heliograph.api.v1.GetDependencyResponse;
import io.heliograph.api.v1.GetQueueDelayRequest;
import io.heliograph.api.v1.GetQueueDelayResponse;
import io.heliograph.api.v1.GraphNode;
import io.heliograph.api.v1.ListDependenciesRequest;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.RankStatementsRequest;
import io.heliograph.api.v1.RankStatementsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.trace.red.RedMessages;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.dependency.QueueDelay;
import io.heliograph.tracestore.dependency.StatementRanking;
import io.heliograph.tracestore.red.Steps;
import java.util.List;
import java.util.Set;

/** Implements {@code DependencyService}. Thread-safe. */
public final class DependencyApi implements BindableService {

  private static final int DEFAULT_DEPENDENCIES = 1_000;
  private static final int MAX_DEPENDENCIES = 10_000;
  private static final int DEFAULT_STATEMENTS = 100;
  private static final int MAX_STATEMENTS = 1_000;

  private final Shards shards;
  private final CallRunner calls;

  private DependencyApi(QueryContext context) {
    this.shards = context.shards();
    this.calls = context.calls();
  }

  public static QueryFeature feature() {
    return new QueryFeature(DependencyApi::new, () -> DependencyAnalysis.SHARD_METHODS);
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, DependencyServiceGrpc.getServiceDescriptor())
        .unary(DependencyServiceGrpc.getListDependenciesMethod(), this::list)
        .unary(DependencyServiceGrpc.getGetDependencyMethod(), this::dependency)
        .unary(DependencyServiceGrpc.getRankStatementsMethod(), this::statements)
        .unary(DependencyServiceGrpc.getGetQueueDelayMethod(), this::delay)
        .build();
  }

  private ListDependenciesResponse list(Call call, ListDependenciesRequest request) {
    int limit =
        ApiErrors.limit("limit", request.getLimit(), DEFAULT_DEPENDENCIES, MAX_DEPENDENCIES);
    DependencyAnalysis analysis = analysis(call, request.getRange(), request.getEnvironment());
    Steps steps = ApiErrors.checked("step_nanos", () -> analysis.steps(request.getStepNanos()));
    Set<String> names = Set.copyOf(request.getNamesList());
    List<Dependency> all =
        analysis.dependencies().stream()
            .filter(one -> names.isEmpty() || names.contains(one.node().name()))
            .toList();
    List<Dependency> listed = all.stream().limit(limit).toList();
    return ListDependenciesResponse.newBuilder()
        .addAllDependencies(
            Streams.zip(
                    listed.stream(),
                    analysis.series(listed, steps).stream(),
                    DependencyMessages::dependency)
                .toList())
        .setTotal(all.size())
        .setStatistics(ApiConversions.statistics(analysis.outcome()))
        .build();
  }

  private GetDependencyResponse dependency(Call call, GetDependencyRequest request) {
    DependencyAnalysis analysis = analysis(call, request.getRange(), request.getEnvironment());
    Steps steps = steps(analysis, request.getStepNanos());
    Dependency dependency = find(analysis, request.getName(), request.getType());
    GetDependencyResponse.Builder response =
        GetDependencyResponse.newBuilder()
            .setDependency(DependencyMessages.dependency(dependency, List.of()));
    if (steps.stepNanos() > 0) {
      response.addAllSteps(RedMessages.steps(analysis.series(dependency, steps), true));
    }
    return response.setStatistics(ApiConversions.statistics(analysis.outcome())).build();
  }

  private RankStatementsResponse statements(Call call, RankStatementsRequest request) {
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_STATEMENTS, MAX_STATEMENTS);
    DependencyAnalysis analysis = analysis(call, request.getRange(), request.getEnvironment());
    Dependency dependency = find(analysis, request.getName(), request.getType());
    StatementRanking ranking = analysis.statements(dependency, request.getExact());
    return DependencyMessages.ranking(ranking, limit)
        .setStatistics(statistics(analysis, ranking.isSampled()))
        .build();
  }

  private GetQueueDelayResponse delay(Call call, GetQueueDelayRequest request) {
    DependencyAnalysis analysis = analysis(call, request.getRange(), request.getEnvironment());
    Steps steps = steps(analysis, request.getStepNanos());
    Dependency queue = find(analysis, request.getName(), GraphNode.Type.TYPE_MESSAGING);
    QueueDelay delay = analysis.delay(queue, steps);
    return DependencyMessages.delay(delay, steps.stepNanos() > 0)
        .setStatistics(statistics(analysis, delay.isSampled()))
        .build();
  }

  private static QueryStatistics statistics(DependencyAnalysis analysis, boolean isSampled) {
    return ApiConversions.sampledIf(isSampled, ApiConversions.statistics(analysis.outcome()));
  }

  private DependencyAnalysis analysis(Call call, TimeRange range, String environment) {
    return new DependencyAnalysis(shards, call, ApiConversions.range(range, "range"), environment);
  }

  private static Steps steps(DependencyAnalysis analysis, long stepNanos) {
    return ApiErrors.checked("step_nanos", () -> analysis.alignedSteps(stepNanos));
  }

  private static Dependency find(DependencyAnalysis analysis, String name, GraphNode.Type type) {
    if (name.isEmpty()) {
      throw ApiErrors.invalid("name", "missing (expected: a database, queue or external host)");
    }
    if (type == GraphNode.Type.TYPE_SERVICE || type == GraphNode.Type.UNRECOGNIZED) {
      throw ApiErrors.invalid(
          "type", "not a dependency (expected: database, messaging or external)");
    }
    List<Dependency> ofType =
        analysis.dependencies().stream()
            .filter(one ->
                type == GraphNode.Type.TYPE_UNSPECIFIED || RedMessages.type(one.node()) == type)
            .toList();
    return analysis
        .find(ofType, name)
        .orElseThrow(() ->
            ApiErrors.notFound(
                "no dependency '"
                    + Ascii.truncate(name, 200, "…")
                    + "' with calls in the time range",
                analysis.outcome().warnings()));
  }
}
