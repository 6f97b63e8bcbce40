package io.heliograph.server.config;

import io.heliograph.base.encoding.Checksum;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;

/** The version of this build. */
public final class Version {

  /** The version from the jar's manifest; "development" where there is no jar. */
  public static final String TEXT = read();

  private Version() {}

  private static String read() {
    String version = Version.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  /** The version plus a checksum of the program's jars, which distinguishes builds of a version. */
  public static String build() {
    int checksum = 0;
    for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
      String name = new File(entry).getName();
      if (name.startsWith("heliograph-") && name.endsWith(".jar")) {
        checksum = 31 * checksum + checksum(Path.of(entry));
      }
    }
    return TEXT + "-" + HexFormat.of().toHexDigits(checksum);
  }

  private static int checksum(Path jar) {
    try {
      byte[] bytes = Files.readAllBytes(jar);
      return Checksum.of(bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the server JAR file: " + jar, e);
    }
  }
}
