package io.heliograph.ingestlog.file.excerpt;

import static java.util.Objects.requireNonNull;

import com.github.luben.zstd.ZstdDecompressCtx;
import io.heliograph.base.tenant.TenantName;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import io.heliograph.ingestlog.file.segment.SegmentBytes;
import io.heliograph.ingestlog.file.segment.SegmentCursor;
import io.heliograph.ingestlog.file.segment.SegmentCursor.Step;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads the intact frames of a file that contains an {@link Excerpt}. Each offset from {@link
 * #firstOffset} to the excerpt's end had a frame, so a missing one indicates corruption. Confined
 * to one thread.
 */
public final class ExcerptReader implements AutoCloseable {

  private final ExcerptLayout.Header header;
  private final SegmentCursor cursor;
  private final long limit;
  private final ZstdDecompressCtx decompression = new ZstdDecompressCtx();
  private byte[] decompressed = new byte[0];
  private @Nullable IngestFrame frame;

  /** Negative while no corruption has been found. */
  private long corruptionPosition;

  private ExcerptReader(
      Path file, ExcerptLayout.Header header, long limit, long corruptionPosition) {
    this.header = header;
    this.limit = limit;
    this.corruptionPosition = corruptionPosition;
    this.cursor =
        new SegmentCursor(file, header.marker(), ExcerptLayout.FRAMES_START, header.firstOffset());
  }

  /**
   * Opens a file that should contain the given log's excerpt between two offsets. If the header
   * does not match, the reader returns no frames.
   *
   * @throws io.heliograph.base.file.UnknownVersionException if a newer version wrote the file
   */
  public static ExcerptReader open(Path file, UUID incarnation, long fromOffset, long toOffset)
      throws IOException {
    ByteBuffer bytes = SegmentBytes.read(file, 0, ExcerptLayout.FRAMES_START);
    ExcerptLayout.Header header = ExcerptLayout.decode(file, bytes);
    if (header == null
        || !header.incarnation().equals(incarnation)
        || header.fromOffset() != fromOffset
        || header.toOffset() != toOffset
        || header.firstOffset() < fromOffset
        || header.firstOffset() >= toOffset) {
      return new ExcerptReader(
          file, new ExcerptLayout.Header(incarnation, 0, fromOffset, fromOffset, toOffset), 0, 0);
    }
    int mismatch = bytes.mismatch(ByteBuffer.wrap(ExcerptLayout.encode(header)));
    return new ExcerptReader(file, header, Files.size(file), mismatch);
  }

  /** Offsets of the excerpt below this one were never assigned to a frame. */
  public long firstOffset() {
    return header.firstOffset();
  }

  /**
   * Advances to the next intact frame at or after an offset.
   *
   * @param kinds the kinds whose payloads are verified and returned; other frames provide only
   *     their header
   * @return false at the end
   * @throws io.heliograph.base.file.StorageUnavailableException if the file can't be read
   */
  public boolean next(long fromOffset, Set<FrameKind> kinds) {
    frame = null;
    while (cursor.position() < limit) {
      long start = cursor.position();
      // Verify earlier frames too: if bytes are missing, their length would skip a later frame.
      Step step =
          cursor.step(
              limit, found -> found.offset() < fromOffset || isWanted(found, fromOffset, kinds));
      boolean isIntact =
          step == Step.FRAME
              && isPlausible(cursor.frame())
              && (!isWanted(cursor.frame(), fromOffset, kinds) || read(cursor.frame()));
      if (isIntact && offset() >= fromOffset) {
        return true;
      }
      if (!isIntact && corruptionPosition < 0) {
        corruptionPosition = start;
      }
    }
    return false;
  }

  private static boolean isWanted(FrameHeader found, long fromOffset, Set<FrameKind> kinds) {
    return found.offset() >= fromOffset && found.kind() != null && kinds.contains(found.kind());
  }

  private boolean isPlausible(FrameHeader found) {
    return !found.isMark()
        && found.offset() < header.toOffset()
        && TenantName.isValid(found.tenant())
        && (found.isCompressed() || found.payloadLength() == found.storedLength());
  }

  private boolean read(FrameHeader found) {
    if (found.isCompressed() && !decompress(found)) {
      return false;
    }
    frame =
        new IngestFrame(
            requireNonNull(found.kind(), "kind"),
            found.tenant(),
            found.receivedUnixNanos(),
            found.formatVersion(),
            found.isCompressed() ? decompressed : cursor.stored(),
            found.isCompressed() ? 0 : cursor.storedStart(),
            found.payloadLength(),
            found.requestId());
    cursor.release();
    return true;
  }

  private boolean decompress(FrameHeader found) {
    if (decompressed.length < found.payloadLength()) {
      decompressed = new byte[found.payloadLength()];
    }
    return cursor.decompress(decompression, decompressed);
  }

  /** The offset of the frame that {@link #next} found. */
  public long offset() {
    return cursor.frame().offset();
  }

  /** The receive time of the frame that {@link #next} found. */
  public long receivedUnixNanos() {
    return cursor.frame().receivedUnixNanos();
  }

  /**
   * The current frame, if its kind was requested. Its payload is valid until the reader advances.
   */
  public Optional<IngestFrame> frame() {
    return Optional.ofNullable(frame);
  }

  /** The position of the first corrupt byte found so far. */
  public OptionalLong corruptionPosition() {
    return corruptionPosition < 0 ? OptionalLong.empty() : OptionalLong.of(corruptionPosition);
  }

  @Override
  public void close() {
    cursor.close();
    decompression.close();
  }
}
