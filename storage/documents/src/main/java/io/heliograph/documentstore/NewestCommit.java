package io.heliograph.documentstore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An empty file whose name is the number of the newest commit, such as {@code 0000000012.newest}. A
 * gap between file names reveals a missing file, but the newest file leaves no gap, and in a small
 * store it is the only one.
 *
 * <p>The number may be too low, but never too high: it is raised only after the commit is durable.
 * It therefore needs no fsync.
 */
final class NewestCommit {

  private static final Logger log = LoggerFactory.getLogger(NewestCommit.class);

  private static final String SUFFIX = ".newest";
  private static final Pattern NAME = Pattern.compile("\\d{10}" + Pattern.quote(SUFFIX));

  private NewestCommit() {}

  /** The recorded number; 0 if there is none. */
  static long read(Path directory) throws IOException {
    List<Path> markers = markers(directory);
    return markers.isEmpty()
        ? 0
        : Long.parseLong(markers.getLast().getFileName().toString().replace(SUFFIX, ""));
  }

  /** Records a durable commit. A failure is only logged. */
  static void write(Path directory, long commit) {
    Path next = directory.resolve("%010d%s".formatted(commit, SUFFIX));
    try {
      List<Path> markers = markers(directory);
      if (markers.isEmpty()) {
        Files.createFile(next);
      } else {
        Files.move(markers.getLast(), next, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      log.warn("cannot write {}; the next commit will retry: {}", next, e.toString());
    }
  }

  private static List<Path> markers(Path directory) throws IOException {
    return DocumentFiles.list(directory, SUFFIX).stream()
        .filter(path -> NAME.matcher(path.getFileName().toString()).matches())
        .toList();
  }
}
