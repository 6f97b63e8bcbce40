package io.heliograph.gateway.tempo;

import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.tempo.tempopb.SearchTagValuesRequest;
import io.heliograph.gateway.tempo.tempopb.SearchTagValuesResponse;
import io.heliograph.gateway.tempo.tempopb.SearchTagValuesV2Response;
import io.heliograph.gateway.tempo.tempopb.TagValue;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.Scope;
import io.heliograph.traceql.syntax.SpanKind;
import io.heliograph.traceql.syntax.SpanStatus;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the values that a tag has, the most frequent first. Confined to the request's thread. */
final class TagValues {

  private final ApiCalls calls;
  private final Instant now;

  /**
   * @param now the reference time of the default range
   */
  TagValues(ApiCalls calls, Instant now) {
    this.calls = calls;
    this.now = now;
  }

  /** Lists the values of a TraceQL field. Any other name is treated as an attribute key. */
  SearchTagValuesV2Response typed(SearchTagValuesRequest request) {
    String tag = request.getTagName();
    FieldExpr.Field field = QueryField.ofTag(tag).field().orElseGet(() -> PlainTags.field(tag));
    SearchTagValuesV2Response.Builder response = SearchTagValuesV2Response.newBuilder();
    list(field, request).forEach(response::addTagValues);
    return response.build();
  }

  /** The values of a tag without a scope. */
  SearchTagValuesResponse plain(SearchTagValuesRequest request) {
    SearchTagValuesResponse.Builder response = SearchTagValuesResponse.newBuilder();
    list(PlainTags.field(request.getTagName()), request)
        .map(TagValue::getValue)
        .distinct()
        .forEach(response::addTagValues);
    return response.build();
  }

  private Stream<TagValue> list(FieldExpr.Field field, SearchTagValuesRequest request) {
    int max = request.getMaxTagValues();
    Stream<TagValue> values =
        switch (field) {
          case FieldExpr.Attribute attribute -> attribute(attribute, request);
          case FieldExpr.Intrinsic intrinsic -> intrinsic(intrinsic.field(), request);
          case FieldExpr.OfPoint _ -> Stream.empty();
        };
    return values.distinct().limit(max <= 0 ? Long.MAX_VALUE : max);
  }

  private Stream<TagValue> attribute(
      FieldExpr.Attribute attribute, SearchTagValuesRequest request) {
    return levels(attribute.scope()).stream()
        .flatMap(level ->
            values(
                request,
                ListAttributeValuesRequest.newBuilder().setKey(attribute.name()).setLevel(level)));
  }

  /** The levels to search. The API's unspecified level would also include events and links. */
  private static List<AttributeLevel> levels(Scope scope) {
    return scope == Scope.NONE
        ? List.of(TagLists.level(Scope.RESOURCE), TagLists.level(Scope.SPAN))
        : List.of(TagLists.level(scope));
  }

  /** IDs, times and counts have too many values to choose from. */
  private Stream<TagValue> intrinsic(IntrinsicField field, SearchTagValuesRequest request) {
    return switch (field) {
      case STATUS -> words(Arrays.stream(SpanStatus.values()).map(SpanStatus::word));
      case KIND -> words(Arrays.stream(SpanKind.values()).map(SpanKind::word));
      case NAME -> intrinsic("name", request);
      case STATUS_MESSAGE -> intrinsic("status_message", request);
      case EVENT_NAME -> intrinsic("event_name", request);
      case INSTRUMENTATION_NAME -> intrinsic("scope_name", request);
      case INSTRUMENTATION_VERSION -> intrinsic("scope_version", request);
      case ROOT_NAME -> rootSpanValues(TraceSummary::getRootOperation, request);
      case ROOT_SERVICE -> rootSpanValues(TraceSummary::getRootService, request);
      case DURATION,
          ID,
          PARENT_ID,
          PARENT,
          CHILD_COUNT,
          NESTED_SET_PARENT,
          NESTED_SET_LEFT,
          NESTED_SET_RIGHT,
          TRACE_ID,
          TRACE_DURATION,
          TRACE_FAILED,
          EVENT_TIME,
          LINK_TRACE_ID,
          LINK_SPAN_ID,
          INTERVAL ->
          Stream.empty();
    };
  }

  private Stream<TagValue> intrinsic(String name, SearchTagValuesRequest request) {
    return values(request, ListAttributeValuesRequest.newBuilder().setIntrinsic(name));
  }

  private Stream<TagValue> values(
      SearchTagValuesRequest request, ListAttributeValuesRequest.Builder builder) {
    return calls
        .attributeValues(builder.setRange(range(request)).setQuery(request.getQuery()))
        .stream()
        .flatMap(TagValues::value);
  }

  private TimeRange range(SearchTagValuesRequest request) {
    return Seconds.recent(request.getStart(), request.getEnd(), now);
  }

  /** The values of the newest traces' root spans, ignoring the query's conditions. */
  private Stream<TagValue> rootSpanValues(
      Function<TraceSummary, String> text, SearchTagValuesRequest request) {
    return calls.newestTraces(range(request)).stream()
        .filter(TraceSummary::getHasRoot)
        .map(trace -> value("string", text.apply(trace)));
  }

  private static Stream<TagValue> words(Stream<String> words) {
    return words.map(word -> value("keyword", word));
  }

  /** Omits values that a query cannot compare. */
  private static Stream<TagValue> value(AnyValue value) {
    return switch (value.getValueCase()) {
      case STRING_VALUE -> Stream.of(value("string", value.getStringValue()));
      case BOOL_VALUE -> Stream.of(value("bool", "" + value.getBoolValue()));
      case INT_VALUE -> Stream.of(value("int", "" + value.getIntValue()));
      case DOUBLE_VALUE -> Stream.of(value("float", GoNumbers.sample(value.getDoubleValue())));
      case BYTES_VALUE, ARRAY_VALUE, KVLIST_VALUE, STRING_VALUE_STRINDEX, VALUE_NOT_SET ->
          Stream.empty();
    };
  }

  private static TagValue value(String type, String text) {
    return TagValue.newBuilder().setType(type).setValue(text).build();
  }
}
