package io.heliograph.ingestlog.file;

import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.PayloadCompressor;
import io.heliograph.ingestlog.RemoteWriteFrames;
import io.heliograph.ingestlog.file.segment.FrameLayout;

/** Converts ingest frames to their stored form, on the appending threads. Thread-safe. */
final class PayloadEncoder implements AutoCloseable {

  private final PayloadCompression compression;
  private final PayloadCompressor compressor = new PayloadCompressor();

  PayloadEncoder(PayloadCompression compression) {
    this.compression = compression;
  }

  /**
   * @param hasHeadroom whether the disk has bandwidth and space for uncompressed payloads
   */
  PendingAppend encode(IngestFrame frame, boolean hasHeadroom, AppendListener listener) {
    boolean shouldCompress =
        switch (compression) {
          case NONE -> false;
          case ZSTD -> true;
          case ADAPTIVE -> !hasHeadroom || RemoteWriteFrames.isRemoteWrite(frame);
        };
    byte[] compressed = shouldCompress ? compressor.compress(frame) : null;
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
        frame,
        listener);
  }

  @Override
  public void close() {
    compressor.close();
  }
}
