package io.heliograph.testkit.release;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks names that other programs depend on, and their meanings, such as a setting and its
 * default. A release's file has one {@code NAME | MEANING} line per name.
 */
public final class ReleasedNames {

  private static final String SEPARATOR = " | ";

  private ReleasedNames() {}

  /**
   * Returns one message for each released name that is now missing or has a different meaning. New
   * names are allowed.
   *
   * @param file the file name within each release's directory
   */
  public static List<String> lost(String file, SortedMap<String, String> present)
      throws IOException {
    List<String> lost = new ArrayList<>();
    for (Path released : Releases.files(file, text(present))) {
      lost.addAll(lost(Releases.of(released), read(released), present));
    }
    return lost;
  }

  /** Returns the missing or changed names for one release. */
  public static List<String> lost(
      String release, SortedMap<String, String> released, Map<String, String> present) {
    List<String> lost = new ArrayList<>();
    released.forEach((name, meaning) -> {
      String current = present.get(name);
      if (current == null) {
        lost.add(name + ": missing (expected: as in release " + release + ")");
      } else if (!current.equals(meaning)) {
        lost.add(
            "%s: '%s' (expected: '%s', as in release %s)"
                .formatted(name, current, meaning, release));
      }
    });
    return lost;
  }

  private static byte[] text(SortedMap<String, String> names) {
    return names.entrySet().stream()
        .map(name ->
            name.getValue().isEmpty() ? name.getKey() : name.getKey() + SEPARATOR + name.getValue())
        .collect(Collectors.joining("\n", "", "\n"))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static SortedMap<String, String> read(Path file) throws IOException {
    SortedMap<String, String> names = new TreeMap<>();
    for (String line : Files.readAllLines(file)) {
      int end = line.indexOf(SEPARATOR);
      names.put(
          end < 0 ? line : line.substring(0, end),
          end < 0 ? "" : line.substring(end + SEPARATOR.length()));
    }
    return names;
  }
}
