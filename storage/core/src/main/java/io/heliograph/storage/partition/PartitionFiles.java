package io.heliograph.storage.partition;

import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.DurableFiles;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.partition.format.PartitionManifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The files of a partition's directory, and the directory as a whole. */
public final class PartitionFiles {

  /** Ending of a directory that is about to be deleted. */
  public static final String DROPPED_SUFFIX = ".dropped";

  /** Ending of a directory that was found damaged. */
  static final String DAMAGED_SUFFIX = ".damaged";

  /** Ending of a directory with a partition that is to replace the one without the ending. */
  static final String REWRITTEN_SUFFIX = ".rewritten";

  private static final int BUFFER = 1 << 18;

  private static final AtomicLong SCRATCHES = new AtomicLong();

  private PartitionFiles() {}

  /** Every file but the manifest, with size and checksum, by name. */
  public static List<PartitionManifest.FileEntry> list(Path directory) throws IOException {
    List<PartitionManifest.FileEntry> entries = new ArrayList<>();
    for (Path file : files(directory)) {
      String name = directory.relativize(file).toString().replace('\\', '/');
      if (!name.equals(PartitionManifest.FILE_NAME)
          && !name.endsWith(DurableFiles.TEMPORARY_SUFFIX)) {
        entries.add(new PartitionManifest.FileEntry(name, Files.size(file), checksum(file)));
      }
    }
    entries.sort(Comparator.comparing(PartitionManifest.FileEntry::name));
    return entries;
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  static int checksum(Path file) throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocate(Math.clamp(Files.size(file), 1, BUFFER));
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      while (channel.read(buffer) >= 0) {
        crc.update(buffer.flip());
        buffer.clear();
      }
    }
    return (int) crc.getValue();
  }

  /** Compares a file, of which a checksum was made, with what a manifest says of it. */
  public static void check(ReadableFile file, PartitionManifest.FileEntry entry, int crc32c) {
    if (file.sizeBytes() != entry.sizeBytes() || crc32c != entry.crc32c()) {
      throw new CorruptFileException(
          file.path(), 0, "size or crc32c of " + entry.name() + " (expected: the manifest's)");
    }
  }

  static void deleteTemporary(Path directory) throws IOException {
    for (Path file : files(directory)) {
      if (file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX)) {
        Files.delete(file);
      }
    }
  }

  /** Deletes a partition so that a crash leaves it whole or marked as dropped. */
  public static void drop(Path directory) throws IOException {
    FileLinks.deleteTree(markDropped(directory));
  }

  /** Renames a partition that is to be deleted, and returns its new place. */
  static Path markDropped(Path directory) throws IOException {
    return renameWith(directory, DROPPED_SUFFIX);
  }

  /** Renames a damaged partition and returns its new place. */
  static Path setAside(Path directory) throws IOException {
    return renameWith(directory, DAMAGED_SUFFIX);
  }

  /** A place beside a partition that nobody else uses, and that a start deletes. */
  public static Path scratch(Path directory, String purpose) throws IOException {
    String ending = "." + purpose + "-" + SCRATCHES.incrementAndGet() + DROPPED_SUFFIX;
    Path scratch = directory.resolveSibling(directory.getFileName() + ending);
    FileLinks.deleteTree(scratch);
    return Files.createDirectory(scratch);
  }

  /** Deletes what was being written when something failed. */
  public static void deleteAfter(Exception failure, Path directory) {
    try {
      FileLinks.deleteTree(directory);
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /** Where a partition is written that is to replace another. */
  public static Path rewritten(Path directory) {
    return directory.resolveSibling(directory.getFileName() + REWRITTEN_SUFFIX);
  }

  /**
   * Gives a partition's place to the one that was written to replace it. In between there is only
   * the new one, not yet in its place; {@link #finishReplacing} puts it there.
   *
   * @return where the old one is, marked as dropped
   */
  public static Path replace(Path directory) throws IOException {
    Path dropped = markDropped(directory);
    rename(rewritten(directory), directory);
    return dropped;
  }

  /**
   * Ends a replacement that was cut short.
   *
   * @param rewritten directory with the ending
   */
  static void finishReplacing(Path rewritten) throws IOException {
    String name = rewritten.getFileName().toString();
    Path directory =
        rewritten.resolveSibling(name.substring(0, name.length() - REWRITTEN_SUFFIX.length()));
    if (!Files.exists(directory) && SealedPartition.isSealed(rewritten)) {
      rename(rewritten, directory);
    } else {
      drop(rewritten);
    }
  }

  private static Path renameWith(Path directory, String suffix) throws IOException {
    Path target = directory.resolveSibling(directory.getFileName() + suffix);
    for (int copy = 2; Files.exists(target); copy++) {
      target = directory.resolveSibling(directory.getFileName() + "." + copy + suffix);
    }
    rename(directory, target);
    return target;
  }

  static void rename(Path directory, Path target) throws IOException {
    Files.move(directory, target, StandardCopyOption.ATOMIC_MOVE);
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null) {
      DurableFiles.forceDirectory(parent);
    }
  }
}
