package io.heliograph.ingestlog.file.segment;

import java.util.UUID;

/**
 * A segment's header, which also identifies the previous segment.
 *
 * @param incarnation identity of the log
 * @param sequence number of this segment; later ones have greater numbers
 * @param baseOffset lower bound on the offset of its first frame; the end offset of the previous
 *     segment
 * @param marker random number at the start of each of its frames, so that a frame can be found and
 *     cannot be mistaken for one of another segment
 * @param predecessor the previous segment and its valid length
 */
public record SegmentHeader(
    UUID incarnation, long sequence, long baseOffset, long marker, Predecessor predecessor) {

  /**
   * The previous segment. It is valid up to {@code endPosition}; bytes after that were never
   * acknowledged and are ignored.
   *
   * @param sequence its number; 0 if there was none
   * @param endPosition byte position in its file
   */
  public record Predecessor(long sequence, long endPosition) {
    public static final Predecessor NONE = new Predecessor(0, 0);
  }
}
