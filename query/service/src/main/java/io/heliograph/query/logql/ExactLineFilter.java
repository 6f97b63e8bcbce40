package io.heliograph.query.logql;

import io.grpc.Status;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.result.LogKeys;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logql.syntax.LabelCondition;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.query.records.Logs;
import io.heliograph.query.records.line.LineFilters;
import io.heliograph.query.records.line.MapLabels;
import io.heliograph.query.records.line.RecordLabels;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Translates a LogQL query to a filter that matches exactly the same records. A deletion is stored
 * in the ingest log as a filter, with no pipeline to recheck matches, so a query without an exact
 * filter is rejected. Confined to one thread.
 */
public final class ExactLineFilter {

  private static final String FIELD = "logql";
  private static final Field BODY = Field.intrinsic("body");

  /** If several attributes map to one label, the first non-empty one wins. */
  private static final List<Level> PRECEDENCE = List.of(Level.RESOURCE, Level.ITEM, Level.SCOPE);

  private static final Set<ValueType> STRING_TYPES =
      Set.of(ValueType.STRING, ValueType.EMPTY, ValueType.ABSENT);

  private final List<AttributeKey> keys;
  private final List<Filter> labels = new ArrayList<>();
  private final List<Filter> lines = new ArrayList<>();

  private ExactLineFilter(LogQuery query, List<AttributeKey> keys) {
    this.keys = keys;
    query.matchers().forEach(matcher -> labels.add(label(matcher)));
    for (Stage stage : query.stages()) {
      switch (stage) {
        case Stage.LabelFilter filter -> labels.add(condition(filter.condition()));
        case Stage.LineFilter filter -> lines.add(line(filter));
        default -> throw rejection("a parser or format", "line filters and label filters");
      }
    }
  }

  /**
   * @param call the call, which must be set to fail if a shard is missing
   * @param range the time range of the records to filter
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if there is no exact filter,
   *     UNAVAILABLE if not all records could be checked
   */
  public static Filter of(Logs logs, Call call, String text, TimeRange range) {
    LogQuery query = LogqlQueries.selection(FIELD, text);
    if (query.matchers().stream().allMatch(matcher -> matcher.condition().test(""))) {
      throw ApiErrors.invalid(
          FIELD, "matches every stream (expected: a matcher that requires a non-empty value)");
    }
    LogKeys known = logs.keysWithThinned(call, range);
    List<Warning> gaps = logs.gapWarnings(call, range);
    requireComplete(known.statistics(), gaps);
    ExactLineFilter exact = new ExactLineFilter(query, known.keys());
    Filter selected = new Filter.And(exact.labels);
    if (exact.lines.isEmpty()) {
      return selected;
    }
    Filter nonString = Filter.and(selected, LineFilters.NON_STRING);
    LogStreams others = logs.streams(call, range, Filter.ALL, nonString);
    requireComplete(others.statistics(), gaps);
    if (!others.streams().isEmpty()) {
      throw rejection("a line filter on non-string bodies", "labels that exclude them");
    }
    return Filter.and(selected, Filter.not(LineFilters.NON_STRING), new Filter.And(exact.lines));
  }

  private static Filter choice(Filter condition, Filter ifTrue, Filter ifFalse) {
    return Filter.or(Filter.and(condition, ifTrue), Filter.and(Filter.not(condition), ifFalse));
  }

  /** A gap does not block a deletion: its records will never arrive. */
  private static void requireComplete(ResultStatistics statistics, List<Warning> gaps) {
    if (!gaps.containsAll(statistics.warnings())) {
      throw Status.UNAVAILABLE
          .withDescription("deletion was not started: " + Warning.join(statistics.warnings()))
          .asRuntimeException();
    }
  }

  private static Filter line(Stage.LineFilter filter) {
    List<Filter> alternatives = new ArrayList<>();
    for (Stage.Operand operand : filter.operands()) {
      if (operand.isAddress()) {
        throw rejection("ip()", "a string or a regular expression");
      }
      String text = operand.text();
      if (text.isEmpty()) {
        throw rejection(
            "an empty line filter", "a string, or no line filter to delete whole streams");
      }
      alternatives.add(
          switch (filter.match()) {
            case CONTAINS, NOT_CONTAINS -> new Filter.Substring(BODY, text, false);
            case REGEX, NOT_REGEX -> new Filter.Regex(BODY, ".*(?:" + text + ").*");
            case PATTERN, NOT_PATTERN ->
                throw rejection("a pattern", "a string or a regular expression");
          });
    }
    Filter any = new Filter.Or(alternatives);
    return filter.match().isNegative() ? Filter.not(any) : any;
  }

  private Filter condition(LabelCondition condition) {
    return switch (condition) {
      case LabelCondition.All(var parts) ->
          new Filter.And(parts.stream().map(this::condition).toList());
      case LabelCondition.Any(var parts) ->
          new Filter.Or(parts.stream().map(this::condition).toList());
      case LabelCondition.Text(LabelMatcher matcher) -> label(matcher);
      case LabelCondition.Quantity _, LabelCondition.Address _ ->
          throw rejection("a comparison with a number or an address", "a string comparison");
    };
  }

  private Filter label(LabelMatcher matcher) {
    String name = matcher.name();
    if (RecordLabels.OF_FIELDS.contains(name)
        || name.startsWith("__")
        || name.endsWith(Stage.SUFFIX)) {
      throw rejection("the label " + name, "a label that is an attribute");
    }
    // Every stream has a service label, so no record attribute can override it.
    boolean isService = name.equals(RecordLabels.SERVICE);
    Filter filter = constant(matcher, isService ? RecordLabels.UNKNOWN_SERVICE : "");
    for (Level level : isService ? List.of(Level.RESOURCE) : PRECEDENCE.reversed()) {
      List<AttributeKey> sources =
          keys.stream().filter(key -> key.level() == level && canBe(key, name)).toList();
      filter = sources.isEmpty() ? filter : attribute(matcher, sources, filter);
    }
    return filter;
  }

  private static Filter constant(LabelMatcher matcher, String value) {
    return matcher.condition().test(value) ? Filter.ALL : Filter.NONE;
  }

  /**
   * @param sources the attributes of one level that become the label
   * @param otherwise the filter for records without them
   */
  private Filter attribute(LabelMatcher matcher, List<AttributeKey> sources, Filter otherwise) {
    AttributeKey source = sources.getFirst();
    Field field = Field.attribute(source.level(), source.key());
    Filter isNonEmpty = new Filter.Regex(field, ".+");
    if (sources.size() == 1 && STRING_TYPES.containsAll(source.types())) {
      return choice(isNonEmpty, value(field, matcher), otherwise);
    }

    throw rejection(
        "the label %s, derived from %s"
            .formatted(matcher.name(), sources.stream().map(AttributeKey::key).toList()),
        "a label derived from a single string attribute");
  }

  private static boolean canBe(AttributeKey key, String label) {
    return AttributeNaming.label(key.key()).equals(label)
        || (key.types().contains(ValueType.KVLIST) && MapLabels.canBe(key.key(), label));
  }

  private static Filter value(Field attribute, LabelMatcher matcher) {
    return switch (matcher.kind()) {
      case EQUAL -> Filter.equal(attribute, Value.of(matcher.value()));
      case NOT_EQUAL -> Filter.not(Filter.equal(attribute, Value.of(matcher.value())));
      case REGEX -> new Filter.Regex(attribute, matcher.value());
      case NOT_REGEX -> Filter.not(new Filter.Regex(attribute, matcher.value()));
    };
  }

  private static RuntimeException rejection(String detail, String expected) {
    return ApiErrors.invalid(
        FIELD, "a deletion cannot use " + detail + " (expected: " + expected + ")");
  }
}
