package io.heliograph.storage.partition.maintenance;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileChunks;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.partition.EvictedIndex;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.Thinned;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A local copy of an evicted partition, next to its stub, used as the source of a rewrite. It is
 * not durable, and startup deletes it. Confined to one thread.
 */
public final class FetchedPartition implements AutoCloseable {

  private final Path directory;
  private final Path target;

  private FetchedPartition(Path directory, Path target) {
    this.directory = directory;
    this.target = target;
  }

  /**
   * Downloads all files and verifies their checksums.
   *
   * @param evicted the partition, whose reader the caller has retained
   * @param progress runs periodically, and may throw to cancel the download
   * @throws CorruptFileException if the object is corrupt or cannot be read
   */
  public static FetchedPartition of(SealedPartition evicted, Runnable progress) {
    Path target = evicted.reader().directory();
    try {
      Path directory = PartitionFiles.scratch(target, "fetched");
      try {
        download(evicted.reader().evictedIndex(), directory, progress);
      } catch (IOException | RuntimeException e) {
        PartitionFiles.deleteAfter(e, directory);
        throw e;
      }
      return new FetchedPartition(directory, target);
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot write local copy of archived partition " + target, e);
    }
  }

  private static void download(EvictedIndex evicted, Path directory, Runnable progress)
      throws IOException {
    PartitionManifest manifest = evicted.packedManifest();
    Files.createDirectory(directory.resolve(LivePartition.INDEX));
    Files.createDirectory(directory.resolve(Thinned.ROLLUPS));
    List<PartitionManifest.FileEntry> files = new ArrayList<>();
    long offset = 0;
    for (PartitionManifest.FileEntry entry : manifest.files()) {
      ReadableFile file = new FilePart(evicted.data(), offset, entry.sizeBytes());
      Path copy = fileOf(directory, entry.name());
      PartitionFiles.check(file, entry, write(file, copy, progress));
      ReadableFile converted =
          entry.name().startsWith(Thinned.ROLLUPS + "/") ? evicted.converted(file) : file;
      files.add(
          converted.equals(file)
              ? entry
              : new PartitionManifest.FileEntry(
                  entry.name(), converted.sizeBytes(), write(converted, copy, progress)));
      offset += entry.sizeBytes();
    }
    Files.write(
        directory.resolve(PartitionManifest.FILE_NAME),
        ManifestJson.write(manifest.withFiles(files)));
  }

  /** Returns the checksum. */
  private static int write(ReadableFile file, Path copy, Runnable progress) throws IOException {
    try (OutputStream out = Files.newOutputStream(copy)) {
      return FileChunks.read(
          file,
          (chunk, length) -> {
            progress.run();
            out.write(chunk, 0, length);
          });
    }
  }

  /** Names come from the object store, so they are checked against path traversal. */
  private static Path fileOf(Path directory, String name) {
    if (!name.matches("pages|(index|frozen)/\\w[\\w.-]*")) {
      throw new CorruptFileException(
          directory, 0, "unexpected file: " + name + " (expected: a partition file)");
    }
    return directory.resolve(name);
  }

  /** Like {@link PartitionDeleter#rewrite}, but the new partition replaces the stub. */
  public OptionalLong rewrite(PartitionDeleter deleter) {
    SealedPartition copy = open();
    try {
      return deleter.rewrite(copy, target);
    } finally {
      copy.close();
    }
  }

  /** Opens the copy. The caller must close it. */
  SealedPartition open() {
    try {
      return SealedPartition.open(directory, false);
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open partition: " + directory, e);
    }
  }

  /** Deletes the copy. */
  @Override
  public void close() {
    try {
      FileLinks.deleteTree(directory);
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot delete local copy of an archived partition: " + directory, e);
    }
  }
}
