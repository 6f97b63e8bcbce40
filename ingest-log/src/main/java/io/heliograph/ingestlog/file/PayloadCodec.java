package io.heliograph.ingestlog.file;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.PayloadCompressor;

/** Turns ingest frames into what is stored, on the appending threads. Thread-safe. */
final class PayloadCodec implements AutoCloseable {

  private final PayloadCompression compression;
  private final PayloadCompressor compressor = new PayloadCompressor();

  PayloadCodec(PayloadCompression compression) {
    this.compression = compression;
  }

  PendingAppend encode(IngestFrame frame, AppendListener listener) {
    byte[] compressed = compression == PayloadCompression.NONE ? null : compressor.compress(frame);
    byte[] stored = compressed == null ? frame.payload() : compressed;
    int start = compressed == null ? frame.payloadOffset() : 0;
    int length = compressed == null ? frame.payloadLength() : compressed.length;
    return new PendingAppend(
        frame.kind(),
        frame.tenant(),
        frame.receivedUnixNanos(),
        frame.formatVersion(),
        frame.requestId(),
        stored,
        start,
        length,
        frame.payloadLength(),
        FrameLayout.payloadCrc(stored, start, length),
        compressed != null,
        compressed == null
            ? null
            : new RecentPayloads.Payload(
                frame.payload(), frame.payloadOffset(), frame.payloadLength()),
        listener);
  }

  /**
   * Decompresses into {@code target}, which has room for exactly what is expected or more.
   *
   * @return whether the stored bytes were a whole Zstandard frame of the expected length
   */
  static boolean decompress(
      ZstdDecompressCtx context, byte[] stored, int start, FrameHeader header, byte[] target) {
    try {
      return context.decompressByteArray(
              target, 0, header.payloadLength(), stored, start, header.storedLength())
          == header.payloadLength();
    } catch (ZstdException e) {
      return false;
    }
  }

  @Override
  public void close() {
    compressor.close();
  }
}
