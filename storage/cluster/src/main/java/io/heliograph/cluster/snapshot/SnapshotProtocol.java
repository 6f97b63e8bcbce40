package io.heliograph.cluster.snapshot;

import io.heliograph.base.encoding.Checksum;
import java.util.HexFormat;

/** The conventions that both ends of a transfer share, besides the {@link SnapshotList}. */
public final class SnapshotProtocol {

  /** The endpoint that creates snapshots. Each snapshot is a subpath named by its ID. */
  public static final String PATH = "/cluster/snapshots";

  /** The response header that contains the {@link #checksum} of the body. */
  public static final String CHECKSUM_HEADER = "heliograph-crc32c";

  /** The maximum bytes per request, which also bounds the memory per request. */
  public static final int CHUNK_BYTES_MAX = 4 << 20;

  private SnapshotProtocol() {}

  /** CRC-32C as eight hexadecimal digits. */
  public static String checksum(byte[] chunk) {
    return HexFormat.of().toHexDigits(Checksum.of(chunk, 0, chunk.length));
  }
}
