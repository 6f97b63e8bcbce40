package io.heliograph.logindex.pattern;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.logindex.pattern.PatternSummary.Group;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.logindex.record.SingleRecordPage;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.PageFilter;
import io.heliograph.wire.trace.EnvironmentKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Applies a filter and a scope to the groups of pattern summaries. Confined to one thread. */
public final class SummaryFilter {

  /** The resource attributes by which summaries group records. */
  static final List<String> RESOURCE_KEYS =
      Stream.concat(Stream.of("service.name", "service.namespace"), EnvironmentKeys.ALL.stream())
          .toList();

  private final PageFilter filter;
  private final ServiceScope scope;
  private final SearchBudget budget;
  private final Map<Group, Boolean> results = new HashMap<>();

  /**
   * @param filter must be {@linkplain #isDecidable decidable}
   */
  SummaryFilter(Filter filter, ServiceScope scope, SearchBudget budget) {
    this.filter = PageFilter.compile(filter);
    this.scope = scope;
    this.budget = budget;
  }

  /** Whether a filter uses only fields by which summaries group records. */
  public static boolean isDecidable(Filter filter) {
    List<Field> fields = new ArrayList<>();
    Filter.forEachField(filter, fields::add);
    return fields.stream().allMatch(SummaryFilter::isGrouped);
  }

  private static boolean isGrouped(Field field) {
    return switch (field) {
      case Field.Intrinsic(String name) ->
          name.equals(RecordFields.SERVICE) || name.equals(RecordFields.SEVERITY);
      case Field.Attribute(Set<Level> levels, String key) ->
          levels.equals(Set.of(Level.RESOURCE)) && RESOURCE_KEYS.contains(key);
    };
  }

  boolean matches(Group group) {
    return results.computeIfAbsent(
        group,
        _ ->
            scope.containsResource(group.resource().unsafeArray())
                && SingleRecordPage.test(
                    group.resource(),
                    group.severity(),
                    page -> !filter.evaluate(page, budget).isEmpty()));
  }
}
