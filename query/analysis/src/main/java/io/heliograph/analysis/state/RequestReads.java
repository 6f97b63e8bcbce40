package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.RequestHistory.MINUTE;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import io.heliograph.api.v1.FailingCaller;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.query.trace.red.RedMessages;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Dependency;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.OperationSeries.Step;
import io.heliograph.tracestore.catalogue.OperationSeriesRequest;
import io.heliograph.tracestore.catalogue.RedCatalogue;
import io.heliograph.tracestore.catalogue.ServiceCall;
import io.heliograph.tracestore.catalogue.SpanChoice;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.Steps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the requests before one time from the rollups. Confined to the call's thread. */
final class RequestReads {

  private static final int SUBJECTS_MAX = 500;
  private static final long BASELINE = Duration.ofHours(4).toNanos();
  private static final long BASELINE_STEP = 5 * MINUTE;

  /** The narrowest slice of a rollup. Rounding down to it also leaves time for spans to arrive. */
  private static final long SLICE = Duration.ofSeconds(10).toNanos();

  /** The earliest time whose steps start after the epoch. */
  static final long TIME_MIN = BASELINE + RequestHistory.RECENT;

  private final RedCatalogue catalogue;
  private final SearchBudget budget;
  private final Optional<String> environment;
  private final long end;
  private final Steps earlier;
  private final Steps recent;
  private final Map<TimeRange, List<ServiceCall>> graphs = new HashMap<>();
  private final List<ReadOutcome> outcomes = new ArrayList<>();

  RequestReads(
      RedCatalogue catalogue, SearchBudget budget, Optional<String> environment, long time) {
    this.catalogue = catalogue;
    this.budget = budget;
    this.environment = environment;
    this.end = time - time % SLICE;
    long start = end - RequestHistory.RECENT;
    this.earlier =
        new Steps(new TimeRange(start - start % BASELINE_STEP - BASELINE, start), BASELINE_STEP);
    this.recent = new Steps(new TimeRange(start, time), MINUTE);
  }

  Map<Subject, RequestHistory> services(Optional<String> service) {
    return histories(
        steps ->
            entries(
                    catalogue
                        .serviceOverview(environment, service, Optional.empty(), steps)
                        .services())
                .stream()
                .map(one -> Map.entry(Subject.service(one.stored().name()), one.steps())),
        true);
  }

  Map<Subject, RequestHistory> operations(Optional<String> service) {
    SpanChoice spans = SpanChoice.of(environment, service);
    return histories(
        steps ->
            entries(
                    catalogue.operationSeries(
                        new OperationSeriesRequest(spans, steps, SUBJECTS_MAX)))
                .stream()
                .map(one ->
                    Map.entry(
                        Subject.operation(one.service(), one.name(), one.kind()), one.steps())),
        false);
  }

  Map<Subject, RequestHistory> dependencies() {
    List<Dependency> all =
        Dependency.of(graph(recent.range()), budget::reserve).stream().limit(SUBJECTS_MAX).toList();
    return histories(
        steps ->
            Streams.zip(
                all.stream().map(one -> Subject.of(one.node())),
                entries(catalogue.dependencySeries(all, steps)).stream(),
                Map::entry),
        false);
  }

  /**
   * @param readsAll whether a subject that a read omits had no requests, as opposed to too few
   */
  private Map<Subject, RequestHistory> histories(
      Function<Steps, Stream<Map.Entry<Subject, List<Step>>>> read, boolean readsAll) {
    ListMultimap<Subject, Requests> all = ArrayListMultimap.create();
    read.apply(recent).forEach(one -> all.putAll(one.getKey(), minutes(one.getValue())));
    read.apply(earlier)
        .filter(one -> readsAll || all.containsKey(one.getKey()))
        .forEach(one ->
            all.get(one.getKey())
                .addAll(0, one.getValue().stream().map(this::earlierStep).toList()));
    return Maps.toMap(all.keySet(), subject -> new RequestHistory(all.get(subject), end));
  }

  private Requests earlierStep(Step step) {
    long start = step.startUnixNanos();
    return Requests.of(
        start, Math.min(start + BASELINE_STEP, earlier.range().endUnixNanos()), step.red());
  }

  /** The seconds after the last minute replace it if it is empty, so that first requests show. */
  private List<Requests> minutes(List<Step> steps) {
    SortedMap<Long, Requests> minutes = new TreeMap<>();
    for (Step step : steps) {
      minutes.computeIfAbsent(
          Math.min(step.startUnixNanos(), end - MINUTE),
          start -> Requests.of(start, start + MINUTE, step.red()));
    }
    return List.copyOf(minutes.values());
  }

  /** The callers whose calls to a node fail in the window of a comparison. */
  List<FailingCaller> failingCallers(GraphNode node, Comparison latest) {
    Requests window = latest.current();
    List<FailingCaller> callers = new ArrayList<>();
    for (ServiceCall edge : graph(new TimeRange(window.start(), window.end()))) {
      if (edge.to().equals(node)) {
        Requests calls = Requests.of(window.start(), window.end(), edge.red());
        if (latest.stateOf(calls) == SubjectState.State.STATE_FAILING) {
          callers.add(
              FailingCaller.newBuilder()
                  .setNode(RedMessages.node(edge.from()))
                  .setErrorRatio(calls.errorRatio())
                  .build());
        }
      }
    }
    return callers;
  }

  private List<ServiceCall> graph(TimeRange range) {
    return graphs.computeIfAbsent(range, _ -> entries(catalogue.serviceGraph(environment, range)));
  }

  private <T> List<T> entries(Listing<T> listing) {
    outcomes.add(listing.outcome());
    return listing.entries();
  }

  /** The warnings and statistics of all reads so far. */
  ReadOutcome outcome() {
    return ReadOutcome.merge(outcomes.stream(), budget);
  }
}
