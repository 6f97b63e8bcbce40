package io.heliograph.tracestore.search;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.storage.filter.ValuePredicate;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.page.ServiceTally;
import io.heliograph.tracestore.span.SpanField;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Rules out pages for a regular expression on the service's name. The index has only hashes of
 * names, but a page's tally lists them. Thread-safe.
 */
final class ServicePatterns {

  private static final Set<Field> FIELDS =
      Set.of(SpanField.SERVICE.field(), Field.attribute(Level.RESOURCE, "service.name"));

  private final List<ValuePredicate> patterns;
  private final SearchBudget budget;

  /** By key of a tally. */
  private final Map<Bytes, Boolean> matches = new ConcurrentHashMap<>();

  ServicePatterns(Filter filter, SearchBudget budget) {
    this.budget = budget;
    this.patterns =
        Relatives.conjuncts(filter).stream()
            .filter(part -> part instanceof Filter.Regex regex && FIELDS.contains(regex.field()))
            .map(PageFilter::valuePredicate)
            .toList();
  }

  /** True in doubt. */
  boolean mayMatch(ScannedPage page) {
    if (patterns.isEmpty() || page.isSampled()) {
      return true;
    }
    RowCounts tally = page.tally();
    return tally.rowCount() != page.summary().rowCount()
        || tally.rowsByKey().keySet().stream()
            .anyMatch(key -> matches.computeIfAbsent(key, this::test));
  }

  /** A predicate is confined to one thread at a time. */
  private synchronized boolean test(Bytes key) {
    Bytes service = ServiceTally.serviceBytes(key);
    patterns.forEach(pattern -> pattern.begin(budget));
    return ServiceTally.mayBeUnnamed(key)
        || patterns.stream()
            .allMatch(pattern -> pattern.text(service.unsafeArray(), 0, service.length()));
  }
}
