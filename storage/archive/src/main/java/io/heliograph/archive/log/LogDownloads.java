package io.heliograph.archive.log;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Downloads objects to local files that all readers of a log share. A file is kept until every
 * reader has passed it, so each object is downloaded once. While the files use the whole budget,
 * readers that are ahead wait; the slowest reader never does. Thread-safe.
 */
final class LogDownloads implements AutoCloseable {

  /** Limits the number of files: each object counts as at least the budget divided by this. */
  private static final int FILES_MAX = 1024;

  /** One reader's claim on the objects that it has not passed. Guarded by {@link #lock}. */
  static final class Claim {
    private boolean isWokenUp;
  }

  private final ObjectStore store;
  private final Path directory;
  private final long budgetBytes;
  private final Duration firstPause;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("log-download").factory());

  /** Guards all fields below, and is notified on each change. */
  private final Object lock = new Object();

  private final Map<Claim, Long> claimedOffsets = new HashMap<>();
  private final Map<ShippedObject, FutureTask<Path>> files = new HashMap<>();
  private long usedBytes;
  private long nextFile;

  /**
   * @param directory the download directory, which this object now owns
   * @param firstPause the backoff after the first failed attempt; doubles with each attempt
   */
  LogDownloads(ObjectStore store, Path directory, long budgetBytes, Duration firstPause) {
    this.store = store;
    this.directory = directory;
    this.budgetBytes = budgetBytes;
    this.firstPause = firstPause;
  }

  /** Records that the reader no longer needs objects that end at or before the offset. */
  void claim(Claim claim, long offset) {
    synchronized (lock) {
      claimedOffsets.put(claim, offset);
      lock.notifyAll();
    }
  }

  void release(Claim claim) {
    synchronized (lock) {
      claimedOffsets.remove(claim);
      lock.notifyAll();
    }
  }

  /**
   * Returns the object's file, which is kept until the claim moves past it.
   *
   * @param following objects to prefetch, as far as the budget allows
   * @return null if the deadline, {@link #wakeUp} or an interrupt ended the wait
   * @throws IOException if all attempts have failed; the next call starts over
   */
  @Nullable Path file(
      Claim claim, ShippedObject object, List<ShippedObject> following, long deadlineNanos)
      throws IOException {
    synchronized (lock) {
      do {
        if (begin(object, claimedOffsets.getOrDefault(claim, 0L) <= minClaimedOffset())) {
          for (int i = 0; i < following.size() && begin(following.get(i), false); i++) {}
        }
        FutureTask<Path> download = files.get(object);
        if (download != null && download.isDone()) {
          if (download.state() == FutureTask.State.FAILED) {
            files.remove(object);
            usedBytes -= weight(object);
          }
          return UploadBatch.await(download);
        }
      } while (await(claim, deadlineNanos));
      return null;
    }
  }

  /**
   * Starts a download if there is room. Returns whether the object is downloaded or in progress.
   */
  private boolean begin(ShippedObject object, boolean mayExceedBudget) throws IOException {
    if (threads.isShutdown()) {
      throw new IOException("shipped log is closed");
    }
    if (files.containsKey(object)) {
      return true;
    }
    if (usedBytes + weight(object) > budgetBytes) {
      deletePassed();
    }
    if (usedBytes + weight(object) > budgetBytes && !mayExceedBudget) {
      return false;
    }
    Path file = directory.resolve(nextFile++ + ShippedObject.SUFFIX);
    FutureTask<Path> download = new FutureTask<>(() -> download(object, file));
    files.put(object, download);
    usedBytes += weight(object);
    threads.execute(() -> {
      download.run();
      synchronized (lock) {
        lock.notifyAll();
      }
    });
    return true;
  }

  private long weight(ShippedObject object) {
    return Math.max(object.sizeBytes(), budgetBytes / FILES_MAX);
  }

  private long minClaimedOffset() {
    return claimedOffsets.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
  }

  private void deletePassed() throws IOException {
    long minOffset = minClaimedOffset();
    Iterator<Map.Entry<ShippedObject, FutureTask<Path>>> entries = files.entrySet().iterator();
    while (entries.hasNext()) {
      Map.Entry<ShippedObject, FutureTask<Path>> entry = entries.next();
      if (entry.getKey().toOffset() <= minOffset && entry.getValue().isDone()) {
        if (entry.getValue().state() == FutureTask.State.SUCCESS) {
          Files.deleteIfExists(entry.getValue().resultNow());
        }
        usedBytes -= weight(entry.getKey());
        entries.remove();
      }
    }
  }

  private Path download(ShippedObject object, Path file) throws IOException {
    try {
      return UploadRetries.of(firstPause, () -> object.download(store, file));
    } catch (IOException e) {
      Files.deleteIfExists(file);
      throw new IOException(
          "cannot download archived ingest log object: " + object.key() + ": " + e, e);
    }
  }

  /** Waits for the deadline, {@link #wakeUp} or an interrupt. */
  void idle(Claim claim, long deadlineNanos) {
    synchronized (lock) {
      while (await(claim, deadlineNanos)) {}
    }
  }

  /** Waits for a change; returns false if the reader should stop waiting. */
  private boolean await(Claim claim, long deadlineNanos) {
    long remainingNanos = deadlineNanos - System.nanoTime();
    if (claim.isWokenUp || remainingNanos <= 0) {
      claim.isWokenUp = false;
      return false;
    }
    try {
      TimeUnit.NANOSECONDS.timedWait(lock, remainingNanos);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Ends the reader's current wait, or else its next one. */
  void wakeUp(Claim claim) {
    synchronized (lock) {
      claim.isWokenUp = true;
      lock.notifyAll();
    }
  }

  /** Cancels the downloads and deletes the directory. Idempotent. */
  @Override
  public void close() throws IOException {
    synchronized (lock) {
      threads.shutdownNow();
    }
    threads.close();
    if (Files.exists(directory)) {
      MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
    }
  }
}
