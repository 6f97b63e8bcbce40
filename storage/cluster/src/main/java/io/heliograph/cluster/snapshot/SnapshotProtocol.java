package io.heliograph.cluster.snapshot;

import io.heliograph.storage.encoding.Checksum;
import java.util.HexFormat;

/** The conventions that both ends of a transfer share, besides the {@link SnapshotList}. */
public final class SnapshotProtocol {

  /** Where snapshots are taken; each is below it by its ID. */
  public static final String PATH = "/cluster/snapshots";

  /** The header of an answer that has {@link #checksum} of its body. */
  public static final String CHECKSUM_HEADER = "heliograph-crc32c";

  /** Most bytes of a file that one request gets, and so that are in memory for it. */
  public static final int CHUNK_BYTES_MAX = 4 << 20;

  private SnapshotProtocol() {}

  /** CRC-32C as eight hexadecimal digits. */
  public static String checksum(byte[] chunk) {
    return HexFormat.of().toHexDigits(Checksum.of(chunk, 0, chunk.length));
  }
}
