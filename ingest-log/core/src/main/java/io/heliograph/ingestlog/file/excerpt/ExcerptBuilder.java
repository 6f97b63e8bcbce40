package io.heliograph.ingestlog.file.excerpt;

import com.google.common.io.ByteSource;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import io.heliograph.ingestlog.file.segment.FrameLayout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Builds an excerpt in memory. An excerpt's offsets are consecutive, so each offset without a frame
 * gets a placeholder: an empty heartbeat, which no store reads. Confined to one thread.
 */
final class ExcerptBuilder {

  private static final String PLACEHOLDER_TENANT = "_cluster";
  private static final int PLACEHOLDER_BYTES =
      FrameLayout.headerBytes(PLACEHOLDER_TENANT.length(), false);

  private final UUID incarnation;
  private final long marker;
  private final long fromOffset;
  private final long bytesMax;
  private final List<ByteSource> frames = new ArrayList<>();
  private final LongSummaryStatistics received = new LongSummaryStatistics();
  private long nextOffset;
  private long framesBytes;

  ExcerptBuilder(UUID incarnation, long marker, long fromOffset, long bytesMax) {
    this.incarnation = incarnation;
    this.marker = marker;
    this.fromOffset = fromOffset;
    this.bytesMax = bytesMax;
  }

  /**
   * Copies a frame, unless the excerpt would become too large. The first frame always fits.
   *
   * @param compressed the payload as a Zstandard frame; null to store it uncompressed
   * @return whether the frame was added
   */
  boolean add(long offset, IngestFrame frame, @Nullable ByteBuffer compressed) {
    if (isEmpty()) {
      nextOffset = offset;
    } else {
      long added =
          (offset - nextOffset) * PLACEHOLDER_BYTES
              + FrameLayout.HEADER_BYTES_MAX
              + (compressed == null ? frame.payloadLength() : compressed.remaining());
      if (ExcerptLayout.FRAMES_START + framesBytes + added > bytesMax) {
        return false;
      }
    }
    while (nextOffset < offset) {
      append(placeholder(frame.receivedUnixNanos()), null);
    }
    append(frame, compressed);
    return true;
  }

  private static IngestFrame placeholder(long unixNanos) {
    return new IngestFrame(
        FrameKind.HEARTBEAT, PLACEHOLDER_TENANT, unixNanos, 0, new byte[0], 0, 0, null);
  }

  private void append(IngestFrame frame, @Nullable ByteBuffer compressed) {
    ByteBuffer stored =
        compressed == null
            ? ByteBuffer.wrap(frame.payload(), frame.payloadOffset(), frame.payloadLength())
            : compressed;
    int start = stored.arrayOffset() + stored.position();
    int length = stored.remaining();
    FrameHeader header =
        new FrameHeader(
            nextOffset,
            nextOffset,
            frame.receivedUnixNanos(),
            FrameLayout.payloadCrc(stored.array(), start, length),
            length,
            frame.payloadLength(),
            frame.formatVersion(),
            frame.kind(),
            frame.tenant(),
            frame.requestId(),
            compressed != null);
    byte[] bytes = new byte[header.headerBytes() + FrameLayout.padded(length)];
    System.arraycopy(
        stored.array(), start, bytes, FrameLayout.encode(marker, header, bytes), length);
    frames.add(ByteSource.wrap(bytes));
    framesBytes += bytes.length;
    received.accept(frame.receivedUnixNanos());
    nextOffset++;
  }

  boolean isEmpty() {
    return frames.isEmpty();
  }

  /** Requires at least one frame. The builder must not be used afterwards. */
  Excerpt build() {
    ByteSource all = ByteSource.concat(frames);
    return new Excerpt(
        new ExcerptLayout.Header(
            incarnation, marker, fromOffset, nextOffset - frames.size(), nextOffset),
        Bookmark.at(nextOffset),
        (offset, length) -> all.slice(offset, length).openStream(),
        framesBytes,
        received,
        false);
  }
}
