package io.heliograph.metricstore.span;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import java.util.Arrays;

/**
 * Finds out from a span's attributes whom it says that it talks to, by the rules of the trace
 * store's service graph. Confined to one thread.
 */
final class PeerName {

  private static final int MESSAGING = 2;
  private static final int DATABASE = 4;
  private static final int ADDRESS = 6;

  /** The best name first; of destinations, databases and addresses from the numbers above on. */
  private static final byte[][] KEYS = {
    "service.peer.name".getBytes(UTF_8),
    "peer.service".getBytes(UTF_8),
    "messaging.destination.name".getBytes(UTF_8),
    "messaging.system".getBytes(UTF_8),
    "db.system.name".getBytes(UTF_8),
    "db.system".getBytes(UTF_8),
    "server.address".getBytes(UTF_8),
    "net.peer.name".getBytes(UTF_8)
  };

  private Bytes name = Bytes.EMPTY;
  private Connection connection = Connection.VIRTUAL;

  /** Looks at the attributes of another span. */
  PeerName of(AttributesView attributes) {
    int best = KEYS.length;
    name = Bytes.EMPTY;
    connection = Connection.VIRTUAL;
    for (int i = 0; i < attributes.size(); i++) {
      KeyValueView attribute = attributes.at(i);
      int rank = rank(attribute.key());
      if (rank < KEYS.length && attribute.value().type() == AnyValueType.STRING) {
        Slice value = attribute.value().content();
        if (!value.isEmpty()) {
          noteConnection(rank);
          if (rank < best) {
            best = rank;
            name = StepKey.kept(value);
          }
        }
      }
    }
    return this;
  }

  private void noteConnection(int rank) {
    if (rank >= MESSAGING && rank < ADDRESS && connection == Connection.VIRTUAL) {
      connection = rank < DATABASE ? Connection.MESSAGING : Connection.DATABASE;
    }
  }

  private static int rank(Slice key) {
    int rank = 0;
    while (rank < KEYS.length && !isKey(key, KEYS[rank])) {
      rank++;
    }
    return rank;
  }

  private static boolean isKey(Slice key, byte[] wanted) {
    return key.length() == wanted.length
        && Arrays.equals(key.array(), key.offset(), key.end(), wanted, 0, wanted.length);
  }

  /** Empty if none was named. */
  Bytes name() {
    return name;
  }

  /** What the peer is if it sends no spans of its own. */
  Connection connection() {
    return connection;
  }
}
