package io.heliograph.ingestlog.file;

import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.PayloadCompressor;
import io.heliograph.ingestlog.file.chain.RecentPayloads;
import io.heliograph.ingestlog.file.segment.FrameLayout;

/** Converts ingest frames to their stored form, on the appending threads. Thread-safe. */
final class PayloadEncoder implements AutoCloseable {

  private final PayloadCompression compression;
  private final PayloadCompressor compressor = new PayloadCompressor();

  PayloadEncoder(PayloadCompression compression) {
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

  @Override
  public void close() {
    compressor.close();
  }
}
