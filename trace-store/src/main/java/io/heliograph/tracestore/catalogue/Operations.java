package io.heliograph.tracestore.catalogue;

import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.OperationSums;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Aggregates spans by service, name, kind and time step. Confined to one thread.
 *
 * <p>If all spans of a page start in one step, the page's precomputed sums are used. A page that
 * crosses a step boundary is read span by span. Results are therefore exact for any range and step.
 */
public final class Operations {

  /** Memory overhead per operation in bytes, excluding its sums. */
  private static final long OPERATION_BYTES = 256;

  private final TraceReads reads;
  private final Predicate<Operation> isWanted;
  private final Filter filter;
  private final PageFilter pageFilter;
  private final Steps steps;
  private final Map<Operation, SortedMap<Integer, Red>> operations = new HashMap<>();

  /**
   * @param filter a bound filter on individual spans
   */
  private Operations(TraceReads reads, Predicate<Operation> isWanted, Filter filter, Steps steps) {
    this.reads = reads;
    this.isWanted = isWanted;
    this.filter = filter;
    this.pageFilter = PageFilter.compile(filter);
    this.steps = steps;
  }

  private Operations read(Candidates candidates) {
    reads.run(() -> reads.forEachPage(candidates, steps.range(), this::include));
    return this;
  }

  private static Operations read(TraceReads reads, SpanChoice choice, Steps steps) {
    Filter filter = SpanFilter.bind(choice.filter());
    Optional<Bytes> service = choice.service().map(Bytes::utf8);
    Optional<Bytes> name = choice.name().map(Bytes::utf8);
    List<Candidates> needed = new ArrayList<>();
    service.ifPresent(text -> needed.add(ofService(text)));
    name.ifPresent(text -> needed.add(new Candidates.Term(SpanFields.NAME_TERMS, text)));
    needed.add(CandidateDerivation.derive(filter, SpanFields.INSTANCE));
    Predicate<Operation> isWanted =
        operation ->
            service.filter(wanted -> !wanted.equals(operation.service())).isEmpty()
                && name.filter(wanted -> !wanted.equals(operation.name())).isEmpty();
    return new Operations(reads, isWanted, filter, steps).read(Candidates.allOf(needed));
  }

  private static Candidates ofService(Bytes name) {
    return new Candidates.Term(SpanFields.SERVICE_TERMS, name);
  }

  /** Returns the RED metrics of the given operations, unordered. Omits those without spans. */
  public static Listing<OperationTotals> totals(
      TraceReads reads, Set<Operation> wanted, TimeRange range) {
    List<Candidates> services =
        wanted.stream().map(Operation::service).distinct().map(Operations::ofService).toList();
    Operations found =
        new Operations(reads, wanted::contains, Filter.ALL, new Steps(range, 0))
            .read(Candidates.anyOf(services));
    List<OperationTotals> totals = new ArrayList<>();
    found.operations.forEach((operation, steps) ->
        steps.values().forEach(red -> totals.add(new OperationTotals(operation, red))));
    return new Listing<>(totals, reads.outcome());
  }

  /** Lists the operations of one service or all services, sorted by service, name and kind. */
  public static Listing<OperationCount> list(
      TraceReads reads, Optional<String> service, TimeRange range) {
    List<OperationCount> counts =
        totals(reads, SpanChoice.ofService(service), range).entries().stream()
            .map(Operations::count)
            .sorted(
                Comparator.comparing(OperationCount::service)
                    .thenComparing(OperationCount::name)
                    .thenComparingInt(OperationCount::kind))
            .toList();
    return new Listing<>(counts, reads.outcome());
  }

  private static OperationCount count(OperationSeries series) {
    Red red = series.steps().getFirst().red();
    return new OperationCount(
        series.service(), series.name(), series.kind(), red.spanCount(), red.errorCount());
  }

  /** Returns the operations of the selected spans, unordered, each as a single step. */
  public static Listing<OperationSeries> totals(
      TraceReads reads, SpanChoice choice, TimeRange range) {
    return new Listing<>(read(reads, choice, new Steps(range, 0)).series(), reads.outcome());
  }

  /** Returns the series of the operations with the greatest total duration. */
  public static Listing<OperationSeries> series(TraceReads reads, OperationSeriesRequest request) {
    List<OperationSeries> series =
        read(reads, SpanChoice.ofService(request.service()), request.steps()).series().stream()
            .sorted(
                Comparator.comparingLong(OperationSeries::durationNanos)
                    .reversed()
                    .thenComparing(OperationSeries::service)
                    .thenComparing(OperationSeries::name)
                    .thenComparingInt(OperationSeries::kind))
            .limit(request.limit())
            .toList();
    return new Listing<>(series, reads.outcome());
  }

  private void include(ScannedPage scanned) {
    PageSummary summary = scanned.summary();
    SpanPage page = new SpanPage(scanned.open());
    int step = steps.of(summary.minTimeUnixNanos());
    boolean isInOneStep = step != Steps.NONE && step == steps.of(summary.maxTimeUnixNanos());
    if (!filter.equals(Filter.ALL)) {
      RowSet rows = pageFilter.evaluate(new SpanResolver(page), reads.budget());
      OperationSums.add(page, rows, steps, this::sum);
    } else if (isInOneStep) {
      OperationSums.addAll(page, step, this::sum);
    } else {
      OperationSums.add(page, RowSet.all(page.rowCount()), steps, this::sum);
    }
  }

  private Optional<Red> sum(
      BytesColumn services, int service, BytesColumn names, int name, int kind, int step) {
    Operation operation = new Operation(services.entry(service), names.entry(name), kind);
    if (!isWanted.test(operation)) {
      return Optional.empty();
    }
    return Optional.of(
        operations
            .computeIfAbsent(operation, this::begin)
            .computeIfAbsent(step, key -> new Red(reads::reserve)));
  }

  private SortedMap<Integer, Red> begin(Operation operation) {
    reads.reserve(OPERATION_BYTES + operation.name().length());
    return new TreeMap<>();
  }

  private List<OperationSeries> series() {
    return operations.entrySet().stream()
        .map(entry -> series(entry.getKey(), entry.getValue()))
        .toList();
  }

  private OperationSeries series(Operation operation, Map<Integer, Red> sums) {
    return new OperationSeries(
        operation.service().utf8(),
        operation.name().utf8(),
        operation.kind(),
        sums.entrySet().stream()
            .map(
                sum -> new OperationSeries.Step(steps.startUnixNanos(sum.getKey()), sum.getValue()))
            .toList());
  }
}
