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
 * One segment of the log as its readers see it: which of its bytes are durable. The writer
 * publishes here after each force. Thread-safe; changed by the writer's thread alone.
 */
public final class Segment {

  private final Path path;
  private final SegmentHeader header;
  private volatile long durablePosition;
  private volatile long endOffset;
  private volatile boolean sealed;
  private volatile boolean reusable;

  /** By kind: the offset after its last frame. Ahead of the durable position, never behind. */
  private final Map<FrameKind, AtomicLong> kindEnds = new EnumMap<>(FrameKind.class);

  /**
   * @param durablePosition byte position after the last durable frame
   * @param endOffset offset after it; any kind may have frames up to there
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

  public long endOffset() {
    return endOffset;
  }

  /** Whether it will not grow any more. Read this before the position. */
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
   * @param kinds of the frames that are new
   */
  public void publish(long newDurablePosition, long newEndOffset, Set<FrameKind> kinds) {
    kinds.forEach(kind -> endOf(kind).set(newEndOffset));
    durablePosition = newDurablePosition;
    endOffset = newEndOffset;
  }

  public void seal() {
    sealed = true;
  }

  /** Seals a segment whose writes all succeeded: its file may become another segment's. */
  public void sealReusable() {
    reusable = true;
    seal();
  }

  boolean isReusable() {
    return reusable;
  }

  /** This segment as the next one's header names it; an empty one is left out of the chain. */
  public SegmentHeader.Predecessor asPredecessor() {
    return isEmpty()
        ? header.predecessor()
        : new SegmentHeader.Predecessor(sequence(), durablePosition);
  }
}
