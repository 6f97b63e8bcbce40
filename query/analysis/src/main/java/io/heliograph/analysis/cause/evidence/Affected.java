package io.heliograph.analysis.cause.evidence;

import io.heliograph.analysis.cause.sample.SpanKey;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The spans in the range that show a change, and the spans of the same operation that do not. */
public record Affected(List<SpanKey> spans, List<SpanKey> others) {

  static final Affected NONE = new Affected(List.of(), List.of());

  /** Enough to estimate the share of an attribute value. */
  private static final int SPANS_MAX = 300;

  /** Takes the first spans of either kind. */
  static <T> Affected of(List<T> items, Function<T, SpanNode> span, Predicate<T> isAffected) {
    Affected affected = new Affected(new ArrayList<>(), new ArrayList<>());
    for (T item : items) {
      List<SpanKey> side = isAffected.test(item) ? affected.spans : affected.others;
      if (side.size() < SPANS_MAX) {
        side.add(span.apply(item).key());
      }
    }
    return affected;
  }

  /** The traces of the affected spans. */
  Stream<TraceId> traces() {
    return spans.stream().map(SpanKey::trace).distinct();
  }
}
