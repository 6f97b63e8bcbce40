package io.heliograph.server.simulation;

import io.heliograph.archive.DirectoryIdentity;
import io.heliograph.base.file.FileLinks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The simulation's directories. */
final class Disks {

  private static final Path MEMORY = Path.of("/dev/shm");
  private static final long MEMORY_BYTES_MIN = 1L << 30;

  private record Entry(Path path, long sizeBytes, FileTime modified) {}

  private Disks() {}

  /** Creates a directory, in memory if possible, where an fsync takes no time. */
  static Path create() throws IOException {
    return Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > MEMORY_BYTES_MIN
        ? Files.createTempDirectory(MEMORY, "simulation")
        : Files.createTempDirectory("simulation");
  }

  /** Copies a running server's files as they are at one moment, like a SIGKILL leaves them. */
  static void copyAtomically(Path from, Path to) {
    Waits.until(
        "a consistent copy of " + from,
        () -> {
          try {
            FileLinks.deleteTree(to);
            List<Entry> before = list(from);
            for (Entry entry : before) {
              copy(entry.path, to.resolve(from.relativize(entry.path)));
            }
            return before.equals(list(from));
          } catch (IOException | UncheckedIOException e) {
            // The server has deleted a file meanwhile.
            return false;
          }
        });
  }

  /** The result stands for the same directory, not for a copy of it. */
  private static void copy(Path from, Path to) throws IOException {
    if (from.getFileName().toString().startsWith(DirectoryIdentity.FILE_PREFIX)) {
      Files.createLink(to, from);
    } else {
      Files.copy(from, to);
    }
  }

  private static List<Entry> list(Path root) throws IOException {
    List<Entry> entries = new ArrayList<>();
    try (Stream<Path> paths = Files.walk(root)) {
      for (Path path : paths.sorted().toList()) {
        entries.add(new Entry(path, Files.size(path), Files.getLastModifiedTime(path)));
      }
    }
    return entries;
  }
}
