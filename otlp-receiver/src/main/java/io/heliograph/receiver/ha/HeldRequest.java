package io.heliograph.receiver.ha;

import com.github.luben.zstd.Zstd;
import io.heliograph.wire.Slice;
import java.util.Arrays;

/**
 * A request of a standby replica, kept in memory until the elected replica has sent newer samples.
 *
 * @param times those of the replica's samples in it
 * @param sizeBytes its share of the body, which can also be held for other clusters
 */
public record HeldRequest(
    String replica, ScrapeTimes times, long receivedMillis, Body body, int sizeBytes) {

  /** Estimated memory per instance. */
  public static final int OVERHEAD_BYTES = 1_000;

  /**
   * A compressed message.
   *
   * @param format identifies the version of remote write
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared or modified
  public record Body(String format, byte[] compressed, int length) {

    public static Body of(String format, Slice message) {
      return new Body(
          format,
          Zstd.compress(Arrays.copyOfRange(message.array(), message.offset(), message.end()), 1),
          message.length());
    }

    public Slice message() {
      return new Slice().wrap(Zstd.decompress(compressed, length), 0, length);
    }
  }
}
