package io.heliograph.cli.view;

import com.google.protobuf.ByteString;
import io.heliograph.cli.text.Formats;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sorts a trace's spans into waterfall order. A span whose parent is missing is a root. */
public final class SpanTree {

  /**
   * A line of the waterfall.
   *
   * @param depth the depth in the tree; 0 for a root
   */
  public record Row(Span span, String service, int depth) {}

  /** A span with the service that sent it. */
  record Node(Span span, String service) {}

  private record Visit(int node, int depth) {}

  private static final Comparator<Node> BY_START =
      Comparator.<Node>comparingLong(node -> node.span().getStartTimeUnixNano())
          .thenComparing(
              node -> node.span().getSpanId(), ByteString.unsignedLexicographicalComparator());

  /** Sorted by start time, which is also the order of siblings. */
  private final List<Node> nodes;

  private final int[] parents;

  /** The spans that have no row yet, by parent. */
  private final Map<Integer, List<Integer>> children = new HashMap<>();

  private final List<Row> rows = new ArrayList<>();

  private SpanTree(List<Node> nodes) {
    this.nodes = nodes;
    this.parents = SpanParentIndex.of(nodes);
  }

  public static List<Row> rows(List<ResourceSpans> parts) {
    SpanTree tree = new SpanTree(nodes(parts).stream().sorted(BY_START).toList());
    tree.walk();
    return tree.rows;
  }

  private static List<Node> nodes(List<ResourceSpans> parts) {
    List<Node> nodes = new ArrayList<>();
    for (ResourceSpans part : parts) {
      String service = service(part.getResource());
      boolean isHidden = service.equals("(outside your scope)");
      for (ScopeSpans scope : part.getScopeSpansList()) {
        for (Span span : scope.getSpansList()) {
          nodes.add(
              new Node(isHidden ? span.toBuilder().setName("hidden span").build() : span, service));
        }
      }
    }
    return nodes;
  }

  private static String service(Resource resource) {
    String name = Formats.find(resource.getAttributesList(), "service.name");
    return name.isEmpty() ? "unknown_service" : name;
  }

  private void walk() {
    for (int node = 0; node < parents.length; node++) {
      children.computeIfAbsent(parents[node], parent -> new ArrayList<>()).add(node);
    }
    walk(children.remove(SpanParentIndex.ABSENT));
    while (!children.isEmpty()) {
      int first = firstOfCycle();
      children.computeIfPresent(
          parents[first],
          (parent, siblings) -> {
            siblings.removeIf(node -> node == first);
            return siblings.isEmpty() ? null : siblings;
          });
      walk(List.of(first));
    }
  }

  private void walk(@Nullable List<Integer> roots) {
    Deque<Visit> stack = new ArrayDeque<>();
    push(stack, roots, 0);
    while (!stack.isEmpty()) {
      Visit visit = stack.pop();
      Node node = nodes.get(visit.node());
      rows.add(new Row(node.span(), node.service(), visit.depth()));
      push(stack, children.remove(visit.node()), visit.depth() + 1);
    }
  }

  private static void push(Deque<Visit> stack, @Nullable List<Integer> nodes, int depth) {
    if (nodes != null) {
      nodes.reversed().forEach(node -> stack.push(new Visit(node, depth)));
    }
  }

  /** Returns the earliest span in a cycle of parent references, which no root reaches. */
  private int firstOfCycle() {
    int node = children.keySet().iterator().next();
    for (int step = 0; step < parents.length; step++) {
      node = parents[node];
    }
    int first = node;
    for (int next = parents[node]; next != node; next = parents[next]) {
      first = Math.min(first, next);
    }
    return first;
  }
}
