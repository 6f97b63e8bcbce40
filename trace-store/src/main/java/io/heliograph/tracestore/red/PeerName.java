package io.heliograph.tracestore.red;

import io.heliograph.storage.attribute.AttributeVisitor;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.PeerKeys;

/**
 * Derives the name of a span's peer from its attributes. Visit the attributes first, then read the
 * result. Confined to one thread.
 */
public final class PeerName implements AttributeVisitor {

  /** The node number that means no node. */
  static final int NONE = -1;

  /** The type's code followed by the name. */
  private byte[] node = new byte[64];

  private int length;
  private int best;
  private GraphNode.Type type = GraphNode.Type.EXTERNAL;

  public PeerName() {
    clear();
  }

  public void clear() {
    length = 0;
    best = PeerKeys.NONE;
    type = GraphNode.Type.EXTERNAL;
  }

  public void visit(AttributesView attributes) {
    for (int i = 0; i < attributes.size(); i++) {
      int rank = PeerKeys.rank(attributes, i);
      if (rank != PeerKeys.NONE) {
        AnyValueView value = attributes.at(i).value();
        if (value.type() == AnyValueType.STRING) {
          Slice text = value.content();
          take(rank, text.array(), text.offset(), text.length());
        }
      }
    }
  }

  private void take(int rank, byte[] value, int offset, int valueLength) {
    if (valueLength == 0) {
      return;
    }
    if (type == GraphNode.Type.EXTERNAL && PeerKeys.isMessaging(rank)) {
      type = GraphNode.Type.MESSAGING;
    } else if (type == GraphNode.Type.EXTERNAL && PeerKeys.isDatabase(rank)) {
      type = GraphNode.Type.DATABASE;
    }
    if (rank < best) {
      best = rank;
      length = 1 + valueLength;
      node = length > node.length ? new byte[2 * length] : node;
      System.arraycopy(value, offset, node, 1, valueLength);
    }
  }

  public boolean isMessaging() {
    return type == GraphNode.Type.MESSAGING;
  }

  /**
   * Returns the peer's number in {@code nodes}, adding it if new, or {@link #NONE} if the span
   * names no peer.
   */
  public int addTo(BytesDictionary nodes) {
    if (length == 0) {
      return NONE;
    }
    node[0] = type.code();
    return nodes.add(node, 0, length);
  }

  @Override
  public void bytes(
      byte[] key, int keyOffset, int keyLength, ValueType type, byte[] value, int from, int size) {
    int rank = PeerKeys.rank(key, keyOffset, keyLength);
    if (rank != PeerKeys.NONE && type == ValueType.STRING) {
      take(rank, value, from, size);
    }
  }

  @Override
  public void integer(byte[] key, int keyOffset, int keyLength, long value) {}

  @Override
  public void real(byte[] key, int keyOffset, int keyLength, double value) {}

  @Override
  public void bool(byte[] key, int keyOffset, int keyLength, boolean value) {}

  @Override
  public void nothing(byte[] key, int keyOffset, int keyLength, ValueType type) {}
}
