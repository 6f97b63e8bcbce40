package io.heliograph.analysis.explain;

import io.heliograph.analysis.explain.compare.PackedCounts;
import io.heliograph.api.v1.LogRecordSet;
import io.heliograph.api.v1.LogRecordSets;
import io.heliograph.api.v1.SpanSet;
import io.heliograph.api.v1.SpanSets;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.filter.FilterTranslator;
import io.heliograph.query.filter.FilteredItem;
import io.heliograph.query.filter.LogFilters;
import io.heliograph.query.traceql.SelectedSpans;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.page.SpanResolver;
import io.heliograph.tracestore.span.SpanFilter;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The sets of a request, validated and with the same meaning on every shard. Errors name the field
 * by its path, such as {@code spans.baseline.range}.
 *
 * @param baseline the set to compare with; if absent, all other items in the selection's range
 */
record RequestedSets(Definition selection, Optional<Definition> baseline) {

  /**
   * The items of a range that match a filter.
   *
   * @param traceql further conditions on spans; empty for none
   */
  record Definition(TimeRange range, Filter filter, String traceql) {}

  /** Sets of spans. */
  static RequestedSets of(SpanSets sets) {
    return new RequestedSets(
        spans(sets.getSelection(), "spans.selection."),
        sets.hasBaseline()
            ? Optional.of(spans(sets.getBaseline(), "spans.baseline."))
            : Optional.empty());
  }

  private static Definition spans(SpanSet set, String path) {
    TimeRange range = range(set.getRange(), path);
    Filter filter = FilterTranslator.translate(set.getFilter(), FilteredItem.SPAN, path + "filter");
    if (set.getQuery().isBlank()) {
      return new Definition(range, filter, "");
    }
    SelectedSpans.validate(set.getQuery(), path + "query");
    return new Definition(range, filter, set.getQuery());
  }

  /** Empty sets, which only name a range. */
  static RequestedSets none(TimeRange range) {
    Definition empty = new Definition(range, Filter.NONE, "");
    return new RequestedSets(empty, Optional.of(empty));
  }

  /** The masks of the sets that are read together, because their ranges overlap. */
  List<Long> parts() {
    TimeRange other = baseline.orElse(selection).range;
    return selection.range.meets(other.startUnixNanos(), other.lastUnixNanos())
        ? List.of(PackedCounts.BOTH)
        : List.of(PackedCounts.SELECTION, PackedCounts.BASELINE);
  }

  /** Empties a set that a mask lacks, unless the other set is defined by it. */
  RequestedSets only(long sets) {
    if (sets == PackedCounts.SELECTION) {
      return new RequestedSets(selection, none(selection.range).baseline);
    }
    return sets == PackedCounts.BASELINE && baseline.isPresent()
        ? new RequestedSets(none(baseline.get().range).selection, baseline)
        : this;
  }

  /** The range that contains both sets. */
  TimeRange range() {
    return selection.range.span(baseline.orElse(selection).range);
  }

  boolean needsWholeTraces() {
    return Stream.concat(Stream.of(selection), baseline.stream())
        .anyMatch(set -> !set.traceql.isEmpty() && SelectedSpans.needsWholeTraces(set.traceql));
  }

  /**
   * Compiles the sets for the spans of a shard.
   *
   * @param warnings receives the reasons why spans may be missing from the sets
   */
  ItemSets<SpanItems> ofSpans(TraceStore store, Call call, List<Warning> warnings) {
    return new ItemSets<>(
        ofSpans(selection, store, call, warnings),
        baseline.map(set -> ofSpans(set, store, call, warnings)));
  }

  private static ItemSet<SpanItems> ofSpans(
      Definition set, TraceStore store, Call call, List<Warning> warnings) {
    Filter filter = SpanFilter.bind(set.filter);
    SharedPageFilter shared = SharedPageFilter.compile(filter);
    if (set.traceql.isEmpty()) {
      return new ItemSet<>(set.range, filter, page -> matching(shared, page, call.budget()));
    }
    SelectedSpans selected = SelectedSpans.of(store, call, set.traceql, set.range);
    warnings.addAll(selected.warnings());
    return new ItemSet<>(
        set.range,
        Filter.and(filter, selected.candidates()),
        page -> {
          RowSet spans = matching(shared, page, call.budget());
          spans.and(selected.matching().apply(page.spans()));
          return spans;
        });
  }

  private static RowSet matching(SharedPageFilter filter, SpanItems page, SearchBudget budget) {
    return filter.evaluate(new SpanResolver(page.spans().page()), budget);
  }

  /**
   * Sets of log records.
   *
   * @param isKey whether a name before a colon is an attribute key
   */
  static RequestedSets of(LogRecordSets sets, Predicate<String> isKey) {
    return new RequestedSets(
        records(sets.getSelection(), "log_records.selection.", isKey),
        sets.hasBaseline()
            ? Optional.of(records(sets.getBaseline(), "log_records.baseline.", isKey))
            : Optional.empty());
  }

  private static Definition records(LogRecordSet set, String path, Predicate<String> isKey) {
    TimeRange range = range(set.getRange(), path);
    return new Definition(range, LogFilters.of(set.getFilter(), set.getQuery(), isKey, path), "");
  }

  /** Compiles the sets for the log records of a shard. */
  ItemSets<RecordItems> ofRecords(SearchBudget budget) {
    return new ItemSets<>(
        ofRecords(selection, budget), baseline.map(set -> ofRecords(set, budget)));
  }

  private static ItemSet<RecordItems> ofRecords(Definition set, SearchBudget budget) {
    SharedPageFilter shared = SharedPageFilter.compile(set.filter);
    return new ItemSet<>(
        set.range, set.filter, page -> shared.evaluate(page.records().page(), budget));
  }

  private static TimeRange range(io.heliograph.api.v1.TimeRange range, String path) {
    if (range.getStartUnixNano() == 0 || range.getEndUnixNano() == 0) {
      throw ApiErrors.invalid(path + "range", "unbounded (expected: a start and an end)");
    }
    return ApiConversions.range(range, path + "range");
  }
}
