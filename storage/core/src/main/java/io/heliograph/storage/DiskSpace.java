package io.heliograph.storage;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The free space of the file system that holds the data directory. Thread-safe.
 *
 * @param usableBytes measures it; the greatest long if the file system does not report it
 * @param minFreeBytes below which export requests are rejected
 */
public record DiskSpace(LongSupplier usableBytes, long minFreeBytes) {

  /** A disk that never fills. */
  public static final DiskSpace UNLIMITED = new DiskSpace(() -> Long.MAX_VALUE, 0);

  /** Requests are already rejected when less than their size is left above the minimum. */
  private static final long REQUEST_BYTES = 1 << 20;

  private static final long EXHAUSTED_BYTES_MIN = 256 << 10;
  private static final long EXHAUSTED_BYTES_MAX = 16 << 20;

  /** The file system of an existing directory. */
  public static DiskSpace of(Path directory, long minFreeBytes) throws IOException {
    FileStore store = Files.getFileStore(directory);
    return new DiskSpace(() -> usableBytes(store), minFreeBytes);
  }

  /** The free space of a file system; the greatest long if it does not report it. */
  public static long usableBytes(FileStore store) {
    try {
      return store.getUsableSpace();
    } catch (IOException e) {
      // The next write reports the error.
      return Long.MAX_VALUE;
    }
  }

  public long freeBytes() {
    return usableBytes.getAsLong();
  }

  /** Whether export requests are rejected for lack of space. */
  public boolean isFull() {
    return freeBytes() - REQUEST_BYTES < minFreeBytes;
  }

  /** Whether so little is free that stores postpone their checkpoints, which would fail. */
  public boolean isExhausted() {
    return freeBytes() < exhaustedBytes();
  }

  /** The free space below which the disk {@link #isExhausted}. */
  public long exhaustedBytes() {
    return Math.clamp(minFreeBytes / 2, EXHAUSTED_BYTES_MIN, EXHAUSTED_BYTES_MAX);
  }
}
