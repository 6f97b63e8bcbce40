package io.heliograph.ingestlog.file.segment;

import static java.util.Objects.requireNonNull;

import com.github.luben.zstd.ZstdDecompressCtx;
import com.github.luben.zstd.ZstdException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.IngestFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the frames of one segment. Corrupt bytes are reported and skipped up to the next
 * intact frame, which is found by the segment's marker. Confined to one thread.
 */
public final class SegmentCursor implements AutoCloseable {

  /** The result of a step. */
  public enum Step {
    /** An intact frame: see {@link #frame}. */
    FRAME,
    /** Corrupt bytes: see {@link #corruptionStart} and {@link #position}. */
    CORRUPTION,
    /** The cursor has reached the limit. */
    END
  }

  private static final int READ_BYTES = 256 * 1024;

  /** A buffer that has grown beyond this size for a large frame is released after use. */
  private static final int BUFFER_BYTES_MAX = 4 << 20;

  /** Bytes per read call: the JDK keeps a direct buffer of this size for each thread. */
  private static final int CALL_BYTES_MAX = 1 << 20;

  private final Path path;
  private final long marker;
  private @Nullable FileChannel channel;
  private byte[] buffer = new byte[0];
  private long bufferStart;
  private int bufferLength;
  private long limit;
  private long position;
  private long nextOffset;
  private @Nullable FrameHeader frame;
  private int frameIndex;
  private long frameStart;
  private long corruptionStart;

  /** Does no I/O before the first step. */
  public SegmentCursor(Path path, SegmentHeader header) {
    this(path, header.marker(), SegmentLayout.FRAMES_START, header.baseOffset());
  }

  /** Creates a cursor over any file that contains a segment's frames from a byte position on. */
  public SegmentCursor(Path path, long marker, long position, long baseOffset) {
    this.path = path;
    this.marker = marker;
    this.position = position;
    this.nextOffset = baseOffset;
  }

  /** Byte position at which the next step begins. */
  public long position() {
    return position;
  }

  public long corruptionStart() {
    return corruptionStart;
  }

  /** The frame that the last step found. */
  public FrameHeader frame() {
    return requireNonNull(frame, "frame");
  }

  public long frameStart() {
    return frameStart;
  }

  /** Array with the frame's stored bytes, valid until the next step. */
  public byte[] stored() {
    return buffer;
  }

  /** Index of the frame's first stored byte. Valid only if the step read the payload. */
  public int storedStart() {
    return frameIndex + frame().headerBytes();
  }

  /**
   * Decompresses the frame's stored bytes. Valid only if the step read the payload.
   *
   * @param target must have room for the payload
   * @return whether the bytes were a complete Zstandard frame of the expected length
   */
  public boolean decompress(ZstdDecompressCtx context, byte[] target) {
    FrameHeader header = frame();
    try {
      return context.decompressByteArray(
              target, 0, header.payloadLength(), stored(), storedStart(), header.storedLength())
          == header.payloadLength();
    } catch (ZstdException e) {
      return false;
    }
  }

  /**
   * Advances to the next frame.
   *
   * @param newLimit byte position up to which the segment may be read
   * @param wanted whether a frame's payload is to be read and checked
   * @throws StorageUnavailableException if the file can't be read; the step can be repeated
   */
  public Step step(long newLimit, Predicate<FrameHeader> wanted) {
    limit = newLimit;
    if (position >= limit) {
      return Step.END;
    }
    FrameHeader found = headerAt(position);
    if (found != null && (!wanted.test(found) || isPayloadIntact(position, found))) {
      return accept(found);
    }
    long next = findFrame(position + FrameLayout.ALIGNMENT);
    corruptionStart = position;
    position = next;
    return Step.CORRUPTION;
  }

  private Step accept(FrameHeader found) {
    frame = found;
    frameStart = position;
    position += found.frameBytes();
    if (!found.isMark()) {
      nextOffset = found.offset() + 1;
    }
    return Step.FRAME;
  }

  /** Releases the last frame's buffer if it is too large to keep. */
  public void release() {
    if (buffer.length > BUFFER_BYTES_MAX) {
      buffer = new byte[0];
      bufferLength = 0;
    }
  }

  /** Skips to a byte position at a frame boundary, without reading the frames before it. */
  public void skipTo(long frameEnd) {
    position = Math.max(position, frameEnd);
  }

  /** Moves back, so that the next step returns the last frame again. */
  public void stepBack() {
    position = frameStart;
    nextOffset = frame().offset();
  }

  private long findFrame(long from) {
    for (long at = from; at < limit; at += FrameLayout.ALIGNMENT) {
      int index = load(at, Long.BYTES);
      if (index < 0) {
        break;
      }
      if (FrameLayout.longAt(buffer, index) == marker) {
        FrameHeader found = headerAt(at);
        if (found != null && isPayloadIntact(at, found)) {
          return at;
        }
      }
    }
    return limit;
  }

  private @Nullable FrameHeader headerAt(long at) {
    int index = load(at, FrameLayout.FIXED_BYTES);
    if (index < 0) {
      return null;
    }
    index = load(at, FrameLayout.headerBytesAt(buffer, index));
    FrameHeader found = index < 0 ? null : FrameLayout.decode(marker, buffer, index);
    return found != null && isPlausible(at, found) ? found : null;
  }

  private boolean isPlausible(long at, FrameHeader found) {
    return found.offset() >= nextOffset
        && isLength(found.storedLength())
        && isLength(found.payloadLength())
        && at + found.frameBytes() <= limit;
  }

  private static boolean isLength(int length) {
    return length >= 0 && length <= IngestFrame.PAYLOAD_BYTES_MAX;
  }

  private boolean isPayloadIntact(long at, FrameHeader found) {
    frameIndex = load(at, found.frameBytes());
    return frameIndex >= 0
        && FrameLayout.paddedCrc(buffer, frameIndex + found.headerBytes(), found.storedLength())
            == found.payloadCrc();
  }

  /**
   * The number of bytes present of an incomplete frame at {@code at}; 0 if no frame starts there.
   */
  public long tornFrameBytes(long at) {
    long remaining = limit - at;
    int index = load(at, (int) Math.min(remaining, FrameLayout.HEADER_BYTES_MAX));
    if (remaining < Long.BYTES) {
      return remaining;
    }
    if (index < 0 || FrameLayout.longAt(buffer, index) != marker) {
      return 0;
    }
    FrameHeader header =
        remaining < FrameLayout.HEADER_BYTES_MAX ? null : FrameLayout.decode(marker, buffer, index);
    return Math.min(remaining, header == null ? FrameLayout.HEADER_BYTES_MAX : header.frameBytes());
  }

  /** Index in the buffer of {@code length} bytes from {@code at}; -1 if there are fewer. */
  private int load(long at, int length) {
    if (at < bufferStart || at + length > bufferStart + bufferLength) {
      if (at + length > limit) {
        return -1;
      }
      try {
        fill(at, length);
      } catch (IOException e) {
        bufferLength = 0;
        close();
        throw new StorageUnavailableException("cannot read ingest log segment: " + path, e);
      }
    }
    return bufferLength < length ? -1 : (int) (at - bufferStart);
  }

  private void fill(long at, int length) throws IOException {
    int wanted = (int) Math.min(Math.max(length, READ_BYTES), limit - at);
    if (buffer.length < wanted || (buffer.length > BUFFER_BYTES_MAX && wanted <= READ_BYTES)) {
      buffer = new byte[Math.max(wanted, Math.min(READ_BYTES, 2 * buffer.length))];
    }
    bufferStart = at;
    bufferLength = 0;
    while (bufferLength < wanted) {
      int count = Math.min(CALL_BYTES_MAX, wanted - bufferLength);
      int read = channel().read(ByteBuffer.wrap(buffer, bufferLength, count), at + bufferLength);
      if (read < 0) {
        break;
      }
      bufferLength += read;
    }
  }

  private FileChannel channel() throws IOException {
    FileChannel open = channel;
    if (open == null || !open.isOpen()) {
      open = FileChannel.open(path, StandardOpenOption.READ);
      channel = open;
    }
    return open;
  }

  /** The file's current size. */
  public long sizeBytes() {
    try {
      return channel().size();
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read ingest log segment: " + path, e);
    }
  }

  /** Never fails, because nothing was written. The cursor stays usable: it reopens the file. */
  @Override
  public void close() {
    FileChannel open = channel;
    if (open != null) {
      try {
        open.close();
      } catch (IOException e) {
        // Safe to ignore: the file was only read.
      }
    }
  }
}
