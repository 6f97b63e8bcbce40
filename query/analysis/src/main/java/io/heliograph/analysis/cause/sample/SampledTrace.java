package io.heliograph.analysis.cause.sample;

import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.List;

/**
 * A trace of a sample.
 *
 * @param spans sorted by start time
 */
public record SampledTrace(TraceId id, List<SampledSpan> spans) {

  /** Removes the spans that an exporter sent again. */
  SampledTrace withoutDuplicates() {
    List<SampledSpan> distinct = new ArrayList<>(spans.size());
    for (SampledSpan span : spans) {
      if (distinct.isEmpty() || !distinct.getLast().equals(span)) {
        distinct.add(span);
      }
    }
    return new SampledTrace(id, distinct);
  }
}
