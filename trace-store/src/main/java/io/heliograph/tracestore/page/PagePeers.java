package io.heliograph.tracestore.page;

import io.heliograph.storage.table.LongNumbers;
import io.heliograph.tracestore.red.CallSite;
import io.heliograph.wire.trace.SpanPeer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The peers of a page's spans. Most spans repeat the attributes of an earlier one, so a peer is
 * parsed once for each combination of the values that it depends on. Confined to the thread of the
 * page reader.
 */
final class PagePeers {

  private static final int NO_PEER = 0;

  /** The spans that have one kind and one set of peer attributes. */
  private static final class Shape {

    /** The ranks of the attributes that the parser has read for any of these spans. */
    int ranksRead;

    /** Numbers the sequences of values, each as a shorter sequence and one more value. */
    LongNumbers sequences = new LongNumbers();

    final List<@Nullable Integer> peersBySequence = new ArrayList<>();
  }

  private final PagePeerAttributes attributes;
  private final Numbering<CallSite.Peer> peers = new Numbering<>();
  private final SqlDriverSteps driverSteps;
  private final SpanPeer parser = new SpanPeer();
  private final LongNumbers shapeNumbers = new LongNumbers();
  private final List<Shape> shapes = new ArrayList<>();

  PagePeers(SpanPage page) {
    this.attributes = new PagePeerAttributes(page);
    this.driverSteps = page.driverSteps();
    var _ = peers.number(CallSite.Peer.NONE);
  }

  CallSite.Peer peer(int number) {
    return peers.value(number);
  }

  /**
   * Returns the number of a span's {@link #peer}.
   *
   * @param kind OTLP's number of the span's kind
   */
  int of(int row, int kind) {
    if (!SpanPeer.isPossible(kind) || !driverSteps.isCall(row)) {
      return NO_PEER;
    }
    int number = shapeNumbers.number(TupleNumbers.pair(kind, attributes.at(row).ranks()));
    if (number == shapes.size()) {
      shapes.add(new Shape());
    }
    Shape shape = shapes.get(number);
    int sequence = sequence(shape);
    Integer peer = shape.peersBySequence.get(sequence);
    if (peer == null) {
      peer = peers.number(CallSite.Peer.of(parser.readNode(kind, attributes)));
      if ((attributes.ranksRead() & ~shape.ranksRead) != 0) {
        shape.ranksRead |= attributes.ranksRead();
        shape.sequences = new LongNumbers();
        shape.peersBySequence.clear();
        sequence = sequence(shape);
      }
      shape.peersBySequence.set(sequence, peer);
    }
    return peer;
  }

  /** Numbers the current span's values of the attributes that matter for its shape. */
  private int sequence(Shape shape) {
    int sequence = 0;
    for (int ranks = shape.ranksRead; ranks != 0; ranks &= ranks - 1) {
      int value = attributes.valueNumber(Integer.numberOfTrailingZeros(ranks));
      sequence = 1 + shape.sequences.number(TupleNumbers.pair(sequence, value));
    }
    while (shape.peersBySequence.size() <= sequence) {
      shape.peersBySequence.add(null);
    }
    return sequence;
  }
}
