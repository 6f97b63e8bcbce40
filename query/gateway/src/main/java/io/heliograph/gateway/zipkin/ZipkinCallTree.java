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
 * The caller tree of a trace's spans. Confined to one thread.
 *
 * <p>A server span may share the ID of its client span, and is then placed below it. A span with
 * that ID as its parent is placed below the server span if it has the same service, and otherwise
 * below the client span. A span whose parent is missing is placed below the trace's first root, so
 * that it is still linked.
 */
final class ZipkinCallTree {

  /** A span in the tree. */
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

    /** The nearest ancestor that is a call. */
    Optional<CallSpan> caller() {
      return Optional.ofNullable(caller);
    }
  }

  /** The key of a server span that shares its client span's ID. */
  private record SharedSpanKey(String id, String service) {}

  private final Map<String, Node> byId = new HashMap<>();
  private final Map<SharedSpanKey, Node> serverSpans = new HashMap<>();
  private final List<Node> orphans = new ArrayList<>();
  private @Nullable Node root;

  private ZipkinCallTree() {}

  /** Visits the spans of a trace, each after its parent. */
  static void walk(List<CallSpan> trace, Consumer<Node> visitor) {
    ZipkinCallTree tree = new ZipkinCallTree();
    tree.build(trace);
    tree.walk(visitor);
  }

  private void build(List<CallSpan> trace) {
    Set<String> clients =
        trace.stream()
            .filter(span -> span.kind() == ZipkinKind.CLIENT)
            .map(CallSpan::id)
            .collect(toSet());
    List<Node> sharedServers = new ArrayList<>();
    List<Node> others = new ArrayList<>();
    for (CallSpan span : trace) {
      Node node = new Node(span);
      if (span.isShared() || (span.kind() == ZipkinKind.SERVER && clients.contains(span.id()))) {
        sharedServers.add(node);
        serverSpans.putIfAbsent(new SharedSpanKey(span.id(), span.service()), node);
      } else {
        others.add(node);
        // A span may be reported in several pieces; prefer the one that has a kind.
        byId.merge(span.id(), node, (known, next) -> known.span.isCall() ? known : next);
      }
    }
    others.forEach(node -> place(node, parent(node.span)));
    sharedServers.forEach(node -> place(node, byId.get(node.span.id())));
  }

  private @Nullable Node parent(CallSpan span) {
    Node result = serverSpans.get(new SharedSpanKey(span.parentId(), span.service()));
    return result == null ? byId.get(span.parentId()) : result;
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

  /** Walks breadth first from the roots, so spans in a parent cycle are never reached. */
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
