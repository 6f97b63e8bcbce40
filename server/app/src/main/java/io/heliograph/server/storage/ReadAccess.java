package io.heliograph.server.storage;

import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.FileLinks;
import io.heliograph.server.config.ConfigException;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Finds stored files that this process may not read, which a verifier would count as corrupt. */
public final class ReadAccess {

  private ReadAccess() {}

  /**
   * Checks the subdirectories of a data directory. Its own files include keys and tokens, which
   * only the server's user needs to read.
   *
   * @throws ConfigException that names the first such file, and the reason
   */
  public static void require(Path root) {
    try {
      for (Path child : FileLinks.children(root)) {
        if (Files.isDirectory(child)) {
          check(child);
        }
      }
    } catch (NoSuchFileException e) {
      // The verifier reports missing files.
    } catch (IOException e) {
      throw new ConfigException(FileErrors.describe("nothing was verified", e));
    }
  }

  private static void check(Path path) throws IOException {
    if (path.endsWith("lost+found") || Files.notExists(path)) {
      return;
    }
    path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
    if (Files.isDirectory(path)) {
      for (Path child : FileLinks.children(path)) {
        check(child);
      }
    }
  }
}
