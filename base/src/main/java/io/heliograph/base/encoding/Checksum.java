package io.heliograph.base.encoding;

import java.util.zip.CRC32C;

/** CRC-32C of a byte range. */
public final class Checksum {

  private Checksum() {}

  public static int of(byte[] source, int offset, int length) {
    CRC32C crc = new CRC32C();
    crc.update(source, offset, length);
    return (int) crc.getValue();
  }
}
