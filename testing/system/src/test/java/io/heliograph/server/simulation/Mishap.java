package io.heliograph.server.simulation;

import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** The mistakes that an operator or a cleanup job makes with a file or directory. */
enum Mishap {
  REMOVE,
  /** Truncates a file in place, or removes a directory's content. */
  EMPTY,
  /** Puts an earlier backup of the same path in its place. */
  OLDER_COPY;

  /** Whether this can be done to a path, given its place in the backup. */
  boolean appliesTo(Path older) {
    return this != OLDER_COPY || Files.exists(older);
  }

  void apply(Path path, Path older) throws IOException {
    switch (this) {
      case REMOVE -> remove(path);
      case EMPTY -> {
        if (Files.isDirectory(path)) {
          for (Path child : FileLinks.children(path)) {
            remove(child);
          }
        } else {
          Files.write(path, new byte[0]);
        }
      }
      case OLDER_COPY -> {
        remove(path);
        putBack(older, path);
      }
    }
  }

  /** Puts back what was saved before the mishap, and leaves the files that are newer. */
  void undo(Path path, Path older, Path saved) throws IOException {
    if (this == OLDER_COPY) {
      try (Stream<Path> files = Files.walk(older)) {
        for (Path file : files.map(older::relativize).toList()) {
          if (!Files.exists(saved.resolve(file))) {
            remove(path.resolve(file));
          }
        }
      }
    }
    putBack(saved, path);
  }

  /** A running server may be writing into the directory. */
  private static void remove(Path path) {
    Waits.until(
        "the removal of " + path,
        () -> {
          try {
            FileLinks.deleteTree(path);
            return true;
          } catch (IOException e) {
            return false;
          }
        });
  }

  /** Copies a file or a directory's files to a place, and leaves other files there. */
  static void putBack(Path copy, Path place) throws IOException {
    if (Files.isDirectory(copy)) {
      Files.createDirectories(place);
      for (Path child : FileLinks.children(copy)) {
        putBack(child, place.resolve(child.getFileName()));
      }
    } else {
      Files.createDirectories(place.getParent());
      Files.copy(copy, place, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
