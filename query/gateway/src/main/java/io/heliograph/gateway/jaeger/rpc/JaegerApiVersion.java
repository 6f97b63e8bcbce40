package io.heliograph.gateway.jaeger.rpc;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import io.heliograph.api.v1.ServiceShare;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.gateway.jaeger.traces.JaegerTraceQuery;
import io.heliograph.gateway.jaeger.traces.Nanoseconds;
import io.heliograph.gateway.jaeger.traces.StoredTraces;
import io.heliograph.gateway.jaeger.traces.TraceIds;
import io.heliograph.query.call.ApiErrors;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts the requests and responses of Jaeger's three gRPC APIs, which differ slightly. */
enum JaegerApiVersion {
  API_V2,
  API_V3,
  STORAGE;

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT for an unsupported condition, because
   *     ignoring it would return too many traces
   */
  JaegerTraceQuery query(Fields query) {
    TimeRange range = range(query, "query", "start_time_min", "start_time_max");
    JaegerTraceQuery.rejectUnknown(query.message());
    Map<String, AnyValue> attributes = new HashMap<>();
    for (Fields entry : query.parts(this == API_V2 ? "tags" : "attributes")) {
      attributes.put(
          entry.text("key"),
          this == STORAGE
              ? entry.value("value", AnyValue.class)
              : SpanFilters.text(entry.text("value")));
    }
    return new JaegerTraceQuery(
        query.text("service_name"),
        query.text("operation_name"),
        attributes,
        range,
        JaegerTraceQuery.duration(
            Nanoseconds.of(query.value("duration_min", Duration.class)),
            Nanoseconds.of(query.value("duration_max", Duration.class))),
        query.value("search_depth", Integer.class));
  }

  /**
   * The range between two timestamp fields.
   *
   * @param name the name of the message, used in the error if the API requires both fields
   */
  TimeRange range(Fields message, String name, String start, String end) {
    if (this == API_V3 && !(message.has(start) && message.has(end))) {
      throw ApiErrors.invalid(name, "missing time range (expected: " + start + " and " + end + ")");
    }
    long endUnixNanos = Nanoseconds.of(message.value(end, Timestamp.class));
    // Go clients of api_v2 send the year 1 for an unset time.
    boolean isOpen = this == API_V2 ? endUnixNanos <= 0 : !message.has(end);
    return Nanoseconds.range(
        Nanoseconds.of(message.value(start, Timestamp.class)),
        isOpen ? Long.MAX_VALUE : endUnixNanos);
  }

  String traceId(Fields request) {
    return this == API_V3
        ? TraceIds.of(request.text("trace_id"))
        : TraceIds.of(request.value("trace_id", ByteString.class));
  }

  Map<String, ?> operations(List<StoredTraces.Operation> found) {
    List<?> operations =
        Lists.transform(found, each -> Map.of("name", each.name(), "span_kind", each.spanKind()));
    List<String> names = found.stream().map(StoredTraces.Operation::name).distinct().toList();
    return this == API_V2
        ? Map.of("operations", operations, "operationNames", names)
        : Map.of("operations", operations);
  }

  static Map<String, ?> dependency(StoredTraces.Dependency pair) {
    return Map.of("parent", pair.parent(), "child", pair.child(), "call_count", pair.callCount());
  }

  static Map<String, ?> found(TraceSummary trace) {
    return Map.of(
        "trace_id", TraceIds.bytes(trace.getTraceId()),
        "start", Nanoseconds.timestamp(trace.getStartUnixNano()),
        "end", Nanoseconds.timestamp(trace.getEndUnixNano()));
  }

  Map<String, ?> summary(TraceSummary trace) {
    List<?> services =
        trace.getServicesList().stream()
            .sorted(Comparator.comparing(ServiceShare::getService))
            .map(share ->
                Map.of(
                    "name", share.getService(),
                    "span_count", share.getSpanCount(),
                    "error_span_count", share.getErrorCount()))
            .toList();
    return Map.of(
        "trace_id", this == API_V3 ? trace.getTraceId() : TraceIds.bytes(trace.getTraceId()),
        "root_service_name", trace.getRootService(),
        "root_operation_name", trace.getRootOperation(),
        "min_start_time_unix_nano", trace.getStartUnixNano(),
        "max_end_time_unix_nano", trace.getEndUnixNano(),
        "span_count", trace.getSpanCount(),
        "error_span_count", trace.getErrorCount(),
        "orphan_span_count", trace.getOrphanCount(),
        "services", services);
  }
}
