package io.heliograph.storage.partition;

import io.heliograph.storage.file.FileLinks;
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
 * Links the files of a partition into a snapshot while it may be sealed, replaced or dropped. An
 * {@link IOException} leaves links that are of no use.
 */
public final class PartitionLinks {

  /*
   * A directory that has lost its name never gets it back. So if the file that was linked first is
   * still the one of that name after the last, all are of one directory.
   *
   * Lucene is only let at the links: it makes a directory that it does not find, which would take
   * the name that a rewritten partition is about to get.
   */

  private PartitionLinks() {}

  /** Links a partition if it is sealed, unless that has been done; false if it is not sealed. */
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

  /** Links whatever a partition without a manifest has; {@link #keepLastCommit} must follow. */
  public static void linkUnsealed(Path directory, FileLinks links) throws IOException {
    Path pages = directory.resolve(PageFileLayout.FILE_NAME);
    links.link(pages);
    for (Path file : FileLinks.children(directory.resolve(LivePartition.INDEX))) {
      links.linkIfPresent(file);
    }
    requireCurrent(pages, links);
  }

  /**
   * Leaves of those links the files of the last commit, which never change, and the pages that it
   * has, which a roll-back does not cut off.
   *
   * @throws IOException if a merge has ended meanwhile, so that there is no whole commit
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
      throw new NoSuchFileException(file.toString(), null, "replaced while it was linked");
    }
  }
}
