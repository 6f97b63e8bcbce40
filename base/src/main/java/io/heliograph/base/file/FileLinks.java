package io.heliograph.base.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Hard-links the files of a directory into another directory, under the same names. A link
 * preserves a file that is later deleted or replaced. For a growing file, the valid length is
 * recorded. Methods take the paths of the original files. Confined to one thread at a time.
 */
public final class FileLinks {

  private static final String DISCARDED = ".discarded";

  /** Linking is retried, because it fails if the file is being replaced at that moment. */
  private static final int ATTEMPTS = 8;

  private final Path source;
  private final Path target;
  private final Map<Path, Long> lengths = new HashMap<>();
  private int discarded;

  /**
   * Creates an empty set of links.
   *
   * @param target a directory on the same file system as {@code source}
   */
  public FileLinks(Path source, Path target) {
    this.source = source.toAbsolutePath();
    this.target = target.toAbsolutePath();
  }

  /** The path of a file's link, or of the links to a directory's files. */
  public Path linkOf(Path original) {
    Path absolute = original.toAbsolutePath();
    if (!absolute.startsWith(source)) {
      throw new IllegalArgumentException(
          "file is outside the directory: " + original + " (expected: in " + source + ")");
    }
    return target.resolve(source.relativize(absolute));
  }

  /**
   * Links a file, replacing any earlier link.
   *
   * @throws NoSuchFileException if the file does not exist
   */
  public void link(Path file) throws IOException {
    if (!linkIfPresent(file)) {
      throw new NoSuchFileException(file.toString());
    }
  }

  /** Links a file, replacing any earlier link. Returns false if the file does not exist. */
  public boolean linkIfPresent(Path file) throws IOException {
    Path link = linkOf(file);
    Path parent = requireNonNull(link.getParent(), "parent");
    if (!Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
    Files.deleteIfExists(link);
    for (int attempt = 1; ; attempt++) {
      try {
        Files.createLink(link, file);
        return true;
      } catch (NoSuchFileException e) {
        if (!Files.exists(file)) {
          return false;
        }
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /**
   * Links a file, or all files of a directory; only for files that are always replaced as a whole.
   */
  public void linkPublished(Path original) throws IOException {
    if (Files.isDirectory(original)) {
      Files.createDirectories(linkOf(original));
      for (Path child : children(original)) {
        linkPublished(child);
      }
    } else if (!original.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX)) {
      linkIfPresent(original);
    }
  }

  /** Whether a file is linked, and was neither replaced nor deleted since. */
  public boolean isCurrent(Path file) throws IOException {
    try {
      return Files.isSameFile(file, linkOf(file));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Records how much of a growing file belongs to the snapshot. These bytes never change. */
  public void limit(Path file, long lengthBytes) {
    lengths.put(linkOf(file), lengthBytes);
  }

  /** The number of bytes that belong to the snapshot, given the path of a link. */
  public long lengthBytes(Path link) throws IOException {
    Long limit = lengths.get(link.toAbsolutePath());
    return limit == null ? Files.size(link) : limit;
  }

  /**
   * Removes any links to a file or directory from the snapshot. They are only moved until {@link
   * #deleteDiscarded}, because deleting the last link to a large file is slow.
   */
  public void discard(Path original) throws IOException {
    Path link = linkOf(original);
    if (Files.exists(link)) {
      Path bin = Files.createDirectories(target.resolve(DISCARDED));
      Files.move(link, bin.resolve(Integer.toString(discarded++)), StandardCopyOption.ATOMIC_MOVE);
      lengths.keySet().removeIf(limited -> limited.startsWith(link));
    }
  }

  /** Deletes the discarded links, so that the target contains only the snapshot. */
  public void deleteDiscarded() throws IOException {
    deleteTree(target.resolve(DISCARDED));
  }

  /** The entries of a directory, sorted by name. */
  public static List<Path> children(Path directory) throws IOException {
    try (Stream<Path> children = Files.list(directory)) {
      return children.sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Recursively deletes a file or directory, if it exists. Does not follow symbolic links.
   * Tolerates concurrent deletion by another thread.
   */
  public static void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
      try {
        for (Path child : children(path)) {
          deleteTree(child);
        }
      } catch (NoSuchFileException alreadyDeleted) {
        return;
      }
    }
    Files.deleteIfExists(path);
  }
}
