package io.heliograph.tracestore.dependency;

import com.google.common.math.LongMath;
import io.heliograph.base.encoding.ByteHash;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageRelations;
import io.heliograph.tracestore.page.PageStrings;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.red.TraceCalls;
import io.heliograph.tracestore.span.SpanRef;
import io.heliograph.wire.trace.PeerKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * A consumer's span, with one of the spans that may have sent its message. Immutable.
 *
 * @param isReceive whether the span receives the message instead of processing it
 * @param origin the span's parent, or the target of one of its links
 */
public record ConsumedMessage(
    String consumer, boolean isReceive, SpanRef span, SpanRef origin, Timing timing) {

  /**
   * The start, duration and weight of the consumer's span.
   *
   * @param weight the number of spans that it represents
   */
  public record Timing(long startUnixNanos, long nanos, double weight) {}

  /** A pseudo-random order, so that its first messages are the same fair sample on any cluster. */
  static final Comparator<ConsumedMessage> BY_HASH =
      Comparator.comparingLong(ConsumedMessage::hash)
          .thenComparing(ConsumedMessage::span)
          .thenComparing(ConsumedMessage::origin);

  /** Lists the messages of the consumer spans in a page. */
  static List<ConsumedMessage> of(SpanPage page, List<PageCall> calls) {
    PageRelations spans = new PageRelations(page);
    PageStrings operations = new PageStrings(page, PeerKeys.Part.MESSAGING_OPERATION.keys());
    IntPredicate isReceive = row -> operations.at(row).equals("receive");
    List<ConsumedMessage> messages = new ArrayList<>();
    for (PageCall call : calls) {
      int row = call.row();
      Timing timing = new Timing(call.startUnixNanos(), call.nanos(), call.weight());
      for (SpanRef origin : origins(row, spans, isReceive)) {
        messages.add(
            new ConsumedMessage(
                spans.service(row), isReceive.test(row), spans.ref(row), origin, timing));
      }
    }
    return messages;
  }

  /** A span inside the span that received the message has that span's origins, or its own links. */
  private static List<SpanRef> origins(int row, PageRelations spans, IntPredicate isReceive) {
    int parent = spans.localParent(row);
    if (parent < 0 || (spans.kind(parent) != TraceCalls.CONSUMER && !isReceive.test(parent))) {
      return linksAndParent(row, spans);
    }
    List<SpanRef> links = spans.links(row);
    return links.isEmpty() ? linksAndParent(parent, spans) : links;
  }

  private static List<SpanRef> linksAndParent(int row, PageRelations spans) {
    return Stream.concat(spans.links(row).stream(), spans.parent(row).stream()).toList();
  }

  /** Whether the origin is in another trace. */
  boolean isLinked() {
    return !origin.traceId().equals(span.traceId());
  }

  private long hash() {
    return ByteHash.hash(span.spanId(), ByteHash.hash(origin.spanId(), span.traceId().low()));
  }

  /** The time since the send. A receive span that waited for the message got it at its end. */
  long delayNanos(long sentUnixNanos) {
    long untilStart = LongMath.saturatedSubtract(timing.startUnixNanos(), sentUnixNanos);
    return untilStart < 0 && isReceive
        ? LongMath.saturatedAdd(untilStart, timing.nanos())
        : untilStart;
  }
}
