package io.heliograph.base.encoding;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Zstandard decompression with pooled contexts, because creating a context takes longer than
 * decompressing a column.
 */
public final class Decompression {

  /** The pool size. Additional concurrent readers create temporary contexts. */
  private static final int POOL_SIZE = 16;

  private static final ArrayBlockingQueue<ZstdDecompressCtx> CONTEXTS =
      new ArrayBlockingQueue<>(POOL_SIZE);

  private Decompression() {}

  /**
   * Decompresses the next {@code length} bytes.
   *
   * @param rawLength the decompressed length; it is checked against the Zstandard frame, so that a
   *     corrupt length is never allocated
   */
  public static byte[] decompress(ByteInput in, int length, int rawLength) {
    int start = in.skip(length);
    long frameContentSize = Zstd.getFrameContentSize(in.array(), start, length);
    if (frameContentSize != rawLength) {
      throw new CorruptBytesException(
          "wrong decompressed length: " + rawLength + " (expected: " + frameContentSize + ")");
    }
    byte[] raw = new byte[rawLength];
    decompress(in.array(), start, length, raw, 0, rawLength);
    return raw;
  }

  public static void decompress(
      byte[] source, int offset, int length, byte[] target, int targetOffset, int targetLength) {
    ZstdDecompressCtx pooled = CONTEXTS.poll();
    ZstdDecompressCtx context = pooled == null ? new ZstdDecompressCtx() : pooled;
    boolean isReturnedToPool = false;
    try {
      int decompressedBytes =
          context.decompressByteArray(target, targetOffset, targetLength, source, offset, length);
      if (decompressedBytes != targetLength) {
        throw new CorruptBytesException(
            "zstd data decompressed to the wrong size: "
                + decompressedBytes
                + " bytes (expected: "
                + targetLength
                + ")");
      }
      isReturnedToPool = CONTEXTS.offer(context);
    } catch (ZstdException e) {
      throw new CorruptBytesException("cannot decompress zstd data: " + e.getMessage());
    } finally {
      if (!isReturnedToPool) {
        context.close();
      }
    }
  }
}
