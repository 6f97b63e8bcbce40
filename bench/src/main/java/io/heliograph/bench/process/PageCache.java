package io.heliograph.bench.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** The operating system's page cache. */
public final class PageCache {

  private PageCache() {}

  /** Reads a directory's files into the page cache. */
  public static void load(Path directory) throws IOException {
    for (Path file : DirectoryTree.files(directory)) {
      try {
        Files.copy(file, OutputStream.nullOutputStream());
      } catch (NoSuchFileException e) {
        // A running server has merged the file into another.
      }
    }
  }
}
