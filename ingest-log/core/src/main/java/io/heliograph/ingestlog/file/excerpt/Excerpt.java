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
 * Intact frames that follow each other in one segment, behind a header with which {@link
 * ExcerptReader} can read them anywhere. Their bytes stay in the segment's file. Immutable.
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
   * @param received of the frames; owned from here on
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

  /** It has every frame from this offset to the offset of its {@link #end}. */
  public long fromOffset() {
    return header.fromOffset();
  }

  @Override
  public Bookmark end() {
    return new Bookmark(header.toOffset(), segment.sequence(), endPosition);
  }

  /** The least received time of its frames. */
  public long earliestUnixNanos() {
    return received.getMin();
  }

  /** The greatest received time of its frames. */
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

  /** Reads a range of its bytes; the caller closes it. Fails once the log has dropped them. */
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
