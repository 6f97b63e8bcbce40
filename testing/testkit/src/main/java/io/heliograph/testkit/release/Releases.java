package io.heliograph.testkit.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A module's files for each release: a directory with the name of the release, which is its tag or
 * commit. Files there are written once, by a test run with {@code -Dheliograph.test.release}.
 */
public final class Releases {

  /** System property with the name of a release that is to be added. */
  public static final String PROPERTY = "heliograph.test.release";

  /** Tests run in their module's directory. */
  private static final Path ROOT = Path.of("src", "test", "resources", "released");

  private Releases() {}

  /**
   * A file of every release.
   *
   * @param present what the file has in the sources as they are; written if a release is to be
   *     added
   */
  public static List<Path> files(String name, byte[] present) throws IOException {
    String added = System.getProperty(PROPERTY, "");
    if (!added.isEmpty()) {
      Path file = ROOT.resolve(added).resolve(name);
      Files.createDirectories(file.getParent());
      Files.write(file, present);
    }
    try (Stream<Path> releases = Files.list(ROOT)) {
      List<Path> files =
          releases.map(release -> release.resolve(name)).filter(Files::exists).sorted().toList();
      if (files.isEmpty()) {
        throw new IllegalStateException(ROOT + ": no " + name + " (expected: one of each release)");
      }
      return files;
    }
  }

  /** The release that a file is of. */
  public static String of(Path file) {
    return String.valueOf(file.getName(file.getNameCount() - 2));
  }
}
