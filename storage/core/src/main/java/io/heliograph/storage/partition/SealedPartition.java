package io.heliograph.storage.partition;

import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.file.StorageUnavailableException;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.summary.PartitionSummary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;

/**
 * An immutable partition, local or evicted. Its owner holds the first lease of its reader and gives
 * it up by {@link #close()} or {@link #drop}; files are closed, and deleted if dropped, when the
 * last user is gone. Thread-safe.
 */
public final class SealedPartition {

  private final PartitionManifest manifest;
  private final PartitionReader reader;

  /** The action on the directory when nobody reads it any more. */
  private volatile Runnable end = () -> {};

  private volatile boolean isCurrent = true;

  private SealedPartition(
      Path directory,
      PartitionManifest manifest,
      ReadableFile pages,
      PartitionIndex index,
      Runnable closing) {
    this.manifest = manifest;
    this.reader =
        new PartitionReader(
            directory,
            manifest.id(),
            manifest.state(),
            pages,
            index,
            () -> {
              closing.run();
              end.run();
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
   * Opens a sealed partition or its stub, without a request. Sizes are compared with the manifest;
   * contents are verified when they are read.
   *
   * @param isUnverified whether the files were found on the disk, not written by this process
   * @throws CorruptFileException if the manifest is damaged or a file doesn't fit it
   */
  static SealedPartition open(Path directory, boolean isUnverified, RemotePartitions remote)
      throws IOException {
    PartitionManifest manifest = readManifest(directory);
    for (PartitionManifest.FileEntry file : manifest.files()) {
      checkSize(directory.resolve(file.name()), file.sizeBytes());
    }
    if (manifest.remote().isPresent()) {
      PartitionSummary summary = PartitionSummary.open(Stubs.summary(directory));
      ReadableFile data = remote.objects().open(manifest.remote().get(), directory);
      EvictedIndex index = new EvictedIndex(summary, data, remote);
      return new SealedPartition(directory, manifest, index.pageFile(), index, index::close);
    }
    ReadableFile pages = ReadableFile.open(directory.resolve(PageFileLayout.FILE_NAME));
    try {
      PageIndexReader commit = PageIndexReader.open(directory.resolve(LivePartition.INDEX));
      LocalIndex index = new LocalIndex(directory, commit, isUnverified);
      return new SealedPartition(directory, manifest, pages, index, () -> close(pages, commit));
    } catch (IOException | RuntimeException e) {
      pages.close();
      throw e;
    }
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
    long found = Files.exists(file) ? Files.size(file) : -1;
    if (found != sizeBytes) {
      throw new CorruptFileException(
          file, Math.max(found, 0), "size: " + found + " (expected: " + sizeBytes + ")");
    }
  }

  public PartitionManifest manifest() {
    return manifest;
  }

  public PartitionReader reader() {
    return reader;
  }

  /** Whether its owner has it still, and its directory is its own. */
  public boolean isCurrent() {
    return isCurrent;
  }

  /** Gives up the owner's lease. */
  public void close() {
    isCurrent = false;
    reader.release();
  }

  private static void close(ReadableFile pages, PageIndexReader index) {
    try {
      pages.close();
      index.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Marks the directory as dropped and gives up the owner's lease; {@code executor} deletes it
   * after the last one.
   */
  public void drop(Executor executor) {
    isCurrent = false;
    try {
      Path dropped = PartitionFiles.markDropped(reader.directory());
      dropWith(executor, () -> FileLinks.deleteTree(dropped));
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot drop: " + reader.directory(), e);
    }
  }

  /** Deletes a directory. */
  private interface Deletion {
    void run() throws IOException;
  }

  private void dropWith(Executor executor, Deletion deletion) {
    end =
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
   * Puts what {@code PartitionRewriter} or {@link Stubs} wrote in the place of this partition,
   * which is dropped. A crash leaves one of them; when this returns it is the new one.
   *
   * @return the new one, opened
   * @throws StorageUnavailableException if the disk refuses; then nobody knows which one is there
   */
  public SealedPartition replaceByRewritten(Executor executor, RemotePartitions remote) {
    isCurrent = false;
    Path directory = reader.directory();
    try {
      Path dropped = PartitionFiles.replace(directory);
      SealedPartition successor = open(directory, false, remote);
      dropWith(executor, () -> FileLinks.deleteTree(dropped));
      return successor;
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot replace partition: " + directory, e);
    }
  }
}
