package io.heliograph.alerting.rulefile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** File name glob patterns, with the wildcards {@code *}, {@code ?} and {@code [a-z]}. */
public final class FilePattern {

  private FilePattern() {}

  /** Whether a string is a glob pattern rather than a plain path. */
  public static boolean isPattern(String text) {
    return text.matches(".*[*?\\[{].*");
  }

  /**
   * Returns the matching files, sorted by name.
   *
   * @throws UncheckedIOException if a directory can't be read
   */
  public static List<Path> find(String pattern) {
    Path path = Path.of(pattern);
    Path root = path.getRoot();
    List<Path> found = List.of(root == null ? Path.of("") : root);
    for (Path name : path) {
      List<Path> next = new ArrayList<>();
      found.forEach(parent -> next.addAll(children(parent, name.toString())));
      found = next;
    }
    return found;
  }

  private static List<Path> children(Path parent, String name) {
    if (!isPattern(name)) {
      Path child = parent.resolve(name);
      return Files.exists(child) ? List.of(child) : List.of();
    }
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (DirectoryStream<Path> children = Files.newDirectoryStream(parent, name)) {
      List<Path> sorted = new ArrayList<>();
      children.forEach(sorted::add);
      sorted.sort(null);
      return sorted;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
