package io.heliograph.ingestlog.file.chain;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.inventory.Content;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Finding;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.inventory.Probe;
import io.heliograph.base.inventory.Revision;
import io.heliograph.ingestlog.file.segment.SegmentBytes;
import io.heliograph.ingestlog.file.segment.SegmentHeader;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Checks a segment against its entry in the inventory. Stateless.
 *
 * <p>A reused file has its full size from the start, so the size does not reveal an older copy. The
 * revision therefore also has the position of a recent frame, which must begin with the segment's
 * marker.
 */
public final class SegmentProbe implements Probe {

  static Entry entryOf(Segment segment) {
    Revision revision = new Revision(segment.durablePosition(), segment.lastGroupPosition());
    return Entry.data(segment.path(), revision, segment.endOffset(), Content.NONE);
  }

  @Override
  public Revision revisionOf(Entry entry) throws IOException {
    Path path = entry.path();
    long marker = headerOf(path).marker();
    long position = entry.revision().edits();
    boolean isWhole =
        Files.size(path) >= entry.revision().extent()
            && (position == 0
                || SegmentBytes.read(path, position, position + Long.BYTES)
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .getLong(0)
                    == marker);
    return isWhole ? entry.revision() : Revision.of(0);
  }

  private static SegmentHeader headerOf(Path path) throws IOException {
    return SegmentLayout.decode(path, SegmentBytes.read(path, 0, SegmentLayout.FRAMES_START));
  }

  /**
   * The findings about segments that may have had a frame from an offset on. That is ruled out only
   * by a later segment that begins at or before the offset.
   */
  public static List<Finding> lostFrom(long offset, Inventory inventory, Path directory)
      throws IOException {
    String firstNeeded = "";
    for (Path path :
        Files.isDirectory(directory) ? FileLinks.children(directory) : List.<Path>of()) {
      if (path.toString().endsWith(SegmentLayout.FILE_SUFFIX) && beginsBy(offset, path)) {
        firstNeeded = path.toString();
      }
    }
    String first = firstNeeded;
    return inventory.findings().stream()
        .filter(finding -> finding.path().toString().compareTo(first) >= 0)
        .toList();
  }

  private static boolean beginsBy(long offset, Path segment) throws IOException {
    try {
      return headerOf(segment).baseOffset() <= offset;
    } catch (CorruptFileException e) {
      return false;
    }
  }
}
