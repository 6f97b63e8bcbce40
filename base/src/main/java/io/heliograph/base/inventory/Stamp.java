package io.heliograph.base.inventory;

import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The attributes of a file, or of all files in a directory, that change with their content.
 * Immutable.
 */
record Stamp(Map<Path, List<?>> files) {

  /** Has no files if the path is missing. */
  static Stamp of(Path path) throws IOException {
    Map<Path, List<?>> files = new HashMap<>();
    add(path, files);
    return new Stamp(files);
  }

  private static void add(Path path, Map<Path, List<?>> files) throws IOException {
    try {
      BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
      if (file.isDirectory()) {
        for (Path child : FileLinks.children(path)) {
          add(child, files);
        }
      } else {
        files.put(
            path, List.of(file.size(), file.lastModifiedTime(), String.valueOf(file.fileKey())));
      }
    } catch (NoSuchFileException e) {
      // A missing file has no attributes.
    }
  }
}
