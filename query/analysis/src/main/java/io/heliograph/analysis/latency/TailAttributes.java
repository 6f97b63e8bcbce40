package io.heliograph.analysis.latency;

import io.heliograph.analysis.explain.Explanations;
import io.heliograph.api.v1.AttributeDifference;
import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.TailAttribute;
import io.heliograph.api.v1.ValueDifference;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.SourceRange;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Scope;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds the values that distinguish the tail. Explain compares the sampled spans of the two bands:
 * those of the second point, of the first point and of the tail's hop. Confined to the thread of
 * the call.
 */
final class TailAttributes {

  private static final int RESULTS_MAX = 10;

  /* Many values are compared, so a value needs a large and significant difference. */
  private static final int COUNT_MIN = 5;
  private static final double SHARE_DIFFERENCE_MIN = 0.2;
  private static final double STANDARD_ERRORS_MIN = 4;

  /** Only a clearly larger difference puts a range of numbers before a value. */
  private static final double RANGE_WEIGHT = 0.9;

  private static final Map<String, String> INTRINSICS =
      Map.of(
          "name", "name",
          "status", "status",
          "status_message", "statusMessage",
          "event_name", "event:name");

  private static final Map<AttributeLevel, Scope> SCOPES =
      Map.of(
          AttributeLevel.ATTRIBUTE_LEVEL_RESOURCE, Scope.RESOURCE,
          AttributeLevel.ATTRIBUTE_LEVEL_SCOPE, Scope.INSTRUMENTATION,
          AttributeLevel.ATTRIBUTE_LEVEL_ITEM, Scope.SPAN,
          AttributeLevel.ATTRIBUTE_LEVEL_EVENT, Scope.EVENT,
          AttributeLevel.ATTRIBUTE_LEVEL_LINK, Scope.LINK);

  /** In order of preference, for a value that several of the spans have. */
  private enum Role {
    TO,
    FROM,
    HOP
  }

  private record Sampled(TraceId traceId, Path.Span span) {}

  private final Explanations explanations;
  private final Call call;
  private final Distribution intervals;
  private final int spansMax;
  private final Collection<Warning> warnings;
  private final Set<List<Sampled>> compared = new HashSet<>();

  /** By condition, regardless of the span. */
  private final Map<String, TailAttribute> found = new LinkedHashMap<>();

  /**
   * @param spansMax the number of spans of each band to compare
   * @param warnings receives the reasons why the result is incomplete
   */
  TailAttributes(
      Explanations explanations,
      Call call,
      Distribution intervals,
      int spansMax,
      Collection<Warning> warnings) {
    this.spansMax = spansMax;
    this.explanations = explanations;
    this.call = call;
    this.intervals = intervals;
    this.warnings = warnings;
  }

  /** The largest difference first. */
  List<TailAttribute> find() {
    intervals
        .hops()
        .tailHop()
        .ifPresent(hop -> {
          Band tail = intervals.tail();
          Band typical = intervals.typical();
          compare(Role.TO, spans(tail, Path::to), spans(typical, Path::to));
          compare(Role.FROM, spans(tail, Path::from), spans(typical, Path::from));
          compare(Role.HOP, spans(hop.tail()), spans(hop.typical()));
        });
    return found.values().stream()
        .sorted(Comparator.comparingDouble(attribute -> -score(attribute)))
        .limit(RESULTS_MAX)
        .toList();
  }

  private static double score(TailAttribute attribute) {
    return (attribute.getTailShare() - attribute.getTypicalShare())
        * (attribute.hasValue() ? 1 : RANGE_WEIGHT);
  }

  private List<Sampled> spans(Band band, Function<Path, Path.Span> span) {
    return band.sample().stream()
        .limit(spansMax)
        .map(path -> new Sampled(path.interval().traceId(), span.apply(path)))
        .toList();
  }

  private List<Sampled> spans(HopTable.Column hop) {
    return hop.occurrences().stream()
        .limit(spansMax)
        .map(one ->
            new Sampled(
                one.path().interval().traceId(),
                new Path.Span(one.part().hop().span(), one.part().span())))
        .toList();
  }

  private void compare(Role role, List<Sampled> tail, List<Sampled> typical) {
    if (tail.size() < COUNT_MIN || typical.size() < COUNT_MIN || !compared.add(tail)) {
      return;
    }
    LongSummaryStatistics starts =
        Stream.concat(tail.stream(), typical.stream())
            .mapToLong(one -> one.span.ref().startUnixNanos())
            .summaryStatistics();
    ExplainResponse response =
        explanations.compareSpans(
            call,
            TimeRange.closed(starts.getMin(), starts.getMax()),
            filter(tail),
            filter(typical));
    warnings.addAll(ApiWarnings.of(response.getStatistics()));
    Hop.Site site = Frequent.among(tail.stream().map(one -> one.span.site()), 1).getFirst();
    for (AttributeDifference attribute : response.getAttributesList()) {
      field(attribute)
          .ifPresent(field ->
              attribute.getValuesList().stream()
                  .filter(value -> isSignificant(value, response))
                  .forEach(value -> add(role, site, field, value, response)));
    }
  }

  /** The names matter if span IDs repeat between traces, or between a client and its server. */
  private static Filter filter(List<Sampled> spans) {
    return Filter.and(
        in("trace_id", spans, one -> Value.of(one.traceId.toBytes())),
        in("span_id", spans, one -> Value.of(new SpanId(one.span.ref().id()).toBytes())),
        in("name", spans, one -> Value.of(one.span.site().name())));
  }

  private static Filter in(String field, List<Sampled> spans, Function<Sampled, Value> value) {
    return new Filter.In(Field.intrinsic(field), spans.stream().map(value).distinct().toList());
  }

  /** The field in TraceQL; empty if it cannot be a cause, as the duration cannot. */
  private static Optional<String> field(AttributeDifference difference) {
    return difference.hasIntrinsic()
        ? Optional.ofNullable(INTRINSICS.get(difference.getIntrinsic()))
        : Optional.ofNullable(SCOPES.get(difference.getLevel()))
            .map(scope ->
                Printer.print(
                    new FieldExpr.Attribute(
                        scope, difference.getAttribute(), false, SourceRange.NONE)));
  }

  /** The z-test for two proportions. */
  private static boolean isSignificant(ValueDifference value, ExplainResponse sets) {
    double tail = sets.getSelectionCount();
    double typical = sets.getBaselineCount();
    double difference = value.getSelectionCount() / tail - value.getBaselineCount() / typical;
    double pooled = (value.getSelectionCount() + value.getBaselineCount()) / (tail + typical);
    double standardError = Math.sqrt(pooled * (1 - pooled) * (1 / tail + 1 / typical));
    return value.getSelectionCount() >= COUNT_MIN
        && difference >= Math.max(SHARE_DIFFERENCE_MIN, STANDARD_ERRORS_MIN * standardError);
  }

  private void add(
      Role role, Hop.Site site, String field, ValueDifference value, ExplainResponse sets) {
    Optional<UnaryOperator<String>> test = test(field, value);
    if (test.isEmpty()) {
      return;
    }
    String qualified = role == Role.FROM ? "from(" + field + ")" : field;
    String condition = test.get().apply(qualified);
    TailAttribute.Builder attribute =
        TailAttribute.newBuilder()
            .setService(site.service())
            .setSpanName(site.name())
            .setField(qualified)
            .setCondition(condition)
            .setTailShare((double) value.getSelectionCount() / sets.getSelectionCount())
            .setTypicalShare((double) value.getBaselineCount() / sets.getBaselineCount())
            .setIsGroupable(role != Role.HOP)
            .setQuery(
                role == Role.HOP
                    ? "(%s) && { %s && %s }"
                        .formatted(intervals.tailQuery(), site.condition(), condition)
                    : intervals.tailQuery() + " | { " + condition + " }");
    if (value.hasValue()) {
      attribute.setValue(value.getValue());
    }
    found.putIfAbsent(test.get().apply(field), attribute.build());
  }

  /** Makes the condition for a spelling of the field; empty if TraceQL has no such literal. */
  private static Optional<UnaryOperator<String>> test(String field, ValueDifference value) {
    if (value.hasRange()) {
      String lower = number(value.getRange().getLower());
      String upper = number(value.getRange().getUpper());
      return Optional.of(name -> name + " >= " + lower + " && " + name + " < " + upper);
    }
    AnyValue single = value.getValue();
    Optional<String> literal =
        switch (single.getValueCase()) {
          case STRING_VALUE ->
              Optional.of(
                  field.equals("status")
                      ? single.getStringValue()
                      : Literals.quoted(single.getStringValue()));
          case BOOL_VALUE -> Optional.of(String.valueOf(single.getBoolValue()));
          case INT_VALUE -> Optional.of(String.valueOf(single.getIntValue()));
          case DOUBLE_VALUE ->
              Optional.of(single.getDoubleValue()).filter(Double::isFinite).map(String::valueOf);
          default -> Optional.empty();
        };
    return literal.map(text -> name -> name + " = " + text);
  }

  private static String number(double value) {
    return value == (long) value ? String.valueOf((long) value) : String.valueOf(value);
  }
}
