package io.heliograph.archive;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes a data directory from its file copies. An empty file has its own creation time in
 * its name, and a copy of it has another. A block copy of a volume is not recognized, and neither
 * is a copy that preserves the creation time.
 */
public final class DirectoryIdentity {

  public static final String FILE_PREFIX = "created-";

  private static final Logger LOG = LoggerFactory.getLogger(DirectoryIdentity.class);

  private DirectoryIdentity() {}

  /** False for the directory of a release that did not record its identity. */
  static boolean isCopy(Path root) throws IOException {
    for (Path file : files(root)) {
      if (!file.equals(properPath(file))) {
        return true;
      }
    }
    return false;
  }

  /** Makes a directory an original. */
  static void record(Path root) {
    try {
      List<Path> files = files(root);
      if (files.isEmpty() || isCopy(root)) {
        for (Path file : files) {
          Files.delete(file);
        }
        Path file = root.resolve("created" + DurableFiles.TEMPORARY_SUFFIX);
        Files.deleteIfExists(file);
        Files.move(Files.createFile(file), properPath(file), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(root);
      }
    } catch (IOException e) {
      // A server must be able to start on a full disk.
      LOG.warn("cannot record the identity of {}; the next start retries", root, e);
    }
  }

  private static List<Path> files(Path root) throws IOException {
    return FileLinks.children(root).stream()
        .filter(file -> file.getFileName().toString().startsWith(FILE_PREFIX))
        .toList();
  }

  private static Path properPath(Path file) throws IOException {
    return file.resolveSibling(
        FILE_PREFIX
            + Files.readAttributes(file, BasicFileAttributes.class).creationTime().toMillis());
  }
}
