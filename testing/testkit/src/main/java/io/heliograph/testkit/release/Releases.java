package io.heliograph.testkit.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Locates a module's compatibility files. Each release has a directory named after its tag or
 * commit. The files are written once, by a test run with {@code -Dheliograph.test.release}.
 */
public final class Releases {

  /** The system property that names a release to record. */
  public static final String PROPERTY = "heliograph.test.release";

  /** Tests run in their module's directory. */
  private static final Path ROOT = Path.of("src", "test", "resources", "released");

  private Releases() {}

  /**
   * Returns the named file from every release.
   *
   * @param present the file's content for the current sources; written if a release is being
   *     recorded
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

  /** Returns the name of the release that a file belongs to. */
  public static String of(Path file) {
    return String.valueOf(file.getName(file.getNameCount() - 2));
  }
}
