package io.heliograph.traceql.reference;

import io.heliograph.traceql.reference.ReferenceSpan.Attribute;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.SpanStatus;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The values that the fields of spans have. */
final class ReferenceFields {

  private final ReferenceTrace trace;
  private final Map<ReferenceSpan, ReferenceIntervals.Interval> intervals;

  ReferenceFields(ReferenceTrace trace, Map<ReferenceSpan, ReferenceIntervals.Interval> intervals) {
    this.intervals = intervals;
    this.trace = trace;
  }

  /** All values of a field. */
  List<FieldValue> values(FieldExpr.Field field, ReferenceSpan span) {
    List<FieldValue> own = own(field, span);
    return own.isEmpty() && field instanceof FieldExpr.Attribute ? ofFirstSpan(field, span) : own;
  }

  private List<FieldValue> ofFirstSpan(FieldExpr.Field field, ReferenceSpan span) {
    return interval(span).map(interval -> own(field, interval.from())).orElse(List.of());
  }

  private Optional<ReferenceIntervals.Interval> interval(ReferenceSpan span) {
    return Optional.ofNullable(intervals.get(span));
  }

  private List<FieldValue> own(FieldExpr.Field field, ReferenceSpan span) {
    return switch (field) {
      case FieldExpr.OfPoint(var isFrom, var inner, _) ->
          isFrom ? ofFirstSpan(inner, span) : own(inner, span);
      case FieldExpr.Attribute attribute ->
          attribute.ofParent()
              ? trace.parent(span).map(parent -> attributes(attribute, parent)).orElse(List.of())
              : attributes(attribute, span);
      case FieldExpr.Intrinsic intrinsic ->
          intrinsic(intrinsic, span).filter(value -> !isNothing(value)).toList();
    };
  }

  private static boolean isNothing(FieldValue value) {
    return value instanceof FieldValue.Nil;
  }

  /** The representative value of a multi-valued field: strings first, then booleans and so on. */
  FieldValue first(FieldExpr.Field field, ReferenceSpan span) {
    return values(field, span).stream()
        .min(Comparator.comparingInt(ReferenceFields::rank))
        .orElse(FieldValue.nil());
  }

  private static int rank(FieldValue value) {
    return switch (value) {
      case FieldValue.Text text -> 0;
      case FieldValue.Bool bool -> 1;
      case FieldValue.Int number -> 2;
      case FieldValue.Real number -> 3;
      case FieldValue.Array array -> 4;
      default -> 5;
    };
  }

  private static List<FieldValue> attributes(FieldExpr.Attribute field, ReferenceSpan span) {
    List<FieldValue> own = with(field.name(), span.attributes().stream());
    List<FieldValue> ofResource = with(field.name(), span.resource().stream());
    return switch (field.scope()) {
      case SPAN -> own;
      case RESOURCE -> ofResource;
      case NONE -> own.isEmpty() ? ofResource : own;
      case EVENT ->
          with(field.name(), span.events().stream().flatMap(event -> event.attributes().stream()));
      case LINK ->
          with(field.name(), span.links().stream().flatMap(link -> link.attributes().stream()));
      case INSTRUMENTATION -> with(field.name(), span.scope().attributes().stream());
    };
  }

  private static List<FieldValue> with(String key, Stream<Attribute> attributes) {
    return attributes
        .filter(attribute -> attribute.key().equals(key))
        .map(Attribute::value)
        .filter(value -> !isNothing(value))
        .toList();
  }

  private Stream<FieldValue> intrinsic(FieldExpr.Intrinsic field, ReferenceSpan span) {
    return switch (field.field()) {
      case NAME -> Stream.of(new FieldValue.Text(span.name()));
      case STATUS -> Stream.of(new FieldValue.Status(span.status()));
      case STATUS_MESSAGE -> Stream.of(ifSent(span.statusMessage()));
      case KIND -> Stream.of(new FieldValue.Kind(span.kind()));
      case DURATION -> Stream.of(new FieldValue.Duration(span.durationNanos()));
      case ID -> Stream.of(id(span.spanId()));
      case PARENT_ID -> Stream.of(span.parentId() == 0 ? FieldValue.nil() : id(span.parentId()));
      case PARENT -> trace.parent(span).map(parent -> id(parent.spanId())).stream();
      case CHILD_COUNT -> Stream.of(new FieldValue.Int(trace.children(span).size()));
      case NESTED_SET_PARENT ->
          Stream.of(
              new FieldValue.Int(
                  span.parentId() == 0 ? -1 : trace.parent(span).map(trace::left).orElse(0L)));
      case NESTED_SET_LEFT -> Stream.of(new FieldValue.Int(trace.left(span)));
      case NESTED_SET_RIGHT -> Stream.of(new FieldValue.Int(trace.right(span)));
      case TRACE_ID -> Stream.of(new FieldValue.Text(span.traceId()));
      case TRACE_DURATION -> Stream.of(new FieldValue.Duration(trace.durationNanos()));
      case TRACE_FAILED ->
          Stream.of(
              new FieldValue.Bool(
                  trace.spans().stream().anyMatch(one -> one.status() == SpanStatus.ERROR)));
      case ROOT_NAME -> Stream.of(new FieldValue.Text(trace.namesake().name()));
      case ROOT_SERVICE -> Stream.of(service(trace.namesake()));
      case EVENT_NAME -> span.events().stream().map(event -> new FieldValue.Text(event.name()));
      case EVENT_TIME ->
          span.events().stream().map(event -> new FieldValue.Duration(event.nanosSinceStart()));
      case LINK_TRACE_ID -> span.links().stream().map(link -> new FieldValue.Text(link.traceId()));
      case LINK_SPAN_ID -> span.links().stream().map(link -> new FieldValue.Text(link.spanId()));
      case INTERVAL ->
          interval(span).<FieldValue>map(one -> new FieldValue.Duration(one.nanos())).stream();
      case INSTRUMENTATION_NAME -> Stream.of(ifSent(span.scope().name()));
      case INSTRUMENTATION_VERSION -> Stream.of(ifSent(span.scope().version()));
    };
  }

  private static FieldValue ifSent(String text) {
    return text.isEmpty() ? FieldValue.nil() : new FieldValue.Text(text);
  }

  private static FieldValue id(long id) {
    return new FieldValue.Text(HexFormat.of().toHexDigits(id));
  }

  private static FieldValue service(ReferenceSpan span) {
    Optional<FieldValue> name =
        with("service.name", span.resource().stream()).stream()
            .filter(FieldValue.Text.class::isInstance)
            .findFirst();
    return name.orElse(new FieldValue.Text("unknown_service"));
  }
}
