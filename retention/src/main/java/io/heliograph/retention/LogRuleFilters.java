package io.heliograph.retention;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logql.pipeline.LineSelector;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.logql.LogqlQueries;
import io.heliograph.query.records.line.LineFilters;
import io.heliograph.query.records.line.LinePredicate;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The LogQL of rules for logs. A decision carries its text, and the store runs the selector that
 * queries run, so a rule matches exactly the records that the same query finds.
 */
public final class LogRuleFilters {

  private static final String FIELD = "filter";

  private static final Field LOGQL = Field.intrinsic("logql");

  private LogRuleFilters() {}

  /** Rejects a query that no rule can use, with INVALID_ARGUMENT. */
  static void validate(String text) {
    for (Stage stage : LogqlQueries.selection(FIELD, text).stages()) {
      if (!(stage instanceof Stage.LineFilter || stage instanceof Stage.LabelFilter)) {
        throw ApiErrors.invalid(
            FIELD,
            "a retention rule cannot use a parser or format (expected: line filters and label filters)");
      }
    }
    var _ = ApiErrors.checked(FIELD, () -> compile(of(text)));
  }

  /** The filter that stands for a query in a decision. */
  public static Filter of(String text) {
    return text.isEmpty() ? Filter.ALL : Filter.equal(LOGQL, Value.of(text));
  }

  /** The query that a filter of a decision stands for; empty for a plain filter. */
  public static Optional<LogQuery> query(Filter filter) {
    return filter instanceof Filter.Compare(Field field, _, Value.Text(var text))
            && field.equals(LOGQL)
        ? Optional.of(LogqlQueries.selection(FIELD, text.utf8()))
        : Optional.empty();
  }

  /**
   * Compiles a filter of a decision.
   *
   * @throws IllegalArgumentException if a plain filter is malformed
   */
  public static RecordQuery compile(Filter filter) {
    return query(filter).map(LogRuleFilters::selecting).orElseGet(() -> RecordQuery.of(filter));
  }

  private static RecordQuery selecting(LogQuery query) {
    // A selector belongs to one budget. A preview has one for all pages, and thinning one per page.
    LoadingCache<SearchBudget, LinePredicate> selectors =
        CacheBuilder.newBuilder()
            .maximumSize(1)
            .build(CacheLoader.from(budget -> selector(query, budget)));
    return RecordQuery.of(new Filter.And(LineFilters.searches(query.matchers())))
        .among(RecordQuery.of(new LineFilters(Optional::empty).of(query)).candidates())
        .where((page, rows, budget) -> selectors.getUnchecked(budget).retain(page, rows, budget));
  }

  /** Only formats read the clock. */
  private static LinePredicate selector(LogQuery query, SearchBudget budget) {
    PipelineExecution execution = new PipelineExecution(budget, InstantSource.fixed(Instant.EPOCH));
    return new LinePredicate(() -> new LineSelector(query, execution));
  }
}
