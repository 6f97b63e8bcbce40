package io.heliograph.gateway.jaeger.traces;

import com.google.protobuf.Message;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.NumberRange;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.query.call.ApiErrors;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A search for traces in which one span satisfies all conditions. Immutable.
 *
 * @param service empty for any
 * @param operation the span name; empty for any
 * @param attributes the required attribute values by key; see {@link
 *     JaegerSpanConditions#attribute}
 * @param range the time range in which the span starts
 * @param durationNanos the duration range of the span; a maximum of 0 means unbounded
 * @param depth the maximum number of traces, newest first
 */
public record JaegerTraceQuery(
    String service,
    String operation,
    Map<String, AnyValue> attributes,
    TimeRange range,
    NumberRange durationNanos,
    int depth) {

  private static final int DEFAULT_DEPTH = 100;

  /** Larger searches would take too long. */
  private static final int DEPTH_MAX = 10_000;

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the depth exceeds the maximum
   */
  public JaegerTraceQuery {
    attributes = Map.copyOf(attributes);
    if (depth > DEPTH_MAX) {
      throw ApiErrors.invalid("search depth", depth + " (expected: at most " + DEPTH_MAX + ")");
    }
    depth = depth > 0 ? depth : DEFAULT_DEPTH;
  }

  /** The conditions on the span, except its start time. */
  Filter filter() {
    List<Filter> all = new ArrayList<>();
    if (!service.isEmpty()) {
      all.add(JaegerSpanConditions.field("service", service));
    }
    if (!operation.isEmpty()) {
      all.add(JaegerSpanConditions.field("name", operation));
    }
    attributes.forEach((key, value) -> all.add(JaegerSpanConditions.attribute(key, value)));
    if (durationNanos.getMin() > 0) {
      all.add(duration(Comparison.COMPARISON_GREATER_OR_EQUAL, durationNanos.getMin()));
    }
    if (durationNanos.getMax() > 0) {
      all.add(duration(Comparison.COMPARISON_LESS_OR_EQUAL, durationNanos.getMax()));
    }
    return SpanFilters.allOf(all);
  }

  private static Filter duration(Comparison comparison, long nanos) {
    return SpanFilters.field("duration", comparison, SpanFilters.number(nanos));
  }

  /** Duration bounds. A bound that is not positive is unset. */
  public static NumberRange duration(long minNanos, long maxNanos) {
    return NumberRange.newBuilder()
        .setMin(Math.max(0, minNanos))
        .setMax(Math.max(0, maxNanos))
        .build();
  }

  /**
   * Rejects unsupported conditions, such as Jaeger's structured filter, because ignoring them would
   * return too many traces.
   *
   * @param query a query message of one of Jaeger's APIs
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the query has unknown fields
   */
  public static void rejectUnknown(Message query) {
    Set<Integer> unknown = query.getUnknownFields().asMap().keySet();
    if (!unknown.isEmpty()) {
      throw ApiErrors.invalid("query", "unknown fields " + unknown);
    }
  }
}
