package io.heliograph.cluster.snapshot;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * The staging area for a downloaded snapshot, and its installation in the data directory. One
 * rename is the commit point: after a crash before it, startup discards the download; after it,
 * startup completes the installation. Confined to the thread that has locked the directory.
 */
public final class Staging {

  private static final String INCOMPLETE = "fetching";
  private static final String COMPLETE = "fetched";

  private final Path root;

  /** Creates the staging area of the data directory {@code root}. */
  public Staging(Path root) {
    this.root = root;
  }

  /** Finishes a fetch that was complete when the process ended, and discards any other. */
  public void recover() throws IOException {
    discard();
    if (isComplete()) {
      // A killed process may not have fsynced the rename.
      DurableFiles.forceDirectory(root);
      moveIntoPlace();
    }
  }

  /** Whether a complete snapshot is waiting to be installed. */
  public boolean isComplete() {
    return Files.isDirectory(root.resolve(COMPLETE));
  }

  /** Creates an empty directory to fetch into. */
  public Path begin() throws IOException {
    discard();
    return Files.createDirectory(root.resolve(INCOMPLETE));
  }

  /** Deletes an incomplete download. */
  public void discard() throws IOException {
    FileLinks.deleteTree(root.resolve(INCOMPLETE));
  }

  /** Installs the fetched files, which must be fsynced, replacing any with the same names. */
  public void commit() throws IOException {
    forceDirectories(root.resolve(INCOMPLETE));
    Files.move(root.resolve(INCOMPLETE), root.resolve(COMPLETE), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.forceDirectory(root);
    moveIntoPlace();
  }

  private static void forceDirectories(Path directory) throws IOException {
    for (Path child : FileLinks.children(directory)) {
      if (Files.isDirectory(child)) {
        forceDirectories(child);
      }
    }
    DurableFiles.forceDirectory(directory);
  }

  private void moveIntoPlace() throws IOException {
    Path complete = root.resolve(COMPLETE);
    for (Path part : FileLinks.children(complete)) {
      Path target = root.resolve(part.getFileName().toString());
      FileLinks.deleteTree(target);
      Files.move(part, target, StandardCopyOption.ATOMIC_MOVE);
      DurableFiles.forceDirectory(root);
      DurableFiles.forceDirectory(complete);
    }
    Files.delete(complete);
    DurableFiles.forceDirectory(root);
  }
}
