package io.heliograph.traceql.reference;

import io.heliograph.traceql.syntax.FieldValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Spans that were found together.
 *
 * @param spans the spans, sorted by start time
 * @param labels the values that the spans have in common, and the values that were compared
 */
public record ReferenceSet(List<ReferenceSpan> spans, Map<String, FieldValue> labels) {

  ReferenceSet with(List<ReferenceSpan> others) {
    return new ReferenceSet(others, labels);
  }

  ReferenceSet with(String name, FieldValue value) {
    Map<String, FieldValue> more = new LinkedHashMap<>(labels);
    more.put(name, value);
    return new ReferenceSet(spans, more);
  }

  /** The spans that are in one of some sets, each once, in the order that they have here. */
  List<ReferenceSpan> in(List<ReferenceSet> sets) {
    List<ReferenceSpan> all = new ArrayList<>();
    sets.forEach(set -> all.addAll(set.spans));
    return spans.stream().filter(span -> all.contains(span)).toList();
  }
}
