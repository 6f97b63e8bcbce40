package io.heliograph.gateway.jaeger.traces;

import io.heliograph.api.v1.GetTraceResponse;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over a trace's spans in non-empty messages. If the trace is incomplete, a span of the
 * last message gives the reason in the attribute that Jaeger shows as warnings. Confined to the
 * request's thread.
 */
public final class TraceChunks implements Iterator<TracesData> {

  /** The span attribute that holds a list of warnings. */
  public static final String WARNINGS = "@jaeger@warnings";

  private final Iterator<GetTraceResponse> rest;
  private @Nullable GetTraceResponse first;

  /**
   * @param first has spans, like every message: the API sends the statistics with the last spans
   */
  TraceChunks(GetTraceResponse first, Iterator<GetTraceResponse> rest) {
    this.first = first;
    this.rest = rest;
  }

  @Override
  public boolean hasNext() {
    return first != null || rest.hasNext();
  }

  @Override
  public TracesData next() {
    GetTraceResponse part = first == null ? rest.next() : first;
    first = null;
    TracesData.Builder chunk =
        TracesData.newBuilder().addAllResourceSpans(part.getResourceSpansList());
    List<String> warnings = part.getStatistics().getWarningsList();
    if (!warnings.isEmpty()) {
      warn(chunk.getResourceSpansBuilder(0).getScopeSpansBuilder(0).getSpansBuilder(0), warnings);
    }
    return chunk.build();
  }

  private static void warn(Span.Builder span, List<String> warnings) {
    ArrayValue.Builder texts = ArrayValue.newBuilder();
    warnings.forEach(warning -> texts.addValues(AnyValue.newBuilder().setStringValue(warning)));
    span.addAttributes(
        KeyValue.newBuilder()
            .setKey(WARNINGS)
            .setValue(AnyValue.newBuilder().setArrayValue(texts)));
  }
}
