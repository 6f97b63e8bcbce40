package io.heliograph.server.blocking;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.stream.Collectors;

/** The blocking calls that were reviewed and are allowed. Their files give the reasons. */
final class Exemptions {

  /** Names of classes. */
  static final Set<String> SHORT_LOCKS = read("short-locks.txt");

  /** Names of methods, each after that of its class. */
  static final Set<String> FIRST_USE_CALLS = read("first-use-calls.txt");

  private Exemptions() {}

  private static Set<String> read(String file) {
    try {
      return Resources.readLines(Resources.getResource(file), UTF_8).stream()
          .filter(line -> !line.isBlank() && !line.startsWith("#"))
          .map(line -> "io.heliograph." + line.split(" ")[0])
          .collect(Collectors.toUnmodifiableSet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
