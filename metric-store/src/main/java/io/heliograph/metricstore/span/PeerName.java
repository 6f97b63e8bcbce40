package io.heliograph.metricstore.span;

import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.trace.PeerKeys;

/**
 * Derives the name of a span's peer from its attributes, by the same rules as the trace store's
 * service graph. Confined to one thread.
 */
final class PeerName {

  private Bytes name = Bytes.EMPTY;
  private Connection connection = Connection.VIRTUAL;

  /** Resets this object from the attributes of a span. */
  PeerName of(AttributesView attributes) {
    int best = PeerKeys.NONE;
    name = Bytes.EMPTY;
    connection = Connection.VIRTUAL;
    for (int i = 0; i < attributes.size(); i++) {
      int rank = PeerKeys.rank(attributes, i);
      if (rank == PeerKeys.NONE) {
        continue;
      }
      AnyValueView value = attributes.at(i).value();
      if (value.type() == AnyValueType.STRING && !value.content().isEmpty()) {
        noteConnection(rank);
        if (rank < best) {
          best = rank;
          name = StepKey.kept(value.content());
        }
      }
    }
    return this;
  }

  private void noteConnection(int rank) {
    if (connection == Connection.VIRTUAL && PeerKeys.isMessaging(rank)) {
      connection = Connection.MESSAGING;
    } else if (connection == Connection.VIRTUAL && PeerKeys.isDatabase(rank)) {
      connection = Connection.DATABASE;
    }
  }

  /** The peer's name; empty if the attributes have none. */
  Bytes name() {
    return name;
  }

  /** The connection type to use if the peer sends no spans. */
  Connection connection() {
    return connection;
  }
}
