package io.heliograph.testkit;

import java.nio.file.Files;
import java.nio.file.Path;
import org.opentest4j.TestAbortedException;

/**
 * Other projects' conformance suites and data sets, which are not in the repository.
 * CONTRIBUTING.md lists their sources.
 */
public final class ThirdPartyData {

  /** System property with the directory that holds them. */
  public static final String PROPERTY = "heliograph.test.thirdParty";

  private ThirdPartyData() {}

  /**
   * Resolves {@code path} against that directory. Skips the calling test if none was given, or if a
   * data set is missing, because some have no public source. Fails it if a conformance suite is
   * missing.
   */
  public static Path resolve(String path) {
    String directory = System.getProperty(PROPERTY, "");
    if (directory.isEmpty()) {
      throw new TestAbortedException("no third-party data; pass --third-party DIR");
    }
    Path resolved = Path.of(directory, path);
    if (!Files.exists(resolved)) {
      String problem = resolved + " is missing; CONTRIBUTING.md names its source";
      throw path.startsWith("data/")
          ? new TestAbortedException(problem)
          : new IllegalStateException(problem);
    }
    return resolved;
  }
}
