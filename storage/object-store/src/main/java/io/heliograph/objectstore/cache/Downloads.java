package io.heliograph.objectstore.cache;

import com.google.common.base.Ticker;
import com.google.common.util.concurrent.MoreExecutors;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.cache.Extents.Wanted;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Fetches extents, each on a virtual thread. A reader's request never queues behind read-ahead.
 * Thread-safe.
 */
final class Downloads implements AutoCloseable {

  /** The maximum number of concurrent requests, separately for readers and for read-ahead. */
  private static final int REQUESTS_MAX = 16;

  private static final int ATTEMPTS_MAX = 3;
  private static final Duration FIRST_BACKOFF = Duration.ofMillis(10);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

  private final ObjectStore store;
  private final Extents extents;
  private final Ticker ticker;
  private final FailureCache outages;
  private final Semaphore demandSlots = new Semaphore(REQUESTS_MAX, true);
  private final Semaphore prefetchSlots = new Semaphore(REQUESTS_MAX, true);
  private final AtomicLong bytesAhead = new AtomicLong();
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("cache-fetch-", 0).factory());

  Downloads(ObjectStore store, Extents extents, Ticker ticker) {
    this.store = store;
    this.extents = extents;
    this.ticker = ticker;
    this.outages = new FailureCache(ticker);
  }

  void fetchNow(Wanted wanted) {
    start(wanted, demandSlots);
  }

  void fetchAhead(Wanted wanted) {
    int size = wanted.extent().range().sizeBytes();
    bytesAhead.addAndGet(size);
    var _ = wanted.bytes().whenComplete((_, _) -> bytesAhead.addAndGet(-size));
    start(wanted, prefetchSlots);
  }

  /** The read-ahead bytes that are in flight or queued. */
  long bytesAhead() {
    return bytesAhead.get();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    var _ = MoreExecutors.shutdownAndAwaitTermination(threads, CLOSE_TIMEOUT);
  }

  private void start(Wanted wanted, Semaphore slots) {
    try {
      threads.execute(() -> fetch(wanted, slots));
    } catch (RejectedExecutionException _) {
      fail(wanted, closed());
    }
  }

  private void fetch(Wanted wanted, Semaphore slots) {
    try {
      slots.acquire();
      try {
        byte[] bytes = download(wanted.extent());
        extents.keep(wanted.extent(), bytes);
        wanted.bytes().complete(bytes);
      } finally {
        slots.release();
      }
    } catch (InterruptedException _) {
      fail(wanted, closed());
    } catch (IOException | RuntimeException | Error e) {
      // Propagate every kind of failure to the waiting readers.
      fail(wanted, e);
    }
  }

  private byte[] download(Extent extent) throws IOException, InterruptedException {
    long start = ticker.read();
    for (int attempt = 1; ; attempt++) {
      Optional<IOException> outage = outages.of(extent.key());
      if (outage.isPresent()) {
        throw outage.get();
      }
      try {
        byte[] bytes = request(extent);
        outages.noteSuccess();
        return bytes;
      } catch (IOException e) {
        Duration elapsed = Duration.ofNanos(ticker.read() - start);
        boolean isSlow = elapsed.compareTo(FailureCache.SLOW) >= 0;
        if (attempt == ATTEMPTS_MAX || isSlow || e instanceof NoSuchFileException) {
          outages.noteFailure(extent.key(), e, elapsed);
          throw e;
        }
      }
      Thread.sleep(FIRST_BACKOFF.multipliedBy((long) attempt * attempt));
    }
  }

  private byte[] request(Extent extent) throws IOException {
    byte[] bytes = new byte[extent.range().sizeBytes()];
    try (InputStream range = store.read(extent.key(), extent.range().start(), bytes.length)) {
      int count = range.readNBytes(bytes, 0, bytes.length);
      if (count < bytes.length) {
        throw new EOFException(
            "wrong response length for a range: "
                + count
                + " bytes (expected: "
                + bytes.length
                + ")");
      }
    }
    return bytes;
  }

  private void fail(Wanted wanted, Throwable failure) {
    extents.drop(wanted.extent());
    wanted.bytes().completeExceptionally(failure);
  }

  private static IOException closed() {
    return new IOException("the cache is closed");
  }
}
