package io.heliograph.ingestlog.file.excerpt;

import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.chain.SegmentChain;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.LongSummaryStatistics;
import java.util.Objects;

/**
 * Consecutive intact frames of one segment, preceded by a header that lets {@link ExcerptReader}
 * read them without the log. The frames' bytes stay in the segment's file. Immutable.
 */
public final class Excerpt implements Cut {

  private final SegmentChain chain;
  private final Segment segment;
  private final ExcerptLayout.Header header;
  private final long startPosition;
  private final long endPosition;
  private final LongSummaryStatistics received;
  private final boolean isOnlyTime;

  /**
   * @param received statistics of the frames' receive times; this object takes ownership
   */
  Excerpt(
      SegmentChain chain,
      Segment segment,
      ExcerptLayout.Header header,
      long startPosition,
      long endPosition,
      LongSummaryStatistics received,
      boolean isOnlyTime) {
    this.chain = chain;
    this.segment = segment;
    this.header = header;
    this.startPosition = startPosition;
    this.endPosition = endPosition;
    this.received = received;
    this.isOnlyTime = isOnlyTime;
  }

  /** The first offset. The excerpt has every frame from here to the offset of its {@link #end}. */
  public long fromOffset() {
    return header.fromOffset();
  }

  @Override
  public Bookmark end() {
    return new Bookmark(header.toOffset(), segment.sequence(), endPosition);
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
    return ExcerptLayout.FRAMES_START + endPosition - startPosition;
  }

  /**
   * Opens a stream over a byte range; the caller closes it. Fails if the log has deleted the
   * segment.
   */
  public InputStream open(long offset, long length) throws IOException {
    Objects.checkFromToIndex(offset, offset + length, sizeBytes());
    int headerFrom = (int) Math.min(offset, ExcerptLayout.FRAMES_START);
    int headerBytes = (int) Math.min(length, ExcerptLayout.FRAMES_START - headerFrom);
    long start = startPosition + offset - headerFrom;
    return new SequenceInputStream(
        new ByteArrayInputStream(ExcerptLayout.encode(header), headerFrom, headerBytes),
        SegmentStream.open(chain, segment, start, start + length - headerBytes));
  }
}
