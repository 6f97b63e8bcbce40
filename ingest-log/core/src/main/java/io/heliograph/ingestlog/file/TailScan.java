package io.heliograph.ingestlog.file;

import io.heliograph.ingestlog.file.segment.FrameHeader;
import io.heliograph.ingestlog.file.segment.SegmentCursor;
import io.heliograph.ingestlog.file.segment.SegmentHeader;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Scans a segment whose end is not recorded in a later segment's header. Confined to one thread.
 */
final class TailScan {

  /*
   * Every frame records the offset below which all frames were durable when it was written. The
   * highest of these is the watermark: a frame below it was fsynced before a later write, and may
   * have been acknowledged. A hole below the watermark is therefore corruption of acknowledged
   * data. A hole at or above it is a torn write: a crash interrupted the group before its fsync
   * returned.
   *
   * The watermark lags by one group, because no later frame confirms the last group that was
   * fsynced and possibly acknowledged. Intact frames above the watermark are therefore never
   * dropped, even after a hole. They are copied to the next segment, because a readable frame is
   * not necessarily durable.
   */

  private final Path path;
  private final SegmentHeader header;
  private final List<Corruption> corruptions = new ArrayList<>();

  /** Intact frames at or above the watermark. */
  private final ArrayDeque<IntactFrame> aboveWatermark = new ArrayDeque<>();

  private long watermark;
  private long lastOffsetBelow;
  private long endOfLastBelow = SegmentLayout.FRAMES_START;
  private long lastOffset;
  private long sizeBytes;
  private long tornFrameBytes;

  /** An intact frame. */
  private record IntactFrame(long offset, long start, long end) {}

  /** A range of corrupt bytes, and the offsets that it may have contained. */
  record Corruption(long start, long end, long fromOffset, long toOffset) {}

  private TailScan(Path path, SegmentHeader header) {
    this.path = path;
    this.header = header;
    this.watermark = header.baseOffset();
    this.lastOffsetBelow = header.baseOffset() - 1;
    this.lastOffset = header.baseOffset() - 1;
  }

  static TailScan of(Path path, SegmentHeader header) {
    TailScan scan = new TailScan(path, header);
    try (SegmentCursor cursor = new SegmentCursor(path, header)) {
      scan.walk(cursor);
    }
    return scan;
  }

  private void walk(SegmentCursor cursor) {
    sizeBytes = Math.max(cursor.sizeBytes(), SegmentLayout.FRAMES_START);
    long corruptionStart = -1;
    while (true) {
      switch (cursor.step(sizeBytes, frame -> true)) {
        case FRAME -> {
          if (corruptionStart >= 0) {
            corruptions.add(
                new Corruption(
                    corruptionStart, cursor.frameStart(), lastOffset + 1, cursor.frame().offset()));
            corruptionStart = -1;
          }
          add(cursor);
        }
        case CORRUPTION -> corruptionStart = cursor.corruptionStart();
        case END -> {
          if (corruptionStart >= 0) {
            corruptions.add(
                new Corruption(corruptionStart, sizeBytes, lastOffset + 1, lastOffset + 1));
            tornFrameBytes = cursor.tornFrameBytes(corruptionStart);
          }
          return;
        }
      }
    }
  }

  private void add(SegmentCursor cursor) {
    FrameHeader frame = cursor.frame();
    if (!frame.isMark()) {
      aboveWatermark.add(new IntactFrame(frame.offset(), cursor.frameStart(), cursor.position()));
      lastOffset = frame.offset();
    }
    raiseWatermark(frame.durableOffset());
  }

  private void raiseWatermark(long durableOffset) {
    watermark = Math.max(watermark, durableOffset);
    while (!aboveWatermark.isEmpty() && aboveWatermark.getFirst().offset() < watermark) {
      IntactFrame below = aboveWatermark.removeFirst();
      lastOffsetBelow = below.offset();
      endOfLastBelow = below.end();
    }
  }

  /** The offset below which everything was durable. */
  long watermark() {
    return watermark;
  }

  /** The byte position up to which the segment is valid. */
  long cutPosition() {
    if (lastOffsetBelow == watermark - 1) {
      return endOfLastBelow;
    }
    return aboveWatermark.isEmpty() ? sizeBytes : aboveWatermark.getFirst().start();
  }

  /** Holes in acknowledged data. */
  List<Corruption> corruption() {
    long cut = cutPosition();
    return corruptions.stream().filter(corruption -> corruption.start() < cut).toList();
  }

  /**
   * The remaining bytes of unacknowledged frames. After the last intact frame only the first torn
   * frame counts, because later bytes may be old content of a reused file.
   */
  long tornBytes() {
    long cut = cutPosition();
    return corruptions.stream()
        .filter(corruption -> corruption.start() >= cut)
        .mapToLong(corruption ->
            corruption.end() == sizeBytes ? tornFrameBytes : corruption.end() - corruption.start())
        .sum();
  }

  /** Offset after the last intact frame. */
  long endOffset() {
    return Math.max(watermark, lastOffset + 1);
  }

  /** The byte position after the last intact frame, whether below or above the watermark. */
  long endPosition() {
    return aboveWatermark.isEmpty() ? cutPosition() : aboveWatermark.getLast().end();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** Visits the intact frames at or above the watermark, in order. */
  void forEachSurvivor(SurvivorVisitor visitor) throws java.io.IOException {
    if (aboveWatermark.isEmpty()) {
      return;
    }
    try (SegmentCursor cursor = new SegmentCursor(path, header)) {
      while (true) {
        SegmentCursor.Step step = cursor.step(sizeBytes, frame -> frame.offset() >= watermark);
        if (step == SegmentCursor.Step.END) {
          return;
        }
        PendingAppend survivor = step == SegmentCursor.Step.FRAME ? survivor(cursor) : null;
        if (survivor != null) {
          visitor.visit(survivor, cursor.frame().offset());
        }
      }
    }
  }

  private @Nullable PendingAppend survivor(SegmentCursor cursor) {
    FrameHeader frame = cursor.frame();
    if (frame.kind() == null || frame.offset() < watermark) {
      return null;
    }
    int start = cursor.storedStart();
    return new PendingAppend(
        frame.kind(),
        frame.tenant(),
        frame.receivedUnixNanos(),
        frame.formatVersion(),
        frame.requestId(),
        Arrays.copyOfRange(cursor.stored(), start, start + frame.storedLength()),
        0,
        frame.storedLength(),
        frame.payloadLength(),
        frame.payloadCrc(),
        frame.isCompressed(),
        null,
        _ -> {});
  }

  /** Receives a frame that must be written again. */
  interface SurvivorVisitor {
    void visit(PendingAppend frame, long offset) throws java.io.IOException;
  }
}
