package io.heliograph.cli.view;

import com.google.protobuf.ByteString;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says whose child each span is, as the server does: the parent is the earliest span with the ID
 * that a span names. Where tracing comes from Zipkin, a server's span has the ID of the client's
 * span that called it. Then it is below the client's, and a span that names the ID is below the
 * server's if it is of the same service, and else below the client's.
 */
final class SpanParents {

  /** The parent of a span that has none, or none that is there. */
  static final int ABSENT = -1;

  /** Stands for the services that didn't answer a call. */
  private static final String OTHERS = "\0";

  private record Answer(int caller, String service) {}

  private final List<SpanTree.Node> spans;
  private final Map<ByteString, Integer> earliest = new HashMap<>();
  private final Map<ByteString, Integer> clients = new HashMap<>();
  private final Map<Answer, Integer> answers = new HashMap<>();

  private SpanParents(List<SpanTree.Node> spans) {
    this.spans = spans;
  }

  /**
   * The place of each span's parent; {@link #ABSENT} where there is none.
   *
   * @param spans by their start
   */
  static int[] of(List<SpanTree.Node> spans) {
    SpanParents parents = new SpanParents(spans);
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
        answers.putIfAbsent(new Answer(caller, spans.get(i).service()), i);
        answers.putIfAbsent(new Answer(caller, OTHERS), caller);
      }
    }
  }

  /** The client's span that a server's has its ID from. */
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
    Integer answer = answers.get(new Answer(client, node.service()));
    return answer != null
        ? answer
        : answers.getOrDefault(new Answer(client, OTHERS), earliest.getOrDefault(id, ABSENT));
  }
}
