package io.heliograph.storage.partition;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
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

/** Operations on a partition's directory and its files. */
public final class PartitionFiles {

  /** The suffix of a directory that is about to be deleted. */
  public static final String DROPPED_SUFFIX = ".dropped";

  /** The suffix of a quarantined directory. */
  static final String CORRUPT_SUFFIX = ".damaged";

  /** The suffix of a partition that will replace the one with the same name and no suffix. */
  static final String REWRITTEN_SUFFIX = ".rewritten";

  private static final int BUFFER = 1 << 18;

  private static final AtomicLong SCRATCHES = new AtomicLong();

  private PartitionFiles() {}

  /** Lists every file except the manifest, with size and checksum, sorted by name. */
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

  /** Checks a file's size and computed checksum against its manifest entry. */
  public static void check(ReadableFile file, PartitionManifest.FileEntry entry, int crc32c) {
    if (file.sizeBytes() != entry.sizeBytes() || crc32c != entry.crc32c()) {
      throw new CorruptFileException(
          file.path(), 0, "size or crc32c of " + entry.name() + " does not match the manifest");
    }
  }

  static void deleteTemporary(Path directory) throws IOException {
    for (Path file : files(directory)) {
      if (file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX)) {
        Files.delete(file);
      }
    }
  }

  /** Deletes a partition. A crash leaves it either intact or marked as dropped. */
  public static void drop(Path directory) throws IOException {
    FileLinks.deleteTree(markDropped(directory));
  }

  /** Renames a partition that is to be deleted, and returns its new path. */
  static Path markDropped(Path directory) throws IOException {
    return renameWith(directory, DROPPED_SUFFIX);
  }

  /** Quarantines a corrupt partition by renaming it, and returns its new path. */
  static Path quarantine(Path directory) throws IOException {
    return renameWith(directory, CORRUPT_SUFFIX);
  }

  /** Creates a unique temporary directory next to a partition. Startup deletes leftovers. */
  public static Path scratch(Path directory, String purpose) throws IOException {
    String ending = "." + purpose + "-" + SCRATCHES.incrementAndGet() + DROPPED_SUFFIX;
    Path scratch = directory.resolveSibling(directory.getFileName() + ending);
    FileLinks.deleteTree(scratch);
    return Files.createDirectory(scratch);
  }

  /** Deletes a partly written directory after a failure. */
  public static void deleteAfter(Exception failure, Path directory) {
    try {
      FileLinks.deleteTree(directory);
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  /** The directory in which a partition's replacement is written. */
  public static Path rewritten(Path directory) {
    return directory.resolveSibling(directory.getFileName() + REWRITTEN_SUFFIX);
  }

  /** Renames a partition's complete replacement to the path that {@link #replace} expects. */
  public static void offer(Path replacement, Path directory) {
    Path rewritten = rewritten(directory);
    try {
      if (Files.exists(rewritten)) {
        drop(rewritten);
      }
      rename(replacement, rewritten);
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot move the replacement of a partition into place: " + rewritten, e);
    }
  }

  /**
   * Replaces a partition with its rewritten version, in two renames. After a crash between them,
   * {@link #finishReplacing} does the second.
   *
   * @return the path of the old partition, marked as dropped
   */
  public static Path replace(Path directory) throws IOException {
    Path dropped = markDropped(directory);
    rename(rewritten(directory), directory);
    return dropped;
  }

  /**
   * Completes or discards an interrupted replacement.
   *
   * @param rewritten the directory with the replacement suffix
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
