package io.heliograph.storage.partition.maintenance;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.DecodeMeter;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PageSink;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.SealedPartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Rewrites partitions without their deleted rows. Unaffected pages are copied unchanged, with their
 * terms and tallies. The new partition is written next to the old one, and is sealed and durable
 * before it replaces it.
 */
public final class PartitionRewriter {

  private PartitionRewriter() {}

  /**
   * Whether a partition has a row to delete. Reads pages until it finds one.
   *
   * @param progress runs before each page, and may throw to cancel the search
   */
  static boolean hasRows(
      PartitionReader partition, PageEdit edit, long belowOffset, Runnable progress) {
    PageEdits edits = new PageEdits(partition, edit);
    for (PageAddress page : PageEdits.candidates(partition, edit, belowOffset)) {
      progress.run();
      edits.scan(page);
      if (edits.deletedRows() > 0) {
        return true;
      }
    }
    return false;
  }

  /** Writes a closed partition without the pages that were removed from it. */
  static void compact(PartitionReader closed, String signal, String tenant, long nowUnixNanos) {
    write(
        closed,
        PartitionFiles.rewritten(closed.directory()),
        Set.of(),
        _ -> {},
        partition -> PartitionSealer.seal(partition, signal, tenant, nowUnixNanos));
  }

  /**
   * Writes a new partition into a directory, replacing anything there.
   *
   * @param edited the pages that are not copied
   * @param edits adds their replacements
   */
  static void write(
      PartitionReader old,
      Path directory,
      Set<PageAddress> edited,
      Consumer<LivePartition> edits,
      Function<LivePartition, SealedPartition> sealer) {
    try {
      FileLinks.deleteTree(directory);
      LivePartition partition = LivePartition.createAt(directory, old.id());
      try (partition) {
        List<PageAddress> copied = new ArrayList<>(old.pages());
        edits.accept(partition);
        copied.removeIf(edited::contains);
        partition.appendAll(old, copied);
        partition.commit(old.state().endOffset(), old.state().frames(), true);
        sealer.apply(partition).close();
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot rewrite partition: " + old.directory(), e);
    }
  }

  /**
   * Writes a new partition with the same rows, in which each group has its own pages.
   *
   * @param progress runs before each page is read, and may throw to cancel
   */
  public static void merge(
      PartitionReader old,
      Path directory,
      List<PageGroup> groups,
      Function<PageSink, PageMerger> mergers,
      Runnable progress,
      Function<LivePartition, SealedPartition> sealer) {
    write(
        old,
        directory,
        groups.stream().flatMap(group -> group.pages().stream()).collect(Collectors.toSet()),
        target -> {
          try (PageMerger merger = mergers.apply(target.sink())) {
            groups.forEach(group -> merge(old, group, merger, progress));
          }
        },
        merged -> {
          long rows = merged.state().rows();
          checkState(
              rows == old.state().rows(),
              "merged rows: %s (expected: %s)",
              rows,
              old.state().rows());
          return sealer.apply(merged);
        });
  }

  private static void merge(
      PartitionReader old, PageGroup group, PageMerger merger, Runnable progress) {
    for (PageAddress address : group.pages()) {
      progress.run();
      PageReader page = old.open(address, DecodeMeter.NONE);
      merger.add(page, group.rows().apply(page));
    }
    merger.flush();
  }

  /** Deletes a rewritten partition that is no longer needed. */
  public static void discard(SealedPartition old) {
    Path rewritten = PartitionFiles.rewritten(old.reader().directory());
    try {
      if (Files.exists(rewritten)) {
        PartitionFiles.drop(rewritten);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot delete unused rewrite of a partition: " + rewritten, e);
    }
  }
}
