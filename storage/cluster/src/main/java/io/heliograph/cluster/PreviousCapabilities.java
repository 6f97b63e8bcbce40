package io.heliograph.cluster;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.upgrade.ClusterVersion;

/**
 * The list of numbered capabilities in a heartbeat. Servers of cluster version 1 state no version.
 * They expect this list instead, and turn off a feature while another server lacks its number.
 *
 * <p>Once {@link ClusterVersion#PREVIOUS} is 2, write an empty list, and only skip it when reading.
 */
final class PreviousCapabilities {

  /** The list of version 1 has the numbers from 1 to this one. Earlier releases have fewer. */
  private static final int COUNT = 17;

  private PreviousCapabilities() {}

  static void write(ByteOutput out) {
    out.varint(COUNT);
    for (int number = 1; number <= COUNT; number++) {
      out.varint(number);
    }
  }

  /** Reads the list, and returns the version of a server that states none: 1, or 0 if earlier. */
  static int readVersion(ByteInput in) {
    int count = in.count();
    for (int i = 0; i < count; i++) {
      var _ = in.varint();
    }
    return count >= COUNT ? 1 : 0;
  }
}
