package io.heliograph.query.records.line;

import com.google.common.base.Suppliers;
import com.google.common.primitives.Longs;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.result.KnownLogKeys;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.logql.pipeline.FieldFilter;
import io.heliograph.logql.pipeline.LineFilterTranslation;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.syntax.LabelCondition;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.syntax.GoNumbers;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds a query's index filters, which match every record that the query keeps and possibly a few
 * others. Thread-safe.
 */
public final class LineFilters {

  private static final Field SERVICE = Field.intrinsic("service");
  private static final Field EVENT_NAME = Field.intrinsic("event_name");
  private static final Field BODY = Field.intrinsic("body");
  private static final Field NON_STRING_BODY = Field.intrinsic("untextual_body");
  public static final Filter NON_STRING = Filter.exists(NON_STRING_BODY);

  /** Types whose values can be looked up from their string form. */
  private static final Set<ValueType> SCALAR_TYPES =
      Set.of(
          ValueType.STRING,
          ValueType.INT,
          ValueType.DOUBLE,
          ValueType.BOOL,
          ValueType.EMPTY,
          ValueType.ABSENT);

  /** String forms of doubles that an equality filter cannot find reliably. */
  private static final Set<String> NON_FINITE = Set.of("NaN", "+Inf", "-Inf");

  /** Looked up on first use; empty if they are unknown. */
  private final Supplier<Optional<KnownLogKeys>> keys;

  private final Supplier<Boolean> areTalliesByLabel = Suppliers.memoize(this::checkTallies);

  /**
   * @param keys looks up the attribute keys of the query's range; called at most once
   */
  public LineFilters(Supplier<Optional<KnownLogKeys>> keys) {
    this.keys = Suppliers.memoize(keys::get);
  }

  /** Returns filters that are valid only for one index. */
  public static LineFilters of(LogIndex index, Call call, TimeRange range) {
    return new LineFilters(() -> index.knownKeys(call.scope(), range, call.budget()));
  }

  public Filter of(LogQuery query) {
    return of(Pipeline.request(query, Long.MIN_VALUE, Long.MAX_VALUE, false), LineFilters::rows);
  }

  /**
   * Returns a filter that is valid only for selecting pages. It excludes more of them, but matches
   * no row whose line is rendered from a non-string body.
   */
  public Filter pages(LogSource.Request request) {
    return of(request, LineFilters::pages);
  }

  private Filter of(LogSource.Request request, Function<Stage.LineFilter, Filter> ofLine) {
    List<Filter> filters = new ArrayList<>(searches(request.matchers()));
    request.matchers().stream()
        .filter(matcher -> !LogQuery.isSearch(matcher))
        .forEach(matcher -> filters.add(label(matcher)));
    request.filters().forEach(stage -> filters.add(stage(stage, ofLine)));
    for (FieldFilter filter : request.fieldFilters()) {
      // A rendered line escapes only control characters, which are no part of these texts.
      filters.add(
          any(
              List.of(
                  condition(filter.stored()),
                  ofLine.apply(Stage.LineFilter.containing(filter.texts())),
                  new Filter.Substring(BODY, FieldFilter.ESCAPE, false))));
    }
    return all(filters);
  }

  /** Selects the pages in which a line may contain a string. */
  static Filter pagesWith(Requirement.Text text) {
    return Filter.or(
        new Filter.Substring(BODY, text.text(), text.ignoreCase()),
        new Filter.Substring(NON_STRING_BODY, text.text(), text.ignoreCase()));
  }

  /**
   * The filter for a live tail. The attribute keys of future records are unknown, so the service is
   * the only label that it uses.
   */
  public static Filter ofArriving(LogSource.Request request) {
    List<Filter> filters = new ArrayList<>(searches(request.matchers()));
    request.matchers().stream()
        .filter(matcher -> matcher.name().equals(RecordLabels.SERVICE))
        .flatMap(matcher -> matcher.texts().stream())
        .filter(texts -> !texts.contains(""))
        .map(LineFilters::service)
        .forEach(filters::add);
    for (Stage stage : request.filters()) {
      if (stage instanceof Stage.LineFilter filter) {
        filters.add(rows(filter));
      }
    }
    return all(filters);
  }

  /**
   * Returns the exact filters of a selector's searches. A name before a colon is always a field, so
   * that the query means the same on every shard and at any time.
   *
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if a search is invalid
   */
  public static List<Filter> searches(List<LabelMatcher> matchers) {
    List<Filter> filters = new ArrayList<>();
    for (LabelMatcher matcher : matchers) {
      if (LogQuery.isSearch(matcher)) {
        try {
          filters.add(SearchBox.filter(matcher.value()));
        } catch (SearchBoxException e) {
          throw ApiErrors.invalid("query", "invalid " + LogQuery.SEARCH + ": " + e.getMessage());
        }
      }
    }
    return filters;
  }

  /** Also matches records without a service, whose label may come from another attribute. */
  private static Filter service(Set<String> names) {
    return any(
        List.of(
            new Filter.In(SERVICE, names.stream().map(Value::of).toList()),
            Filter.not(Filter.exists(SERVICE))));
  }

  private static Filter all(List<Filter> filters) {
    List<Filter> needed = filters.stream().filter(filter -> !filter.equals(Filter.ALL)).toList();
    return switch (needed.size()) {
      case 0 -> Filter.ALL;
      case 1 -> needed.getFirst();
      default -> new Filter.And(needed);
    };
  }

  private static Filter any(List<Filter> filters) {
    return filters.contains(Filter.ALL) ? Filter.ALL : new Filter.Or(filters);
  }

  private Filter stage(Stage stage, Function<Stage.LineFilter, Filter> ofLine) {
    return switch (stage) {
      case Stage.LineFilter filter -> ofLine.apply(filter);
      case Stage.LabelFilter(LabelCondition condition, var span) -> condition(condition);
      default -> Filter.ALL;
    };
  }

  /** Non-string bodies always match, because the store cannot test their rendered lines. */
  private static Filter rows(Stage.LineFilter filter) {
    return line(filter, _ -> NON_STRING);
  }

  /** The index has the substrings of rendered lines. */
  private static Filter pages(Stage.LineFilter filter) {
    return line(
        filter,
        operand -> LineFilterTranslation.superset(NON_STRING_BODY, filter.match(), operand));
  }

  private static Filter line(Stage.LineFilter filter, Function<Stage.Operand, Filter> ofNonString) {
    if (filter.match().isNegative()) {
      return Filter.ALL;
    }
    List<Field> fields = filter.match().isPattern() ? List.of(BODY, EVENT_NAME) : List.of(BODY);
    Stream<Filter> ofStrings =
        filter.operands().stream()
            .flatMap(operand ->
                fields.stream()
                    .map(field -> LineFilterTranslation.superset(field, filter.match(), operand)));
    return any(
        Stream.concat(ofStrings, filter.operands().stream().map(ofNonString).distinct()).toList());
  }

  private Filter condition(LabelCondition condition) {
    return switch (condition) {
      case LabelCondition.All(var parts) -> all(parts.stream().map(this::condition).toList());
      case LabelCondition.Any(var parts) -> any(parts.stream().map(this::condition).toList());
      case LabelCondition.Text(LabelMatcher matcher) -> label(matcher);
      case LabelCondition.Quantity ignored -> Filter.ALL;
      case LabelCondition.Address ignored -> Filter.ALL;
    };
  }

  private Filter label(LabelMatcher matcher) {
    Optional<Set<String>> texts = matcher.texts();
    if (texts.isEmpty() || texts.get().contains("")) {
      return Filter.ALL;
    }
    return any(texts.get().stream().map(text -> label(matcher.name(), text)).toList());
  }

  /** Matches the records whose label has the given non-empty value. */
  private Filter label(String name, String text) {
    return switch (name) {
      case RecordLabels.SERVICE ->
          text.equals(RecordLabels.UNKNOWN_SERVICE) ? Filter.ALL : attribute(name, text);
      case DetectedLevel.LABEL -> either(name, text, DetectedLevel.canBe(text));
      case RecordLabels.TRACE_ID -> either(name, text, id(name, text, 32));
      case RecordLabels.SPAN_ID -> either(name, text, id(name, text, 16));
      default ->
          RecordLabels.OF_FIELDS.contains(name) || name.endsWith(Stage.SUFFIX)
              ? Filter.ALL
              : attribute(name, text);
    };
  }

  /** An attribute with the same name overrides the field. */
  private Filter either(String name, String text, Filter field) {
    return any(List.of(field, attribute(name, text)));
  }

  private static Filter id(String field, String text, int digits) {
    boolean isId = text.length() == digits && text.chars().allMatch(HexFormat::isHexDigit);
    return isId
        ? Filter.equal(
            Field.intrinsic(field), Value.of(Bytes.copyOf(HexFormat.of().parseHex(text))))
        : Filter.NONE;
  }

  /**
   * Matches records that have this value under any key that maps to the label, or a map attribute
   * that may contain it.
   */
  private Filter attribute(String name, String text) {
    if (keys.get().isEmpty()) {
      return Filter.ALL;
    }
    List<Filter> filters = new ArrayList<>();
    for (AttributeKey key : keys.get().orElseThrow().keys()) {
      if (AttributeNaming.label(key.key()).equals(name)) {
        filters.add(attribute(key, text));
      } else if (key.types().contains(ValueType.KVLIST) && MapLabels.canBe(key.key(), name)) {
        filters.add(Filter.exists(Field.anyAttribute(key.key())));
      }
    }
    return any(filters);
  }

  private static Filter attribute(AttributeKey key, String text) {
    Field field = Field.anyAttribute(key.key());
    return SCALAR_TYPES.containsAll(key.types()) && !NON_FINITE.contains(text)
        ? new Filter.In(field, values(text))
        : Filter.exists(field);
  }

  /** The scalar values that have this string form. */
  private static List<Value> values(String text) {
    List<Value> values = new ArrayList<>();
    values.add(Value.of(text));
    if (text.equals("true") || text.equals("false")) {
      values.add(Value.of(Boolean.parseBoolean(text)));
    }
    GoNumbers.parse(text).ifPresent(number -> values.add(Value.of(number)));
    Long integer = Longs.tryParse(text);
    if (integer != null) {
      values.add(Value.of(integer));
    }
    return values;
  }

  /**
   * Whether the index's counts by service are counts by {@code service_name}: no resource has
   * another source of that label than one string {@code service.name}.
   */
  boolean areTalliesByLabel() {
    return areTalliesByLabel.get();
  }

  private boolean checkTallies() {
    AttributeKey standard =
        new AttributeKey("service.name", Level.RESOURCE, Set.of(ValueType.STRING));
    return keys.get()
        .filter(known -> !known.hasRepeatedService())
        .filter(known ->
            known.keys().stream()
                .filter(key -> key.level() == Level.RESOURCE)
                .filter(key -> AttributeNaming.label(key.key()).equals(RecordLabels.SERVICE))
                .allMatch(standard::equals))
        .isPresent();
  }
}
