package io.heliograph.wire.trace;

import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;

/** The peer attributes of a span in OTLP bytes. Reusable; confined to one thread. */
public final class WirePeerAttributes implements PeerAttributes {

  private final int[] indexes = new int[PeerKeys.NONE];
  private AttributesView attributes = new AttributesView();
  private int ranks;

  /** Points this object at a span's attributes. Of duplicate keys, the first counts. */
  public WirePeerAttributes wrap(AttributesView spanAttributes) {
    attributes = spanAttributes;
    ranks = 0;
    for (int index = spanAttributes.size() - 1; index >= 0; index--) {
      int rank = PeerKeys.rank(spanAttributes, index);
      if (rank != PeerKeys.NONE) {
        ranks |= 1 << rank;
        indexes[rank] = index;
      }
    }
    return this;
  }

  @Override
  public int ranks() {
    return ranks;
  }

  @Override
  public boolean text(int rank, Slice into) {
    AnyValueView value = attributes.at(indexes[rank]).value();
    if (value.type() != AnyValueType.STRING) {
      return false;
    }
    into.wrap(value.content());
    return true;
  }

  @Override
  public long integer(int rank) {
    AnyValueView value = attributes.at(indexes[rank]).value();
    return value.type() == AnyValueType.INT ? value.intValue() : 0;
  }

  @Override
  public boolean isTrue(int rank) {
    AnyValueView value = attributes.at(indexes[rank]).value();
    return value.type() == AnyValueType.BOOL && value.boolValue();
  }
}
