package io.heliograph.ingestlog.file.chain;

import static java.util.Objects.requireNonNull;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.file.segment.SegmentHeader;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One segment of the log as its readers see it, with the length of its durable part. The writer
 * updates it after each fsync. Thread-safe; modified only by the writer's thread.
 */
public final class Segment {

  private final Path path;
  private final SegmentHeader header;
  private volatile long durablePosition;
  private volatile long endOffset;
  private volatile long lastGroupPosition;
  private volatile boolean sealed;
  private volatile boolean reusable;

  /** The offset after the last frame of each kind. Updated before the durable position. */
  private final Map<FrameKind, AtomicLong> kindEnds = new EnumMap<>(FrameKind.class);

  /**
   * @param durablePosition byte position after the last durable frame
   * @param endOffset offset after that frame; frames of any kind may exist below it
   */
  public Segment(Path path, SegmentHeader header, long durablePosition, long endOffset) {
    this.path = path;
    this.header = header;
    this.durablePosition = durablePosition;
    this.endOffset = endOffset;
    for (FrameKind kind : FrameKind.values()) {
      kindEnds.put(kind, new AtomicLong(endOffset));
    }
  }

  public Path path() {
    return path;
  }

  public SegmentHeader header() {
    return header;
  }

  public long sequence() {
    return header.sequence();
  }

  public long baseOffset() {
    return header.baseOffset();
  }

  public long durablePosition() {
    return durablePosition;
  }

  /** The byte position of the last group's first frame; 0 if none was written since startup. */
  long lastGroupPosition() {
    return lastGroupPosition;
  }

  public long endOffset() {
    return endOffset;
  }

  /** Whether the segment will no longer grow. Read this before the position. */
  public boolean isSealed() {
    return sealed;
  }

  public boolean isEmpty() {
    return endOffset == header.baseOffset();
  }

  /** The offset after the last frame of these kinds, or a greater one. */
  public long endOf(Set<FrameKind> kinds) {
    long greatest = 0;
    for (FrameKind kind : kinds) {
      greatest = Math.max(greatest, endOf(kind).get());
    }
    return greatest;
  }

  private AtomicLong endOf(FrameKind kind) {
    return requireNonNull(kindEnds.get(kind), "kind");
  }

  /**
   * @param kinds the kinds of the new frames
   */
  public void publish(long newDurablePosition, long newEndOffset, Set<FrameKind> kinds) {
    kinds.forEach(kind -> endOf(kind).set(newEndOffset));
    lastGroupPosition = durablePosition;
    durablePosition = newDurablePosition;
    endOffset = newEndOffset;
  }

  public void seal() {
    sealed = true;
  }

  /** Seals a segment whose writes all succeeded, so its file may be reused for another segment. */
  public void sealReusable() {
    reusable = true;
    seal();
  }

  boolean isReusable() {
    return reusable;
  }

  /** This segment as the next segment's header records it. The chain skips an empty segment. */
  public SegmentHeader.Predecessor asPredecessor() {
    return isEmpty()
        ? header.predecessor()
        : new SegmentHeader.Predecessor(sequence(), durablePosition);
  }
}
