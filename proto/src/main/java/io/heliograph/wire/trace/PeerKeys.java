package io.heliograph.wire.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.AttributesView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.SliceList;
import io.heliograph.wire.UsualKeyValue;
import java.util.Arrays;
import java.util.List;

/**
 * The attributes by which a span says whom it talks to, ranked: 0 is the best name. The service
 * graph and the metrics of calls must agree on them.
 */
public final class PeerKeys {

  /** The keys, best first. */
  public static final List<String> NAMES =
      List.of(
          "service.peer.name",
          "peer.service",
          "messaging.destination.name",
          "messaging.system",
          "db.system.name",
          "db.system",
          "server.address",
          "net.peer.name");

  private static final byte[][] KEYS =
      NAMES.stream().map(key -> key.getBytes(UTF_8)).toArray(byte[][]::new);

  /** The rank of any other key; worse than all. */
  public static final int NONE = KEYS.length;

  private static final int MESSAGING = 2;
  private static final int DATABASE = 4;
  private static final int ADDRESS = 6;

  /** By a key's first byte, a bit for each length: most other keys are known by that. */
  private static final long[] LENGTHS = lengths();

  private PeerKeys() {}

  private static long[] lengths() {
    long[] lengths = new long[1 << Byte.SIZE];
    for (byte[] key : KEYS) {
      lengths[key[0]] |= 1L << key.length;
    }
    return lengths;
  }

  /** The rank of the attribute at {@code index}. May move the list's view. */
  public static int rank(AttributesView attributes, int index) {
    SliceList messages = attributes.messages();
    int offset = messages.offset(index);
    int keyLength = UsualKeyValue.keyLength(messages.array(), offset, messages.length(index));
    if (keyLength != UsualKeyValue.OTHER) {
      return rank(messages.array(), UsualKeyValue.keyOffset(offset), keyLength);
    }
    Slice key = attributes.at(index).key();
    return rank(key.array(), key.offset(), key.length());
  }

  /** The rank of the key in {@code array[offset, offset + length)}. */
  public static int rank(byte[] array, int offset, int length) {
    if (length == 0 || (LENGTHS[array[offset] & 0xFF] >>> length & 1) == 0) {
      return NONE;
    }
    int rank = 0;
    while (rank < NONE
        && (KEYS[rank].length != length
            || !Arrays.equals(array, offset, offset + length, KEYS[rank], 0, length))) {
      rank++;
    }
    return rank;
  }

  /** Whether the key names a destination of messages, or their system. */
  public static boolean isMessaging(int rank) {
    return rank >= MESSAGING && rank < DATABASE;
  }

  public static boolean isDatabase(int rank) {
    return rank >= DATABASE && rank < ADDRESS;
  }
}
