package io.heliograph.storage.partition.maintenance;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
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
 * Edited copies of a live partition's pages, without the deleted rows. One thread writes them next
 * to the partition, and the partition's thread installs them with {@link #replaceIn}.
 */
public final class EditedPages implements Closeable {

  /** The suffix of the directory. Startup deletes it if a crash left it behind. */
  private static final String SUFFIX = ".edited" + PartitionFiles.DROPPED_SUFFIX;

  /**
   * The batch size in page bytes. It is limited because installing blocks the partition's thread.
   */
  private static final long BYTES_MAX = 32L << 20;

  private final LivePartition pages;

  /** The original pages, including those with no remaining rows. */
  private final List<PageAddress> old;

  private final long deletedRows;

  private EditedPages(LivePartition pages, PageEdits edits) {
    this.pages = pages;
    this.old = List.copyOf(edits.pages());
    this.deletedRows = edits.deletedRows();
  }

  /** The pages of frames below an offset that may contain rows to delete. */
  public static List<PageAddress> candidates(
      PartitionReader reader, PageEdit edit, long belowOffset) {
    return PageEdits.candidates(reader, edit, belowOffset);
  }

  /**
   * Edits one batch of pages; returns empty if no remaining page has rows to delete.
   *
   * @param reader a reader of a commit that contains the pages, retained by the caller
   * @param remaining the candidate pages; each is removed once it has been examined
   */
  public static Optional<EditedPages> write(
      PartitionReader reader, Queue<PageAddress> remaining, PageEdit edit) {
    PageEdits edits = new PageEdits(reader, edit);
    long bytes = 0;
    while (!remaining.isEmpty() && bytes < BYTES_MAX) {
      PageAddress page = remaining.remove();
      edits.scan(page);
      bytes += edits.pages().contains(page) ? page.length() : 0;
    }
    return edits.pages().isEmpty() ? Optional.empty() : Optional.of(write(reader, edits));
  }

  private static EditedPages write(PartitionReader reader, PageEdits edits) {
    Path directory = reader.directory();
    Path sibling = directory.resolveSibling(directory.getFileName() + SUFFIX);
    try {
      FileLinks.deleteTree(sibling);
      LivePartition written = LivePartition.createAt(sibling, reader.id());
      try {
        edits.write(written);
        written.commit(reader.state().endOffset(), reader.state().frames(), false);
        return new EditedPages(written, edits);
      } catch (RuntimeException e) {
        written.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot write temporary pages for a deletion: " + sibling, e);
    }
  }

  /** Replaces the old pages with the edited ones; see {@link LivePartition#replace}. */
  public void replaceIn(LivePartition partition) {
    partition.replace(old, pages.reader());
  }

  public long deletedRows() {
    return deletedRows;
  }

  /** Deletes the temporary files. */
  @Override
  public void close() {
    try {
      pages.close();
      FileLinks.deleteTree(pages.directory());
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot delete temporary pages for a deletion: " + pages.directory(), e);
    }
  }
}
