package io.heliograph.metricstore.block;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Marks the blocks that the store itself has left out of its manifest: new ones until it lists
 * them, and replaced ones until they are deleted.
 *
 * <p>A block that is merely absent from the manifest may be the only copy of its points, for
 * example under an older manifest. So a start deletes such a block only if it has a mark: an empty
 * file such as {@code 1f.block.unlisted.tmp}, which is durable before the block is unlisted.
 */
public final class UnlistedBlocks {

  private static final String SUFFIX = ".unlisted" + DurableFiles.TEMPORARY_SUFFIX;

  private UnlistedBlocks() {}

  /** Durably marks those of the blocks that exist or are being written. */
  public static void mark(Collection<Path> blocks) throws IOException {
    Set<Path> directories = new HashSet<>();
    for (Path block : blocks) {
      Path directory = requireNonNull(block.toAbsolutePath().getParent());
      if (Files.isDirectory(directory) && !isMarked(block)) {
        Files.createFile(markOf(block));
        directories.add(directory);
      }
    }
    for (Path directory : directories) {
      DurableFiles.forceDirectory(directory);
    }
  }

  public static boolean isMarked(Path block) {
    return Files.exists(markOf(block));
  }

  /** Removes the mark of a block that the manifest now lists. */
  public static void unmark(Path block) throws IOException {
    Files.deleteIfExists(markOf(block));
  }

  /** Deletes a block, and then its mark. */
  public static void delete(Path block) throws IOException {
    if (Files.deleteIfExists(block)) {
      DurableFiles.forceDirectory(requireNonNull(block.toAbsolutePath().getParent()));
    }
    unmark(block);
  }

  private static Path markOf(Path block) {
    return block.resolveSibling(block.getFileName() + SUFFIX);
  }
}
