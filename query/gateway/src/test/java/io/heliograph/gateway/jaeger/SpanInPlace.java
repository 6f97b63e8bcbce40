package io.heliograph.gateway.jaeger;

import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.util.ArrayList;
import java.util.List;

/** A span with its resource and scope, so that the grouping of spans into messages is ignored. */
record SpanInPlace(Resource resource, InstrumentationScope scope, Span span) {

  static List<SpanInPlace> of(Iterable<TracesData> chunks) {
    List<SpanInPlace> spans = new ArrayList<>();
    for (TracesData chunk : chunks) {
      for (ResourceSpans ofResource : chunk.getResourceSpansList()) {
        for (ScopeSpans ofScope : ofResource.getScopeSpansList()) {
          ofScope
              .getSpansList()
              .forEach(span ->
                  spans.add(new SpanInPlace(ofResource.getResource(), ofScope.getScope(), span)));
        }
      }
    }
    return spans;
  }
}
