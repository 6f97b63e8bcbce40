package io.heliograph.storage.partition.maintenance;

import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Pages of a live partition without the rows that are being deleted: written beside it by one
 * thread, and taken over by the partition's own with {@link #replaceIn}.
 */
public final class EditedPages implements Closeable {

  /** Ending of the directory, which a start deletes if a crash left it. */
  private static final String SUFFIX = ".edited" + PartitionFiles.DROPPED_SUFFIX;

  /** Bytes of pages after which the partition's thread is to take them over: that holds it up. */
  private static final long BYTES_MAX = 32L << 20;

  private final LivePartition pages;

  /** The pages as they were, including any that keep no row. */
  private final List<PageAddress> old;

  private final long deletedRows;

  private EditedPages(LivePartition pages, PageEdits edits) {
    this.pages = pages;
    this.old = List.copyOf(edits.pages());
    this.deletedRows = edits.deletedRows();
  }

  /** The pages that can have such rows, of frames below an offset. */
  public static List<PageAddress> candidates(
      PartitionReader reader, PageEdit edit, long belowOffset) {
    return PageEdits.candidates(reader, edit, belowOffset);
  }

  /**
   * Edits pages, as many as should be taken over at once; empty if no remaining page loses a row.
   *
   * @param reader of a commit that has the pages, retained by the caller
   * @param left candidates; each is removed once it was looked at
   */
  public static Optional<EditedPages> write(
      PartitionReader reader, Queue<PageAddress> left, PageEdit edit) {
    PageEdits edits = new PageEdits(reader, edit);
    long bytes = 0;
    while (!left.isEmpty() && bytes < BYTES_MAX) {
      PageAddress page = left.remove();
      edits.look(page);
      bytes += edits.pages().contains(page) ? page.length() : 0;
    }
    return edits.pages().isEmpty() ? Optional.empty() : Optional.of(write(reader, edits));
  }

  private static EditedPages write(PartitionReader reader, PageEdits edits) {
    Path directory = reader.directory();
    Path beside = directory.resolveSibling(directory.getFileName() + SUFFIX);
    try {
      FileLinks.deleteTree(beside);
      LivePartition written = LivePartition.createAt(beside, reader.id());
      try {
        edits.write(written);
        written.commit(reader.state().endOffset(), reader.state().frames(), false);
        return new EditedPages(written, edits);
      } catch (RuntimeException e) {
        written.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot write: " + beside, e);
    }
  }

  /** Puts the edited pages in the place of the old ones, as {@link LivePartition#replace} says. */
  public void replaceIn(LivePartition partition) {
    partition.replace(old, pages.reader());
  }

  public long deletedRows() {
    return deletedRows;
  }

  /** Deletes what was written. */
  @Override
  public void close() {
    try {
      pages.close();
      FileLinks.deleteTree(pages.directory());
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete: " + pages.directory(), e);
    }
  }
}
