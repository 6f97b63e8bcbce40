package io.heliograph.tracestore;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reference implementation of parent-child relations among the spans of a trace. */
final class ReferenceFamily {

  private static final Comparator<SentSpan> EARLIEST =
      Comparator.<SentSpan>comparingLong(sent -> sent.span().getStartTimeUnixNano())
          .thenComparing(sent -> ReferenceTraces.end(sent.span()), Comparator.reverseOrder())
          .thenComparingInt(sent -> sent.span().getKindValue());

  private final List<SentSpan> trace;
  private final Map<ByteString, List<SentSpan>> byId;
  private final IdentityHashMap<SentSpan, Optional<SentSpan>> parents = new IdentityHashMap<>();

  ReferenceFamily(List<SentSpan> trace) {
    this.trace = trace;
    this.byId = trace.stream().collect(Collectors.groupingBy(sent -> sent.span().getSpanId()));
  }

  private Optional<SentSpan> earliest(ByteString spanId, Predicate<SentSpan> condition) {
    return byId.getOrDefault(spanId, List.of()).stream().filter(condition).min(EARLIEST);
  }

  private static boolean isOf(SpanKind kind, SentSpan sent) {
    return sent.span().getKind() == kind;
  }

  Optional<SentSpan> parent(SentSpan child) {
    return parents.computeIfAbsent(child, this::findParent);
  }

  private Optional<SentSpan> findParent(SentSpan child) {
    Span span = child.span();
    Optional<SentSpan> caller =
        earliest(span.getSpanId(), sent -> isOf(SpanKind.SPAN_KIND_CLIENT, sent))
            .filter(sent -> isOf(SpanKind.SPAN_KIND_SERVER, child));
    return caller.isPresent() || !ReferenceTraces.hasParent(span)
        ? caller
        : named(span.getParentSpanId(), ReferenceTraces.service(child));
  }

  private Optional<SentSpan> named(ByteString spanId, String service) {
    Optional<SentSpan> client = earliest(spanId, sent -> isOf(SpanKind.SPAN_KIND_CLIENT, sent));
    Optional<SentSpan> server = earliest(spanId, sent -> isOf(SpanKind.SPAN_KIND_SERVER, sent));
    if (client.isEmpty() || server.isEmpty()) {
      return earliest(spanId, sent -> true);
    }
    return earliest(
            spanId,
            sent ->
                isOf(SpanKind.SPAN_KIND_SERVER, sent)
                    && ReferenceTraces.service(sent).equals(service))
        .or(() -> client);
  }

  /** The children of a span, or of a duplicate of it. */
  @SuppressWarnings("ReferenceEquality") // A span may have been sent twice.
  List<Span> children(SentSpan sent) {
    return trace.stream()
        .filter(child -> {
          Optional<SentSpan> parent = parent(child);
          return parent.isPresent() && parent.get() != child && isSame(parent.get(), sent);
        })
        .map(SentSpan::span)
        .toList();
  }

  private static boolean isSame(SentSpan left, SentSpan right) {
    return left.span().getSpanId().equals(right.span().getSpanId())
        && EARLIEST.compare(left, right) == 0
        && ReferenceTraces.service(left).equals(ReferenceTraces.service(right));
  }
}
