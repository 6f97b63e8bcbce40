package io.heliograph.cli.view;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Resolves span parents in the same way as the server: the parent is the earliest span with the
 * referenced ID.
 *
 * <p>In Zipkin traces, a server span shares its ID with the client span that called it. The server
 * span then becomes a child of the client span. A span that references the shared ID becomes a
 * child of the server span if both have the same service, and of the client span otherwise.
 */
final class SpanParentIndex {

  /** The parent index of a root span, or of a span whose parent is missing. */
  static final int ABSENT = -1;

  /** A key for all services other than those that served a call. */
  private static final String OTHERS = "\0";

  private record SharedSpanKey(int caller, String service) {}

  private final List<SpanTree.Node> spans;
  private final Map<ByteString, Integer> earliest = new HashMap<>();
  private final Map<ByteString, Integer> clients = new HashMap<>();
  private final Map<SharedSpanKey, Integer> serverSpans = new HashMap<>();

  private SpanParentIndex(List<SpanTree.Node> spans) {
    this.spans = spans;
  }

  /**
   * Returns the index of each span's parent, or {@link #ABSENT} if it has none.
   *
   * @param spans the spans, sorted by start time
   */
  static int[] of(List<SpanTree.Node> spans) {
    SpanParentIndex parents = new SpanParentIndex(spans);
    parents.find();
    return spans.stream().mapToInt(parents::parent).toArray();
  }

  private void find() {
    for (int i = 0; i < spans.size(); i++) {
      Span span = spans.get(i).span();
      earliest.putIfAbsent(span.getSpanId(), i);
      if (span.getKind() == Span.SpanKind.SPAN_KIND_CLIENT) {
        clients.putIfAbsent(span.getSpanId(), i);
      }
    }
    for (int i = 0; i < spans.size(); i++) {
      Integer caller = caller(spans.get(i).span());
      if (caller != null) {
        serverSpans.putIfAbsent(new SharedSpanKey(caller, spans.get(i).service()), i);
        serverSpans.putIfAbsent(new SharedSpanKey(caller, OTHERS), caller);
      }
    }
  }

  /** Returns the index of the client span that shares a server span's ID, or null. */
  private @Nullable Integer caller(Span span) {
    boolean isServer = span.getKind() == Span.SpanKind.SPAN_KIND_SERVER;
    return isServer ? clients.get(span.getSpanId()) : null;
  }

  private int parent(SpanTree.Node node) {
    Integer caller = caller(node.span());
    if (caller != null) {
      return caller;
    }
    ByteString id = node.span().getParentSpanId();
    int client = clients.getOrDefault(id, ABSENT);
    Integer serverSpan = serverSpans.get(new SharedSpanKey(client, node.service()));
    return serverSpan != null
        ? serverSpan
        : serverSpans.getOrDefault(
            new SharedSpanKey(client, OTHERS), earliest.getOrDefault(id, ABSENT));
  }
}
