package io.heliograph.storage.partition.maintenance;

import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes partitions anew without some of their rows. Pages that keep all rows are copied as they
 * are, with their terms and tallies. The new partition is complete, sealed and durable beside the
 * old one, until it is given its place.
 */
public final class PartitionRewriter {

  private PartitionRewriter() {}

  /**
   * Writes a partition without the rows that {@code edit} names, unless it has none of them; {@link
   * SealedPartition#replaceByRewritten} gives it its place.
   *
   * @param old stays open meanwhile
   * @param belowOffset rows of later frames stay; no page has both
   * @return rows that the new one lacks; 0 if there is no new one
   * @throws io.heliograph.storage.file.CorruptFileException if the old one is damaged
   */
  public static long rewrite(
      SealedPartition old, PageEdit edit, long belowOffset, long nowUnixNanos) {
    return rewrite(old, old.reader().directory(), edit, belowOffset, nowUnixNanos);
  }

  /**
   * @param place of the partition that the new one is to replace
   */
  static long rewrite(
      SealedPartition old, Path place, PageEdit edit, long belowOffset, long nowUnixNanos) {
    PageEdits edits = new PageEdits(old.reader(), edit);
    PageEdits.candidates(old.reader(), edit, belowOffset).forEach(edits::look);
    if (!edits.pages().isEmpty()) {
      PartitionManifest manifest = old.manifest();
      write(old.reader(), place, edits, manifest.signal(), manifest.tenant(), nowUnixNanos);
    }
    return edits.deletedRows();
  }

  /**
   * Whether {@link #rewrite} would write a partition; reads pages until one has such a row.
   *
   * @param progress is run before each page, and may throw to end the search
   */
  public static boolean hasRows(
      PartitionReader partition, PageEdit edit, long belowOffset, Runnable progress) {
    PageEdits edits = new PageEdits(partition, edit);
    for (PageAddress page : PageEdits.candidates(partition, edit, belowOffset)) {
      progress.run();
      edits.look(page);
      if (edits.deletedRows() > 0) {
        return true;
      }
    }
    return false;
  }

  /** Writes a closed partition without the pages that were removed from it. */
  static void compact(PartitionReader closed, String signal, String tenant, long nowUnixNanos) {
    write(closed, closed.directory(), null, signal, tenant, nowUnixNanos);
  }

  private static void write(
      PartitionReader old,
      Path place,
      @Nullable PageEdits edits,
      String signal,
      String tenant,
      long nowUnixNanos) {
    Path directory = PartitionFiles.rewritten(place);
    try {
      FileLinks.deleteTree(directory);
      LivePartition partition = LivePartition.createAt(directory, old.id());
      try (partition) {
        List<PageAddress> copied = new ArrayList<>(old.pages());
        if (edits != null) {
          edits.write(partition);
          copied.removeIf(edits.pages()::contains);
        }
        partition.appendAll(old, copied);
        partition.commit(old.state().endOffset(), old.state().frames(), true);
        PartitionSealer.seal(partition, signal, tenant, nowUnixNanos).close();
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot rewrite: " + place, e);
    }
  }

  /** Deletes a partition that was written anew and isn't wanted any more. */
  public static void discard(SealedPartition old) {
    Path rewritten = PartitionFiles.rewritten(old.reader().directory());
    try {
      if (Files.exists(rewritten)) {
        PartitionFiles.drop(rewritten);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete: " + rewritten, e);
    }
  }
}
