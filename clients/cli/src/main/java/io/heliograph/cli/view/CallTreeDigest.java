package io.heliograph.cli.view;

import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A trace's condensed call tree. Sibling spans with the same service and name are merged into one
 * line, recursively. Immutable.
 */
final class CallTreeDigest {

  /** One line of the tree: the row indexes of its merged spans, and the caller's service. */
  private record Call(int depth, String service, List<Integer> spans) {}

  private final List<SpanTree.Row> rows;
  private final long startUnixNanos;
  private final List<List<Integer>> children = new ArrayList<>();
  private final List<Integer> roots = new ArrayList<>();

  /**
   * @param rows the spans in waterfall order
   * @param startUnixNanos the trace's start time
   */
  CallTreeDigest(List<SpanTree.Row> rows, long startUnixNanos) {
    this.rows = rows;
    this.startUnixNanos = startUnixNanos;
    List<Integer> ancestors = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      int depth = rows.get(i).depth();
      ancestors.subList(depth, ancestors.size()).clear();
      (depth == 0 ? roots : children.get(ancestors.getLast())).add(i);
      children.add(new ArrayList<>());
      ancestors.add(i);
    }
  }

  void print(Page page) {
    Deque<Call> stack = new ArrayDeque<>();
    push(stack, roots, 0, "");
    while (!stack.isEmpty()) {
      Call call = stack.pop();
      page.line(line(call));
      List<Integer> childSpans =
          call.spans().stream().flatMap(span -> children.get(span).stream()).toList();
      push(stack, childSpans, call.depth() + 1, rows.get(call.spans().getFirst()).service());
    }
  }

  /** Groups spans into calls and pushes them so that the earliest call is on top. */
  private void push(Deque<Call> stack, List<Integer> spans, int depth, String caller) {
    Map<String, List<Integer>> calls = new LinkedHashMap<>();
    spans.stream()
        .sorted(Comparator.comparingLong(this::start))
        .forEach(span ->
            calls
                .computeIfAbsent(
                    rows.get(span).service() + "\n" + span(span).getName(),
                    name -> new ArrayList<>())
                .add(span));
    Collection<List<Integer>> firstToLast = calls.values();
    new ArrayList<>(firstToLast)
        .reversed()
        .forEach(call -> stack.push(new Call(depth, caller, call)));
  }

  private Span span(int row) {
    return rows.get(row).span();
  }

  private long start(int row) {
    return span(row).getStartTimeUnixNano();
  }

  private long duration(int row) {
    return Math.max(0, span(row).getEndTimeUnixNano() - start(row));
  }

  /** Formats a call. The service is shown only if it differs from the caller's. */
  private String line(Call call) {
    int first = call.spans().getFirst();
    String service = rows.get(first).service();
    StringBuilder line = new StringBuilder(" ".repeat(Math.min(40, call.depth())));
    line.append(service.equals(call.service()) ? "" : service + " ")
        .append(Formats.printable(span(first).getName()))
        .append(" +")
        .append(Formats.duration(Math.max(0, start(first) - startUnixNanos)));
    long sum = call.spans().stream().mapToLong(this::duration).sum();
    line.append(", ").append(Formats.duration(sum));
    if (call.spans().size() > 1) {
      long longest = call.spans().stream().mapToLong(this::duration).max().orElse(0);
      line.append(" in ")
          .append(call.spans().size())
          .append(" spans, the longest ")
          .append(Formats.duration(longest));
    }
    long errors = call.spans().stream().filter(row -> TraceDigest.isError(span(row))).count();
    return errors == 0
        ? line.toString()
        : line.append(", ").append(Formats.count(errors, "error")).toString();
  }
}
