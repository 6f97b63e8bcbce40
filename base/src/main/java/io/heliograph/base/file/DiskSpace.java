package io.heliograph.base.file;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The free space of the file system that holds the data directory. Thread-safe.
 *
 * @param usableBytes measures the free space; returns {@code Long.MAX_VALUE} if the file system
 *     does not report it
 * @param minFreeBytes the free space below which export requests are rejected
 */
public record DiskSpace(LongSupplier usableBytes, long minFreeBytes) {

  /** A disk that never fills. */
  public static final DiskSpace UNLIMITED = new DiskSpace(() -> Long.MAX_VALUE, 0);

  /** Headroom for one request: rejection starts this far above the minimum free space. */
  private static final long REQUEST_BYTES = 1 << 20;

  private static final long EXHAUSTED_BYTES_MIN = 256 << 10;
  private static final long EXHAUSTED_BYTES_MAX = 16 << 20;

  /** The file system of an existing directory. */
  public static DiskSpace of(Path directory, long minFreeBytes) throws IOException {
    FileStore store = Files.getFileStore(directory);
    return new DiskSpace(() -> usableBytes(store), minFreeBytes);
  }

  /** Returns the free space of a file system, or {@code Long.MAX_VALUE} if it is unknown. */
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

  /** Whether free space is so low that stores postpone checkpoints, which would fail. */
  public boolean isExhausted() {
    return freeBytes() < exhaustedBytes();
  }

  /** The free space below which the disk {@link #isExhausted}. */
  public long exhaustedBytes() {
    return Math.clamp(minFreeBytes / 2, EXHAUSTED_BYTES_MIN, EXHAUSTED_BYTES_MAX);
  }
}
