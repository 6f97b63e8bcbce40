package io.heliograph.storage.partition;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.summary.PartitionSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/**
 * An immutable partition, local or evicted. The owner holds the first reference to its reader and
 * releases it with {@link #close()} or {@link #drop}; files are closed, and deleted if dropped,
 * when the last reference is released. Thread-safe.
 */
public final class SealedPartition {

  private final PartitionManifest manifest;
  private final SealedFiles files;
  private final PartitionReader reader;

  /** The action to run on the directory after the last reader has finished. */
  private volatile Runnable afterLastRelease = () -> {};

  private volatile boolean isCurrent = true;

  private SealedPartition(
      Path directory,
      PartitionManifest manifest,
      SealedFiles files,
      ReadableFile pages,
      PartitionIndex index,
      Runnable closing) {
    this.manifest = manifest;
    this.files = files;
    this.reader =
        new PartitionReader(
            directory,
            manifest.id(),
            manifest.state(),
            pages,
            index,
            ThinnedParts.of(manifest),
            () -> {
              closing.run();
              afterLastRelease.run();
            });
  }

  /** Whether a directory holds a sealed partition. */
  static boolean isSealed(Path directory) {
    return Files.exists(directory.resolve(PartitionManifest.FILE_NAME));
  }

  /** Opens a sealed partition that is not evicted. */
  public static SealedPartition open(Path directory, boolean isUnverified) throws IOException {
    return open(directory, isUnverified, RemotePartitions.NONE);
  }

  /**
   * Opens a sealed partition or its stub, without an object store request. Sizes are compared with
   * the manifest; contents are verified when they are read.
   *
   * @param isUnverified whether the files were found on the disk, not written by this process
   * @throws CorruptFileException if the manifest is corrupt or a file does not match it
   */
  static SealedPartition open(Path directory, boolean isUnverified, RemotePartitions remote)
      throws IOException {
    return open(directory, isUnverified, remote, OpenPartitions.OF_THIS_PROCESS);
  }

  static SealedPartition open(
      Path directory, boolean isUnverified, RemotePartitions remote, OpenPartitions limit)
      throws IOException {
    PartitionManifest manifest = readManifest(directory);
    SealedFiles files = new SealedFiles(directory, manifest, limit);
    if (manifest.remote().isEmpty()) {
      LocalIndex index = new LocalIndex(directory, files::index, files.indexBytes(), isUnverified);
      return new SealedPartition(directory, manifest, files, files, index, files::close);
    }
    PartitionSummary summary = PartitionSummary.open(files);
    ReadableFile data = remote.objects().open(manifest.remote().get(), directory);
    EvictedIndex index = new EvictedIndex(summary, data, remote);
    return new SealedPartition(directory, manifest, files, index.pageFile(), index, index::close);
  }

  static PartitionManifest readManifest(Path directory) throws IOException {
    Path file = directory.resolve(PartitionManifest.FILE_NAME);
    return parseManifest(file, Files.readAllBytes(file));
  }

  static PartitionManifest parseManifest(Path file, byte[] content) {
    try {
      return ManifestJson.read(file, content);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new CorruptFileException(file, 0, e);
    }
  }

  static void checkSize(Path file, long sizeBytes) throws IOException {
    // Files.exists is also false if permission is denied, which does not mean corruption.
    long found = Files.notExists(file) ? -1 : Files.size(file);
    if (found != sizeBytes) {
      throw new CorruptFileException(
          file, Math.max(found, 0), "wrong file size: " + found + " (expected: " + sizeBytes + ")");
    }
  }

  public PartitionManifest manifest() {
    return manifest;
  }

  public PartitionReader reader() {
    return reader;
  }

  /** Whether the partition has not been closed, dropped or replaced. */
  public boolean isCurrent() {
    return isCurrent;
  }

  /** Releases the owner's reference. */
  public void close() {
    isCurrent = false;
    reader.release();
  }

  /**
   * Marks the directory as dropped and releases the owner's reference. {@code executor} deletes the
   * directory after the last reference is released.
   */
  public void drop(Executor executor) {
    isCurrent = false;
    try {
      Path dropped = files.rename(PartitionFiles::markDropped);
      dropWith(executor, () -> FileLinks.deleteTree(dropped));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot delete partition " + reader.directory(), e);
    }
  }

  /** Deletes a directory. */
  private interface Deletion {
    void run() throws IOException;
  }

  private void dropWith(Executor executor, Deletion deletion) {
    afterLastRelease =
        () ->
            executor.execute(() -> {
              try {
                deletion.run();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
    reader.release();
  }

  /**
   * Replaces this partition with the one that {@code PartitionRewriter} or {@link Stubs} wrote, and
   * drops this one. A crash leaves one of the two; after this method returns, it is the new one.
   *
   * @return the new partition, opened
   * @throws StorageUnavailableException if a disk operation fails; either partition may then be in
   *     place
   */
  public SealedPartition replaceByRewritten(Executor executor, RemotePartitions remote) {
    isCurrent = false;
    Path directory = reader.directory();
    try {
      Path dropped = files.rename(PartitionFiles::replace);
      SealedPartition successor = open(directory, false, remote);
      dropWith(executor, () -> FileLinks.deleteTree(dropped));
      return successor;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot replace partition: " + directory, e);
    }
  }
}
