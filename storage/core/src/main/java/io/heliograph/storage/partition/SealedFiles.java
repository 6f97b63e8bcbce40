package io.heliograph.storage.partition;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.PageFileLayout;
import io.heliograph.storage.partition.format.PartitionManifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The files of a sealed partition, which are open only while {@link OpenPartitions} has room for
 * them. Read as a file, it is the page file, or the summary of a stub. Thread-safe.
 *
 * <p>A reader may need the files again after the partition was dropped or replaced. This class
 * therefore does those renames, and opens the files where they are now. For example, a search finds
 * a page in {@code 0-100}, and the files are closed. A deletion then renames the directory to
 * {@code 0-100.dropped} and puts its rewrite at {@code 0-100}, where that page has another offset.
 * The search reads the page from {@code 0-100.dropped}.
 */
final class SealedFiles implements ReadableFile {

  /** Renames a directory, and returns its new path. */
  interface Rename {
    Path apply(Path directory) throws IOException;
  }

  /**
   * @param index null for a stub
   * @param leases one for the owner, and one for each read in progress
   */
  private record Open(ReadableFile file, @Nullable PageIndexReader index, RefCount leases) {}

  private final PartitionManifest manifest;
  private final OpenPartitions limit;
  private final AtomicReference<@Nullable Open> open = new AtomicReference<>();
  private final long sizeBytes;
  private final long indexBytes;

  /** Changed while this object's lock is held. */
  private volatile Path directory;

  private volatile boolean wasRead;
  private volatile boolean isClosed;

  /** Opens the files once, so that missing and corrupt ones are found at startup. */
  SealedFiles(Path directory, PartitionManifest manifest, OpenPartitions limit) throws IOException {
    this.directory = directory;
    this.manifest = manifest;
    this.limit = limit;
    Open first = openFiles();
    this.sizeBytes = first.file.sizeBytes();
    this.indexBytes = first.index == null ? 0 : first.index.sizeBytes();
    open.set(first);
    limit.add(this);
  }

  private Open openFiles() throws IOException {
    for (PartitionManifest.FileEntry entry : manifest.files()) {
      SealedPartition.checkSize(directory.resolve(entry.name()), entry.sizeBytes());
    }
    ReadableFile file = ReadableFile.open(path());
    try {
      PageIndexReader index =
          isStub() ? null : PageIndexReader.open(directory.resolve(LivePartition.INDEX));
      return new Open(file, index, new RefCount(() -> close(file, index)));
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static void close(ReadableFile file, @Nullable PageIndexReader index) {
    try (PageIndexReader _ = index) {
      file.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean isStub() {
    return manifest.remote().isPresent();
  }

  private Open retain() {
    if (!wasRead) {
      wasRead = true;
    }
    Open current = open.get();
    return current != null && current.leases.tryRetain() ? current : reopen();
  }

  private synchronized Open reopen() {
    Open current = open.get();
    if (current != null && current.leases.tryRetain()) {
      return current;
    }
    if (isClosed) {
      throw new IllegalStateException("partition is closed: " + directory);
    }
    try {
      current = openFiles();
    } catch (IOException e) {
      throw LocalIndex.failure(directory, e);
    }
    try {
      // After a rollback, another object owns the directory, and may have replaced it.
      if (!SealedPartition.readManifest(directory).equals(manifest)) {
        throw new IOException("the partition was replaced");
      }
    } catch (IOException | RuntimeException e) {
      current.leases.release();
      throw new StorageUnavailableException("cannot reopen partition: " + directory, e);
    }
    current.leases.retain();
    open.set(current);
    limit.add(this);
    return current;
  }

  /** The index of a partition that is not a stub. */
  LocalIndex.Lease index() {
    Open current = retain();
    return new LocalIndex.Lease(requireNonNull(current.index), current.leases::release);
  }

  long indexBytes() {
    return indexBytes;
  }

  /** Renames the directory while no reader is opening its files, and returns the new path. */
  synchronized Path rename(Rename rename) throws IOException {
    Path renamed = rename.apply(directory);
    directory = renamed;
    return renamed;
  }

  /** Returns whether the files were read since the last call. */
  boolean takeWasRead() {
    boolean was = wasRead;
    wasRead = false;
    return was;
  }

  /** Closes the files once the reads in progress have ended. The next read opens them again. */
  void closeUntilRead() {
    Open current = open.getAndSet(null);
    if (current != null) {
      current.leases.release();
    }
  }

  @Override
  public Path path() {
    return isStub() ? Stubs.summary(directory) : directory.resolve(PageFileLayout.FILE_NAME);
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public void read(long position, byte[] target, int targetOffset, int length) {
    Open current = retain();
    try {
      current.file.read(position, target, targetOffset, length);
    } finally {
      current.leases.release();
    }
  }

  @Override
  public boolean isClosed() {
    return isClosed;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    limit.remove(this);
    closeUntilRead();
  }
}
