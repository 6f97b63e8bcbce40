package io.heliograph.query.admin;

import com.google.common.collect.SetMultimap;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.AttributeValueList;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.span.SpanSeriesFilter;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.query.call.Budgets;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.rollup.EntryFilter;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.SummaryEntry;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.wire.AnyValueView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Deletes the span metrics whose error pattern has the text by which spans or log records are
 * deleted. Runs on each shard. Thread-safe.
 */
final class ErrorPatternSeries {

  private static final Filter ALL =
      Filter.and(
          SpanSeriesFilter.GENERATED,
          Filter.exists(Field.attribute(Level.ITEM, SpanSeriesFilter.ERROR_PATTERN)));

  private final RowDeletions rows;
  private final DerivedSeries derived;
  private final Budgets budgets;

  ErrorPatternSeries(RowDeletions rows, DerivedSeries derived, Budgets budgets) {
    this.rows = rows;
    this.derived = derived;
    this.budgets = budgets;
  }

  /** Starts the deletion, if any series has such a pattern. */
  CompletableFuture<DeletedSeries> delete(
      MetricStore store, String tenant, Filter filter, TimeRange range)
      throws InterruptedException {
    List<Warning> reasons = new ArrayList<>(derived.awaitStores());
    // Open steps are read first, because they may be written meanwhile.
    SetMultimap<String, String> open = store.openErrorPatterns(tenant);
    Set<String> services = new TreeSet<>(open.keySet());
    Set<String> patterns = new TreeSet<>(open.values());
    // A point is later than its items, so the range has no end.
    TimeRange points = new TimeRange(range.startUnixNanos(), Long.MAX_VALUE);
    services.addAll(values(store, tenant, "service", points, reasons));
    patterns.addAll(values(store, tenant, SpanSeriesFilter.ERROR_PATTERN, points, reasons));

    List<Filter> series = select(new EntryFilter(filter), services, patterns);
    List<String> warnings =
        reasons.stream().distinct().map(DerivedSeries::remains).map(Warning::text).toList();
    return series.isEmpty()
        ? CompletableFuture.completedFuture(new DeletedSeries(0, warnings))
        : rows.dataPoints(tenant, new Filter.Or(series), points)
            .thenApply(deleted -> new DeletedSeries(deleted.count(), warnings));
  }

  private static List<Filter> select(
      EntryFilter filter, Set<String> services, Set<String> patterns) {
    List<String> candidates = found(filter, new SummaryEntry(), patterns);
    List<Filter> series = new ArrayList<>();
    for (String service : services) {
      List<String> ofService = found(filter, new SummaryEntry().withService(service), candidates);
      if (!ofService.isEmpty()) {
        series.add(SpanSeriesFilter.ofErrorPatterns(service, ofService));
      }
    }
    return series;
  }

  private static List<String> found(
      EntryFilter filter, SummaryEntry entry, Collection<String> patterns) {
    return patterns.stream()
        .filter(pattern -> filter.finds(entry, SliceDeletion.MESSAGE_FIELDS, pattern))
        .toList();
  }

  /** Has its own budget, because a deletion continues if its client disconnects. */
  private List<String> values(
      MetricStore store, String tenant, String label, TimeRange range, List<Warning> reasons) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      SeriesQuery query =
          new SeriesQuery(
              ALL, range.startUnixNanos(), range.endUnixNanos(), Integer.MAX_VALUE, false);
      AttributeValueList list =
          store.attributeValues(TenantScope.all(tenant), Level.ITEM, label, query, budget);
      reasons.addAll(list.statistics().warnings());
      // Data that was lost has no text.
      reasons.removeAll(store.gapWarnings(range));
      return list.values().stream()
          .map(AttributeValueList.Entry::value)
          .map(value -> new AnyValueView().wrap(value.array(), 0, value.length()).content().utf8())
          .toList();
    } catch (SearchBudgetExceededException e) {
      reasons.add(Warning.of(e));
      return List.of();
    }
  }
}
