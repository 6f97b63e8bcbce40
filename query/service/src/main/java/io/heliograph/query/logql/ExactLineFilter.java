package io.heliograph.query.logql;

import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import io.grpc.Status;
import io.heliograph.logindex.result.LogKeys;
import io.heliograph.logindex.result.LogStreams;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.PageMatcher;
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
 * filter is rejected. A retention rule is stored in the same way, but must also work on future
 * records. So its filter errs on the safe side for the records that the store cannot test. Confined
 * to one thread.
 */
public final class ExactLineFilter {

  private static final String FIELD = "logql";
  private static final String RULE_FIELD = "filter";
  private static final Field BODY = Field.intrinsic("body");

  /** If several attributes map to one label, the first non-empty one wins. */
  private static final List<Level> PRECEDENCE = List.of(Level.RESOURCE, Level.ITEM, Level.SCOPE);

  private static final Set<ValueType> STRING_TYPES =
      Set.of(ValueType.STRING, ValueType.EMPTY, ValueType.ABSENT);

  private static final Set<ValueType> EQUATABLE_TYPES =
      Sets.union(STRING_TYPES, Set.of(ValueType.INT, ValueType.BOOL));

  /** The labels that are string fields of the same name. */
  private static final Set<String> STRING_FIELDS =
      Set.of("severity_text", "event_name", "scope_name", "scope_version");

  /** How a filter treats the records that the store cannot test. */
  public enum Fit {
    /** The query is rejected if there are any. */
    EXACT,
    /** They match. */
    SUPERSET,
    /** They do not match. */
    SUBSET
  }

  private final List<AttributeKey> keys;
  private final Fit fit;
  private final List<Filter> labels = new ArrayList<>();
  private final List<Filter> lines = new ArrayList<>();

  private ExactLineFilter(LogQuery query, List<AttributeKey> keys, Fit fit) {
    this.keys = keys;
    this.fit = fit;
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
    List<String> gaps = logs.gapWarnings(call, range);
    requireComplete(known.statistics(), gaps);
    ExactLineFilter exact = new ExactLineFilter(query, known.keys(), Fit.EXACT);
    Filter selected = new Filter.And(exact.labels);
    if (exact.lines.isEmpty()) {
      return selected;
    }
    Filter nonString = Filter.and(selected, LineFilters.NON_STRING);
    LogStreams others = logs.streams(call, range, Filter.ALL, nonString);
    requireComplete(others.statistics(), gaps);
    if (!others.streams().isEmpty()) {
      throw exact.rejection("a line filter on non-string bodies", "labels that exclude them");
    }
    return Filter.and(selected, Filter.not(LineFilters.NON_STRING), new Filter.And(exact.lines));
  }

  /**
   * Translates the filter of a retention rule.
   *
   * @param keys the attribute keys of the records to filter
   * @param fit not {@link Fit#EXACT}
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if no rule can use the query
   */
  public static Filter ofRule(String text, List<AttributeKey> keys, Fit fit) {
    ExactLineFilter parts =
        new ExactLineFilter(LogqlQueries.selection(RULE_FIELD, text), keys, fit);
    Filter selected = new Filter.And(parts.labels);
    return parts.lines.isEmpty()
        ? selected
        : Filter.and(
            selected,
            choice(LineFilters.NON_STRING, parts.undecided(), new Filter.And(parts.lines)));
  }

  /** Rejects the filter of a retention rule, with INVALID_ARGUMENT, if a store cannot use it. */
  public static void validateRule(String text) {
    Filter filter = ofRule(text, List.of(), Fit.SUBSET);
    var _ = ApiErrors.checked(RULE_FIELD, () -> PageMatcher.of(filter));
  }

  private Filter undecided() {
    return fit == Fit.SUPERSET ? Filter.ALL : Filter.NONE;
  }

  private static Filter choice(Filter condition, Filter ifTrue, Filter ifFalse) {
    return Filter.or(Filter.and(condition, ifTrue), Filter.and(Filter.not(condition), ifFalse));
  }

  /** A gap does not block a deletion: its records will never arrive. */
  private static void requireComplete(ResultStatistics statistics, List<String> gaps) {
    if (!gaps.containsAll(statistics.warnings())) {
      throw Status.UNAVAILABLE
          .withDescription("deletion was not started: " + String.join("; ", statistics.warnings()))
          .asRuntimeException();
    }
  }

  private Filter line(Stage.LineFilter filter) {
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
    if (fit != Fit.EXACT && LogQuery.isSearch(matcher)) {
      return new Filter.And(LineFilters.searches(List.of(matcher)));
    }
    if (fit != Fit.EXACT && (name.equals("detected_level") || STRING_FIELDS.contains(name))) {
      return field(matcher);
    }
    if (RecordLabels.OF_FIELDS.contains(name)
        || name.startsWith("__")
        || name.endsWith("_extracted")) {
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

  /** The filter for a label that is a field of the record. An attribute may override it. */
  private Filter field(LabelMatcher matcher) {
    Field field = Field.intrinsic(matcher.name());
    Filter filter =
        STRING_FIELDS.contains(matcher.name())
            ? choice(Filter.exists(field), value(field, matcher), constant(matcher, ""))
            : LineFilters.level(matcher, undecided());
    return choice(
        hasAny(keys.stream().filter(key -> canBe(key, matcher.name())).toList()),
        undecided(),
        filter);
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
    if (fit == Fit.EXACT) {
      throw rejection(
          "the label %s, derived from %s"
              .formatted(matcher.name(), sources.stream().map(AttributeKey::key).toList()),
          "a label derived from a single string attribute");
    }
    if (sources.size() > 1 || !EQUATABLE_TYPES.containsAll(source.types())) {
      return choice(hasAny(sources), undecided(), otherwise);
    }
    Filter isIntegerOrBoolean =
        Filter.or(
            Filter.compare(field, Filter.Comparison.GREATER_OR_EQUAL, Value.of(Long.MIN_VALUE)),
            new Filter.In(field, List.of(Value.of(true), Value.of(false))));
    Filter isEqual = new Filter.In(field, integersAndBooleans(matcher.value()));
    Filter ofOthers =
        switch (matcher.kind()) {
          case EQUAL -> isEqual;
          case NOT_EQUAL -> Filter.not(isEqual);
          case REGEX, NOT_REGEX -> undecided();
        };
    return choice(
        isIntegerOrBoolean, ofOthers, choice(isNonEmpty, value(field, matcher), otherwise));
  }

  /** The values whose label is this text. */
  private static List<Value> integersAndBooleans(String text) {
    Long integer = Longs.tryParse(text);
    if (integer != null && integer.toString().equals(text)) {
      return List.of(Value.of(integer));
    }
    boolean isBoolean = text.equals("true") || text.equals("false");
    return isBoolean ? List.of(Value.of(Boolean.parseBoolean(text))) : List.of();
  }

  private static Filter hasAny(List<AttributeKey> attributes) {
    return new Filter.Or(
        attributes.stream()
            .map(it -> Filter.exists(Field.attribute(it.level(), it.key())))
            .toList());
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

  private RuntimeException rejection(String detail, String expected) {
    String problem = " cannot use " + detail + " (expected: " + expected + ")";
    return fit == Fit.EXACT
        ? ApiErrors.invalid(FIELD, "a deletion" + problem)
        : ApiErrors.invalid(RULE_FIELD, "a retention rule" + problem);
  }
}
