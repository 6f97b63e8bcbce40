package io.heliograph.metricstore.paged;

import com.github.luben.zstd.Zstd;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Decompression;

/** The payload of a compressed frame: the varint raw length, and one Zstandard frame. */
public final class CompressedFrames {

  private CompressedFrames() {}

  public static byte[] compress(ByteOutput raw, int level) {
    int bound = (int) Zstd.compressBound(raw.length());
    ByteOutput payload = new ByteOutput(bound + 2 * Long.BYTES);
    payload.varint(raw.length());
    long size =
        Zstd.compressByteArray(
            payload.reserve(bound), payload.length(), bound, raw.array(), 0, raw.length(), level);
    if (Zstd.isError(size)) {
      throw new IllegalStateException("zstd compression failed: " + Zstd.getErrorName(size));
    }
    payload.advance((int) size);
    return payload.toByteArray();
  }

  public static byte[] decompress(byte[] payload) {
    ByteInput in = new ByteInput(payload);
    int rawLength = in.size();
    return Decompression.decompress(in, in.remaining(), rawLength);
  }
}
