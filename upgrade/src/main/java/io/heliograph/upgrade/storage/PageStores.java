package io.heliograph.upgrade.storage;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The stores that keep their rows in partitions. */
final class PageStores {

  private PageStores() {}

  /** Their directories, or those beside them whose names have a suffix, as far as they exist. */
  static List<Path> in(Path dataDirectory, String suffix) {
    return Stream.of("traces", "logs", "profiles")
        .map(store -> dataDirectory.resolve(store + suffix))
        .filter(Files::isDirectory)
        .toList();
  }
}
