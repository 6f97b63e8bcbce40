package io.heliograph.base.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Keeps the files that were taken out of use. Only an operator deletes them. */
public final class ReplacedFiles {

  /** Their directory in the data directory. */
  public static final String DIRECTORY = "replaced";

  private ReplacedFiles() {}

  /** Moves a file or subdirectory, if it exists, to the same place below {@link #DIRECTORY}. */
  public static Optional<Path> moveAside(Path root, Path part) throws IOException {
    if (!Files.exists(part)) {
      return Optional.empty();
    }
    Path first = root.resolve(DIRECTORY).resolve(root.relativize(part));
    Path target = first;
    for (int copy = 2; Files.exists(target); copy++) {
      target = first.resolveSibling(first.getFileName() + "." + copy);
    }
    DurableFiles.createDirectories(target.resolveSibling(""));
    Files.move(part, target);
    DurableFiles.forceDirectory(target.resolveSibling(""));
    DurableFiles.forceDirectory(part.toAbsolutePath().resolveSibling(""));
    return Optional.of(target);
  }
}
