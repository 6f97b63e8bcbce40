package io.heliograph.gateway.zipkin;

import static java.util.stream.Collectors.toSet;

import io.heliograph.wire.zipkin.ZipkinKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Who caused whom among the spans of a trace. Confined to one thread.
 *
 * <p>A server may report under the ID of its client's span. It is below that span then, and what
 * names this ID as its parent is below the one of the two that is of its own service. A span whose
 * parent is missing is below the trace's first root: something must link them.
 */
final class CallTree {

  /** A span in its place. */
  static final class Node {

    private final CallSpan span;
    private final List<Node> children = new ArrayList<>();
    private @Nullable CallSpan caller;

    private Node(CallSpan span) {
      this.span = span;
    }

    CallSpan span() {
      return span;
    }

    boolean isLeaf() {
      return children.isEmpty();
    }

    /** The nearest span above that is a call. */
    Optional<CallSpan> caller() {
      return Optional.ofNullable(caller);
    }
  }

  /** A server's span that has the ID of its client's. */
  private record Answer(String id, String service) {}

  private final Map<String, Node> byId = new HashMap<>();
  private final Map<Answer, Node> answers = new HashMap<>();
  private final List<Node> orphans = new ArrayList<>();
  private @Nullable Node root;

  private CallTree() {}

  /** Shows the spans of a trace, each after the one that caused it. */
  static void walk(List<CallSpan> trace, Consumer<Node> visitor) {
    CallTree tree = new CallTree();
    tree.build(trace);
    tree.walk(visitor);
  }

  private void build(List<CallSpan> trace) {
    Set<String> clients =
        trace.stream()
            .filter(span -> span.kind() == ZipkinKind.CLIENT)
            .map(CallSpan::id)
            .collect(toSet());
    List<Node> answering = new ArrayList<>();
    List<Node> others = new ArrayList<>();
    for (CallSpan span : trace) {
      Node node = new Node(span);
      if (span.isShared() || (span.kind() == ZipkinKind.SERVER && clients.contains(span.id()))) {
        answering.add(node);
        answers.putIfAbsent(new Answer(span.id(), span.service()), node);
      } else {
        others.add(node);
        // A span may come in pieces, of which one says what it is.
        byId.merge(span.id(), node, (known, next) -> known.span.isCall() ? known : next);
      }
    }
    others.forEach(node -> place(node, parent(node.span)));
    answering.forEach(node -> place(node, byId.get(node.span.id())));
  }

  private @Nullable Node parent(CallSpan span) {
    Node answer = answers.get(new Answer(span.parentId(), span.service()));
    return answer == null ? byId.get(span.parentId()) : answer;
  }

  private void place(Node node, @Nullable Node parent) {
    if (parent != null && parent != node) {
      parent.children.add(node);
    } else if (root == null && node.span.parentId().isEmpty()) {
      root = node;
    } else {
      orphans.add(node);
    }
  }

  /** Breadth first, so that spans that name each other as parents are never reached. */
  private void walk(Consumer<Node> visitor) {
    Deque<Node> next = new ArrayDeque<>(orphans);
    if (root != null) {
      root.children.addAll(orphans);
      next = new ArrayDeque<>(List.of(root));
    }
    while (!next.isEmpty()) {
      Node node = next.remove();
      visitor.accept(node);
      for (Node child : node.children) {
        child.caller = node.span.isCall() ? node.span : node.caller;
        next.add(child);
      }
    }
  }
}
