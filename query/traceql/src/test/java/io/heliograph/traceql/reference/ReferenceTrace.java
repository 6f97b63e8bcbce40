package io.heliograph.traceql.reference;

import io.heliograph.traceql.syntax.SpanKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The spans of a trace and their parent-child relations. */
public final class ReferenceTrace {

  private final List<ReferenceSpan> spans;

  /** A trace of all its spans, each of them once. */
  public ReferenceTrace(List<ReferenceSpan> spans) {
    this.spans = spans.stream().sorted(ReferenceSpan.BY_START).toList();
  }

  /** The spans by start. */
  public List<ReferenceSpan> spans() {
    return spans;
  }

  /**
   * A span's parent by ID: the earliest span with its parent ID. A server span that shares a client
   * span's ID is that span's child, and is the parent of the children in its own service.
   */
  public Optional<ReferenceSpan> named(ReferenceSpan span) {
    Optional<ReferenceSpan> caller = earliest(span.spanId(), SpanKind.CLIENT);
    if (span.kind() == SpanKind.SERVER && caller.isPresent()) {
      return caller;
    }
    Optional<ReferenceSpan> client = earliest(span.parentId(), SpanKind.CLIENT);
    if (client.isPresent() && earliest(span.parentId(), SpanKind.SERVER).isPresent()) {
      return with(span.parentId())
          .filter(other -> other.kind() == SpanKind.SERVER)
          .filter(other -> other.service().equals(span.service()))
          .findFirst()
          .or(() -> client);
    }
    return with(span.parentId()).findFirst();
  }

  private Stream<ReferenceSpan> with(long spanId) {
    return spans.stream().filter(span -> span.spanId() == spanId);
  }

  private Optional<ReferenceSpan> earliest(long spanId, SpanKind kind) {
    return with(spanId).filter(span -> span.kind() == kind).findFirst();
  }

  /** The parent; of a cycle the earliest span has none. */
  Optional<ReferenceSpan> parent(ReferenceSpan span) {
    List<ReferenceSpan> cycle = cycleOf(span);
    // Uses the trace's order, because a client and a server span may have the same ID and start.
    boolean isFirst = spans.stream().filter(cycle::contains).findFirst().equals(Optional.of(span));
    return isFirst ? Optional.empty() : named(span);
  }

  /** The spans that a span is in a cycle with, itself included; none if it isn't in one. */
  private List<ReferenceSpan> cycleOf(ReferenceSpan span) {
    List<ReferenceSpan> path = new ArrayList<>(List.of(span));
    Optional<ReferenceSpan> next = named(span);
    while (next.isPresent() && !path.contains(next.get())) {
      path.add(next.get());
      next = named(next.get());
    }
    return next.equals(Optional.of(span)) ? path : List.of();
  }

  List<ReferenceSpan> children(ReferenceSpan span) {
    return spans.stream().filter(child -> parent(child).equals(Optional.of(span))).toList();
  }

  List<ReferenceSpan> roots() {
    return spans.stream().filter(span -> parent(span).isEmpty()).toList();
  }

  boolean isDescendant(ReferenceSpan span, ReferenceSpan ancestor) {
    Optional<ReferenceSpan> parent = parent(span);
    return parent.isPresent()
        && (parent.get().equals(ancestor) || isDescendant(parent.get(), ancestor));
  }

  /** The span that the trace is named after. */
  ReferenceSpan namesake() {
    return spans.stream().filter(span -> span.parentId() == 0).findFirst().orElse(spans.getFirst());
  }

  long durationNanos() {
    long end = spans.stream().mapToLong(ReferenceSpan::endUnixNanos).max().orElseThrow();
    return end - spans.getFirst().startUnixNanos();
  }

  /** The nested set numbering: a depth-first traversal numbers each span on entry and on exit. */
  private List<ReferenceSpan> outline() {
    List<ReferenceSpan> outline = new ArrayList<>();
    roots().forEach(root -> goRound(root, outline));
    return outline;
  }

  private void goRound(ReferenceSpan span, List<ReferenceSpan> outline) {
    outline.add(span);
    children(span).forEach(child -> goRound(child, outline));
    outline.add(span);
  }

  /** The first number that the outline has for a span, from 1. */
  long left(ReferenceSpan span) {
    return outline().indexOf(span) + 1L;
  }

  /** The last number that the outline has for a span. */
  long right(ReferenceSpan span) {
    return outline().lastIndexOf(span) + 1L;
  }
}
