package io.heliograph.analysis.dependency;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.shard.codec.ShardCodecs;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.OperationSeries;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.catalogue.ServiceCount;
import io.heliograph.tracestore.dependency.CallSample;
import io.heliograph.tracestore.dependency.DependencyRead;
import io.heliograph.tracestore.dependency.MessageScan;
import io.heliograph.tracestore.dependency.PeerFilter;
import io.heliograph.tracestore.dependency.QueueDelay;
import io.heliograph.tracestore.dependency.SpanLookup;
import io.heliograph.tracestore.dependency.StatementRanking;
import io.heliograph.tracestore.dependency.StatementScan;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.span.SpanRef;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Analyzes the calls of dependencies on all shards, for one request. Confined to its thread. */
final class DependencyAnalysis {

  private static final ShardCall<StatementScan, StatementScan.Result> STATEMENTS =
      part("dependencies.statements", StatementScan.class, StatementScan.Result.class);
  private static final ShardCall<MessageScan, MessageScan.Result> MESSAGES =
      part("dependencies.messages", MessageScan.class, MessageScan.Result.class);
  private static final ShardCall<SpanLookup, SpanLookup.Result> SPANS =
      part("dependencies.spans", SpanLookup.class, SpanLookup.Result.class);

  static final List<ShardMethod> SHARD_METHODS = List.of(STATEMENTS, MESSAGES, SPANS);

  private final Shards shards;
  private final Traces traces;
  private final Call call;
  private final TimeRange range;
  private final Optional<String> environment;
  private final List<ReadOutcome> outcomes = new ArrayList<>();

  /**
   * @param environment empty for all
   */
  DependencyAnalysis(Shards shards, Call call, TimeRange range, String environment) {
    this.shards = shards;
    this.traces = new Traces(shards);
    this.call = call;
    this.range = range;
    this.environment = Optional.of(environment).filter(name -> !name.isEmpty());
  }

  private static <Q extends DependencyRead<R>, R> ShardCall<Q, R> part(
      String name, Class<Q> request, Class<R> result) {
    return ShardCall.of(
        name,
        request,
        result,
        ShardCodecs.DEFAULT.with(Red.class, Red::encode, Red::decode),
        (shard, call, read) -> shard.traces().analyze(call.scope(), read, call.budget()));
  }

  /** All dependencies, by descending total duration. */
  List<Dependency> dependencies() {
    List<ServiceCall> graph = entries(traces.red(call).serviceGraph(environment, range));
    return Dependency.of(graph, call.budget()::reserve);
  }

  /** Finds one of some dependencies by its name, or by a name that its spans use. */
  Optional<Dependency> find(List<Dependency> all, String name) {
    return Dependency.find(all, name, call.budget()::reserve)
        .or(() -> all.stream().filter(one -> hasTemporaryQueue(one, name)).findFirst());
  }

  private boolean hasTemporaryQueue(Dependency dependency, String name) {
    Filter spans = PeerFilter.ofTemporaryQueue(dependency.node(), name);
    if (spans.equals(Filter.NONE)) {
      return false;
    }
    TraceSearchResult found = traces.slowest(call, range, spans, 1);
    outcomes.add(found.outcome());
    return !found.traces().isEmpty();
  }

  /** Divides the range into steps from its start. */
  Steps steps(long stepNanos) {
    return new Steps(range, stepNanos);
  }

  /**
   * Divides the range into steps that start at multiples of their length, like the slices of
   * rollups. Other steps would need a scan at each boundary.
   */
  Steps alignedSteps(long stepNanos) {
    Steps given = steps(stepNanos);
    if (stepNanos == 0) {
      return given;
    }
    long start = range.startUnixNanos() - range.startUnixNanos() % stepNanos;
    return new Steps(new TimeRange(start, range.endUnixNanos()), stepNanos);
  }

  List<OperationSeries.Step> series(Dependency dependency, Steps steps) {
    return entries(traces.red(call).callSeries(dependency.measured(), steps));
  }

  /** The steps of each dependency; none if the range is not divided. */
  List<List<OperationSeries.Step>> series(List<Dependency> dependencies, Steps steps) {
    return steps.stepNanos() == 0
        ? Collections.nCopies(dependencies.size(), List.of())
        : entries(traces.red(call).dependencySeries(dependencies, steps));
  }

  StatementRanking statements(Dependency dependency, boolean isExact) {
    CallSample sample =
        isExact ? CallSample.all(dependency.measured(), range) : bounded(dependency.measured());
    List<StatementScan.Result> results =
        shards.all(call, STATEMENTS, new StatementScan(sample)).values();
    results.forEach(result -> outcomes.add(result.outcome()));
    return StatementRanking.of(
        dependency, sample, results, spans -> findSpans(spans, Optional.empty()));
  }

  QueueDelay delay(Dependency queue, Steps steps) {
    if (queue.consumers().isEmpty()) {
      return new QueueDelay(List.of(), false);
    }
    MessageScan scan = MessageScan.of(queue, bounded(queue.consumers()));
    List<MessageScan.Result> results = shards.all(call, MESSAGES, scan).values();
    results.forEach(result -> outcomes.add(result.outcome()));
    return QueueDelay.of(
        scan, results, steps, spans -> findSpans(spans, Optional.of(scan.sample())));
  }

  /**
   * A team's spans are spread over all pages, so the cost follows the spans of the whole tenant.
   */
  private CallSample bounded(List<ServiceCall> edges) {
    Call unscoped =
        new Call(TenantScope.all(call.tenant()), call.budget(), call.mayUseCache(), call.shards());
    long spans =
        traces.services(unscoped, range).entries().stream()
            .mapToLong(ServiceCount::spanCount)
            .sum();
    return CallSample.bounded(edges, range, spans);
  }

  private Map<SpanRef, SpanLookup.Found> findSpans(
      List<SpanRef> spans, Optional<CallSample> sample) {
    Map<SpanRef, SpanLookup.Found> found = new HashMap<>();
    if (!spans.isEmpty()) {
      for (var result : shards.all(call, SPANS, SpanLookup.around(spans, range, sample)).values()) {
        outcomes.add(result.outcome());
        // With Zipkin's shared IDs, a consumer can have the ID of its producer.
        result.spans().forEach(one -> found.merge(one.span(), one, (a, b) -> b.isSend() ? b : a));
      }
    }
    return found;
  }

  private <T> List<T> entries(Listing<T> listing) {
    outcomes.add(listing.outcome());
    return listing.entries();
  }

  /** The warnings and statistics of all reads so far. */
  ReadOutcome outcome() {
    return ReadOutcome.merge(outcomes.stream(), call.budget());
  }
}
