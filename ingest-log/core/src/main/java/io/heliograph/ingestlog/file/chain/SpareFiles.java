package io.heliograph.ingestlog.file.chain;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Files of dropped segments, for new ones to be written over: to force bytes in place takes half
 * the CPU that it takes to make a file longer. Segments are dropped several at a time, when the
 * last store checkpoints, so a busy log needs as many as it fills until the next time. Thread-safe.
 */
public final class SpareFiles {

  private static final Logger LOG = LoggerFactory.getLogger(SpareFiles.class);

  public static final int MAX = 16;

  /** So many are kept however long they wait. */
  public static final int KEPT = 2;

  /** Longer than stores take from one checkpoint to the next. */
  public static final Duration UNUSED_MAX = Duration.ofMinutes(3);

  private record Spare(Path path, long sinceNanos) {}

  private final LongSupplier nanoTime;

  /** Oldest first. Guarded by this. */
  private final ArrayDeque<Spare> spares = new ArrayDeque<>();

  public SpareFiles(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  public synchronized int count() {
    return spares.size();
  }

  synchronized void add(Path file) {
    spares.addLast(new Spare(file, nanoTime.getAsLong()));
  }

  /**
   * The newest, so that unneeded files grow old. It is the caller's from now on; null if none is
   * left.
   */
  public synchronized @Nullable Path take() {
    return spares.isEmpty() ? null : spares.removeLast().path();
  }

  /** Deletes the files that have waited too long. */
  void deleteUnused() {
    for (Path file = takeUnused(); file != null; file = takeUnused()) {
      delete(file);
    }
  }

  private synchronized @Nullable Path takeUnused() {
    boolean isUnused =
        spares.size() > KEPT
            && nanoTime.getAsLong() - spares.getFirst().sinceNanos() >= UNUSED_MAX.toNanos();
    return isUnused ? spares.removeFirst().path() : null;
  }

  public void deleteAll() {
    for (Path file = take(); file != null; file = take()) {
      delete(file);
    }
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("cannot delete: {}, the next start does", file, e);
    }
  }
}
