package io.heliograph.upgrade.run;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.upgrade.Conversion;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Replaces one file or directory, so that a kill or a power loss leaves it old or new. Its working
 * files are siblings of the target, because a store may be on a volume of its own.
 *
 * <p>One rename replaces a file. A directory needs two, and is missing between them. For example:
 *
 * <ol>
 *   <li>{@code 0-100.converting/0-100} is written and fsynced, and renamed to {@code
 *       0-100.converted}. That name therefore always has complete data.
 *   <li>{@code 0-100} is renamed to {@code 0-100.unconverted}.
 *   <li>{@code 0-100.converted} is renamed to {@code 0-100}. After a kill, {@link #settle} does so.
 *   <li>{@code 0-100.unconverted} is deleted.
 * </ol>
 */
record Replacement(Path target) {

  /** The caller must call {@link #settle} afterwards, also after a failure. */
  void write(Conversion.Writer writer) throws IOException {
    Path written = Files.createDirectory(scratch()).resolve(name());
    writer.write(written);
    force(scratch());
    if (Files.isRegularFile(written)) {
      Files.move(written, target, ATOMIC_MOVE, REPLACE_EXISTING);
      return;
    }
    if (Files.isDirectory(written)) {
      rename(written, converted());
    }
    if (Files.exists(target)) {
      rename(target, unconverted());
    }
  }

  /** Completes or discards the replacement, and deletes its working files. Needs no free space. */
  void settle() throws IOException {
    List<Path> working = List.of(converted(), unconverted(), scratch());
    if (working.stream().allMatch(Files::notExists)) {
      return;
    }
    if (Files.exists(converted()) && Files.notExists(target)) {
      Files.move(converted(), target, ATOMIC_MOVE);
    }
    // The last rename must be durable before the old files are deleted.
    forceParent();
    for (Path path : working) {
      FileLinks.deleteTree(path);
    }
  }

  private static void force(Path path) throws IOException {
    if (Files.isDirectory(path)) {
      for (Path child : FileLinks.children(path)) {
        force(child);
      }
      DurableFiles.forceDirectory(path);
    } else {
      try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
        channel.force(true);
      }
    }
  }

  private void rename(Path source, Path destination) throws IOException {
    Files.move(source, destination, ATOMIC_MOVE);
    forceParent();
  }

  private void forceParent() throws IOException {
    DurableFiles.forceDirectory(requireNonNull(target.toAbsolutePath().getParent(), "parent"));
  }

  private String name() {
    return String.valueOf(target.getFileName());
  }

  private Path scratch() {
    return target.resolveSibling(name() + ".converting");
  }

  private Path converted() {
    return target.resolveSibling(name() + ".converted");
  }

  private Path unconverted() {
    return target.resolveSibling(name() + ".unconverted");
  }
}
