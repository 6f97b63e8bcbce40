package io.heliograph.kafkalog;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.heliograph.ingestlog.IngestFrame;
import org.jspecify.annotations.Nullable;

/** Decompresses stored frames into a reused buffer. Confined to one thread. */
final class FrameDecoder implements AutoCloseable {

  private final ZstdDecompressCtx context = new ZstdDecompressCtx();
  private byte[] payload = new byte[0];

  /** Returns the frame as it was appended; null if its stored bytes are corrupt. */
  @Nullable IngestFrame decode(TopicRecord.Frame record) {
    IngestFrame stored = record.stored();
    if (!record.isCompressed()) {
      return stored;
    }
    int length = record.payloadLength();
    if (payload.length < length) {
      payload = new byte[length];
    }
    try {
      int found =
          context.decompressByteArray(
              payload, 0, length, stored.payload(), stored.payloadOffset(), stored.payloadLength());
      return found == length ? stored.withPayload(payload, 0, length) : null;
    } catch (ZstdException e) {
      return null;
    }
  }

  @Override
  public void close() {
    context.close();
  }
}
