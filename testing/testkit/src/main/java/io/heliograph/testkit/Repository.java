package io.heliograph.testkit;

import java.nio.file.Files;
import java.nio.file.Path;

/** Locates files of the repository from a test, whichever module it runs in. */
public final class Repository {

  private Repository() {}

  /** Resolves {@code path} against the repository's root. */
  public static Path resolve(String path) {
    Path start = Path.of("").toAbsolutePath();
    for (Path directory = start; directory != null; directory = directory.getParent()) {
      if (Files.exists(directory.resolve("mvnw"))) {
        return directory.resolve(path);
      }
    }
    throw new IllegalStateException("no repository contains " + start + "; run tests in a clone");
  }
}
