package io.heliograph.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.trace.v1.Span;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpanParentIndexRandomizedTest {

  private static final int TRACES = 2_000;

  /** Few IDs, so that clients and servers share them, and parents form cycles. */
  private static SpanTree.Node node(SplittableRandom random, int start) {
    Span span =
        Span.newBuilder()
            .setSpanId(id(1 + random.nextInt(6)))
            .setParentSpanId(id(random.nextInt(8)))
            .setStartTimeUnixNano(start)
            .setKindValue(1 + random.nextInt(3))
            .build();
    return new SpanTree.Node(span, "service " + random.nextInt(3));
  }

  private static ByteString id(int number) {
    return number == 0
        ? ByteString.EMPTY
        : ByteString.copyFrom(new byte[] {0, 0, 0, 0, 0, 0, 0, (byte) number});
  }

  @Test
  void parents_of_spans_are_the_ones_that_the_server_finds() {
    SplittableRandom random = Seeds.random("SpanParentsRandomizedTest");
    for (int trace = 0; trace < TRACES; trace++) {
      List<SpanTree.Node> nodes =
          IntStream.range(0, random.nextInt(12)).mapToObj(start -> node(random, start)).toList();

      assertThat(SpanParentIndex.of(nodes))
          .isEqualTo(io.heliograph.tracestore.tree.SpanParents.of(new Spans(nodes)));
    }
  }

  private record Spans(List<SpanTree.Node> nodes)
      implements io.heliograph.tracestore.tree.SpanParents.Spans {

    @Override
    public int size() {
      return nodes.size();
    }

    @Override
    public long spanId(int span) {
      return number(nodes.get(span).span().getSpanId());
    }

    @Override
    public long parentSpanId(int span) {
      return number(nodes.get(span).span().getParentSpanId());
    }

    private static long number(ByteString id) {
      return id.isEmpty() ? 0 : id.byteAt(id.size() - 1);
    }

    @Override
    public int kind(int span) {
      return nodes.get(span).span().getKindValue();
    }

    @Override
    public int service(int span) {
      return Integer.parseInt(nodes.get(span).service().substring("service ".length()));
    }

    @Override
    public int byStart(int place) {
      return place;
    }
  }
}
