package io.heliograph.ingestlog.file.excerpt;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.LongSummaryStatistics;
import java.util.Objects;

/**
 * Consecutive intact frames, preceded by a header that lets {@link ExcerptReader} read them without
 * the log. Immutable.
 */
public final class Excerpt implements Cut {

  /** Opens a byte range of the frames. */
  interface Frames {
    InputStream open(long offset, long length) throws IOException;
  }

  private final ExcerptLayout.Header header;
  private final Bookmark end;
  private final Frames frames;
  private final long framesBytes;
  private final LongSummaryStatistics received;
  private final boolean isOnlyTime;

  /**
   * @param received statistics of the frames' receive times; this object takes ownership
   */
  Excerpt(
      ExcerptLayout.Header header,
      Bookmark end,
      Frames frames,
      long framesBytes,
      LongSummaryStatistics received,
      boolean isOnlyTime) {
    this.header = header;
    this.end = end;
    this.frames = frames;
    this.framesBytes = framesBytes;
    this.received = received;
    this.isOnlyTime = isOnlyTime;
  }

  /** The first offset. The excerpt has every frame from here to the offset of its {@link #end}. */
  public long fromOffset() {
    return header.fromOffset();
  }

  @Override
  public Bookmark end() {
    return end;
  }

  /** The earliest receive time of its frames. */
  public long earliestUnixNanos() {
    return received.getMin();
  }

  /** The latest receive time of its frames. */
  public long latestUnixNanos() {
    return received.getMax();
  }

  /** Whether all its frames are time frames. */
  public boolean isOnlyTime() {
    return isOnlyTime;
  }

  public long sizeBytes() {
    return ExcerptLayout.FRAMES_START + framesBytes;
  }

  /**
   * Opens a stream over a byte range; the caller closes it. Fails if the log has deleted the
   * segment.
   */
  public InputStream open(long offset, long length) throws IOException {
    Objects.checkFromToIndex(offset, offset + length, sizeBytes());
    int headerFrom = (int) Math.min(offset, ExcerptLayout.FRAMES_START);
    int headerBytes = (int) Math.min(length, ExcerptLayout.FRAMES_START - headerFrom);
    return new SequenceInputStream(
        new ByteArrayInputStream(ExcerptLayout.encode(header), headerFrom, headerBytes),
        frames.open(offset - headerFrom, length - headerBytes));
  }
}
