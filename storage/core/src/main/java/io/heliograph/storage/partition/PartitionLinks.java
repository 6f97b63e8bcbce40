package io.heliograph.storage.partition;

import io.heliograph.base.file.FileLinks;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;

/**
 * Hard-links the files of a partition into a snapshot, even while the partition is sealed, replaced
 * or dropped concurrently. After an {@link IOException} the links are unusable.
 */
public final class PartitionLinks {

  /*
   * A renamed directory never gets its name back. If the first linked file is still current after
   * the last one is linked, all files therefore come from the same directory. Lucene only opens the
   * links, because it creates missing directories and could take the name that a rewritten
   * partition is about to get.
   */

  private PartitionLinks() {}

  /** Links a sealed partition unless it is already linked. Returns false if it is not sealed. */
  public static boolean linkSealed(Path directory, FileLinks links) throws IOException {
    Path manifest = directory.resolve(PartitionManifest.FILE_NAME);
    if (links.isCurrent(manifest)) {
      return true;
    }
    links.discard(directory);
    if (!SealedPartition.isSealed(directory)) {
      return false;
    }
    try {
      links.link(manifest);
      for (PartitionManifest.FileEntry file :
          SealedPartition.readManifest(links.linkOf(directory)).files()) {
        links.link(directory.resolve(file.name()));
      }
      requireCurrent(manifest, links);
      return true;
    } catch (IOException e) {
      links.discard(directory);
      throw e;
    }
  }

  /** Links all files of an unsealed partition; {@link #keepLastCommit} must follow. */
  public static void linkUnsealed(Path directory, FileLinks links) throws IOException {
    Path pages = directory.resolve(PageFileLayout.FILE_NAME);
    links.link(pages);
    for (Path file : FileLinks.children(directory.resolve(LivePartition.INDEX))) {
      links.linkIfPresent(file);
    }
    requireCurrent(pages, links);
  }

  /**
   * Reduces the links to the last commit: its index files, which never change, and its pages, which
   * a rollback does not truncate.
   *
   * @throws IOException if a merge finished during linking, so that the linked commit is incomplete
   */
  public static void keepLastCommit(Path directory, FileLinks links) throws IOException {
    Path index = links.linkOf(directory.resolve(LivePartition.INDEX));
    Collection<String> committed = PageIndexReader.filesOfLastCommit(index);
    for (String name : committed) {
      if (!Files.exists(index.resolve(name))) {
        throw new NoSuchFileException(index.resolve(name).toString());
      }
    }
    for (Path file : FileLinks.children(index)) {
      if (!committed.contains(file.getFileName().toString())) {
        Files.delete(file);
      }
    }
    PartitionState state = PartitionState.ofUserData(index, PageIndexReader.lastCommit(index));
    links.limit(directory.resolve(PageFileLayout.FILE_NAME), state.pageFileLength());
  }

  private static void requireCurrent(Path file, FileLinks links) throws IOException {
    if (!links.isCurrent(file)) {
      throw new NoSuchFileException(
          file.toString(), null, "file was replaced while its hard link was being created");
    }
  }
}
