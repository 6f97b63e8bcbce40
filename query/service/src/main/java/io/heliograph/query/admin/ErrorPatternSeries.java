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
 * Deletes the span metrics that quote deleted spans or log records.
 *
 * <p>The pattern of an error's message is a label of a span metric, so its text would outlive a
 * deletion. A series does not know its items, so the deletion's filter is tested against the
 * service and the text of each pattern.
 *
 * <p>Example: a user deletes the log records with {@code service:shop alice}. That also deletes
 * shop's series for the pattern "no account for alice", but not billing's. A deletion by trace ID
 * names no text, and so deletes no series.
 *
 * <p>Runs on each shard. Thread-safe.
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

  /**
   * Starts to delete the series whose patterns match a filter for spans or log records. The result
   * has a warning if the search was incomplete, because such series may then remain.
   */
  CompletableFuture<DeletedSeries> delete(
      MetricStore store, String tenant, EntryFilter filter, TimeRange range)
      throws InterruptedException {
    List<Warning> reasons = new ArrayList<>(derived.awaitStores());
    // Steps in memory are read first. In the other order, both reads could miss a step that is
    // written between them.
    SetMultimap<String, String> open = store.openErrorPatterns(tenant);
    Set<String> services = new TreeSet<>(open.keySet());
    Set<String> patterns = new TreeSet<>(open.values());
    // A late span counts in a later point, so the range of the points has no end.
    TimeRange points = new TimeRange(range.startUnixNanos(), Long.MAX_VALUE);
    services.addAll(values(store, tenant, "service", points, reasons));
    patterns.addAll(values(store, tenant, SpanSeriesFilter.ERROR_PATTERN, points, reasons));

    List<Filter> series = select(filter, services, patterns);
    List<String> warnings =
        reasons.stream().distinct().map(DerivedSeries::remains).map(Warning::text).toList();
    return series.isEmpty()
        ? CompletableFuture.completedFuture(new DeletedSeries(0, warnings))
        : rows.dataPoints(tenant, new Filter.Or(series), points)
            .thenApply(deleted -> new DeletedSeries(deleted.count(), warnings));
  }

  /**
   * Returns one filter for the series of each service with matching patterns. A first pass without
   * a service avoids testing every pattern for every service.
   */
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

  /**
   * Lists a label's stored values, and adds to {@code reasons} why some may be missing. The search
   * has its own budget, because a deletion continues if its client disconnects.
   */
  private List<String> values(
      MetricStore store, String tenant, String label, TimeRange range, List<Warning> reasons) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      SeriesQuery query =
          new SeriesQuery(
              ALL, range.startUnixNanos(), range.endUnixNanos(), Integer.MAX_VALUE, false);
      AttributeValueList list =
          store.attributeValues(TenantScope.all(tenant), Level.ITEM, label, query, budget);
      reasons.addAll(list.statistics().warnings());
      // A gap needs no warning: its data was lost, so none of its text can remain.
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
