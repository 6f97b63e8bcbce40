package io.heliograph.tracestore.dependency;

import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageRelations;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.span.SpanRef;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The calls that have the same normalized statement. Confined to one thread.
 *
 * @param services the callers
 * @param slowest the span of the longest call
 */
public record StatementCalls(
    String text, Set<String> services, Red red, SpanRef slowest, long slowestNanos) {

  static StatementCalls of(String text, List<PageCall> calls, PageRelations spans) {
    Set<String> services = new HashSet<>();
    Red red = new Red(_ -> {});
    PageCall slowest = calls.getFirst();
    for (PageCall call : calls) {
      services.add(spans.service(call.row()));
      red.count(call.weight(), call.isError(), call.nanos());
      if (call.nanos() > slowest.nanos()
          || (call.nanos() == slowest.nanos()
              && spans.ref(call.row()).compareTo(spans.ref(slowest.row())) < 0)) {
        slowest = call;
      }
    }
    return new StatementCalls(text, services, red, spans.ref(slowest.row()), slowest.nanos());
  }

  StatementCalls withText(String other) {
    return new StatementCalls(other, services, red, slowest, slowestNanos);
  }

  StatementCalls copy() {
    Red sums = new Red(_ -> {});
    sums.include(red);
    return new StatementCalls(text, services, sums, slowest, slowestNanos);
  }

  /** Returns the sum. Neither operand may be used afterwards. */
  StatementCalls plus(StatementCalls other) {
    red.include(other.red);
    Set<String> both = new HashSet<>(services);
    both.addAll(other.services);
    boolean isOtherSlower =
        other.slowestNanos > slowestNanos
            || (other.slowestNanos == slowestNanos && other.slowest.compareTo(slowest) < 0);
    StatementCalls slower = isOtherSlower ? other : this;
    return new StatementCalls(text, both, red, slower.slowest, slower.slowestNanos);
  }
}
