package io.heliograph.alerting.rulefile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** File name glob patterns, with the wildcards {@code *}, {@code ?} and {@code [a-z]}. */
public final class FilePattern {

  private FilePattern() {}

  /** Whether a string is a glob pattern rather than a plain path. */
  public static boolean isPattern(String text) {
    return text.matches(".*[*?\\[{].*");
  }

  /**
   * Returns the matching files, sorted by name. Follows symbolic links, and omits directories.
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
    return found.stream().filter(file -> !Files.isDirectory(file)).toList();
  }

  private static List<Path> children(Path parent, String name) {
    if (Files.exists(parent) && !Files.isDirectory(parent)) {
      return List.of();
    }
    if (!isPattern(name)) {
      // A path that cannot be looked up is kept, so that reading it reports the reason.
      Path child = parent.resolve(name);
      return Files.notExists(child) ? List.of() : List.of(child);
    }
    try (DirectoryStream<Path> children = Files.newDirectoryStream(parent, name)) {
      List<Path> sorted = new ArrayList<>();
      children.forEach(sorted::add);
      sorted.removeIf(FilePattern::belongsToVolume);
      sorted.sort(null);
      return Collections.unmodifiableList(sorted);
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A mounted ConfigMap has each file three times: as {@code a.yml}, {@code ..data/a.yml} and
   * {@code ..TIMESTAMP/a.yml}. Only root can read a volume's {@code lost+found}.
   */
  private static boolean belongsToVolume(Path entry) {
    String name = String.valueOf(entry.getFileName());
    return name.startsWith("..") || name.equals("lost+found");
  }
}
