package io.heliograph.objectstore.cache;

import static io.heliograph.objectstore.cache.Range.BLOCK_BYTES;
import static io.heliograph.objectstore.cache.Range.REQUEST_BYTES_MAX;

import com.google.common.base.Ticker;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.objectstore.Keys;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteObjects;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;

/**
 * Reads objects through an LRU cache of files on the local disk. Readers of the same block share
 * one request, and scans are read ahead. A failed or full disk slows reads but does not fail them.
 * An interrupted reader fails as if the store were unavailable. Thread-safe.
 */
public final class BlockCache implements RemoteObjects, AutoCloseable {

  /**
   * The read-ahead limit of all scans together, in windows. More would only saturate the network.
   */
  private static final int WINDOWS_AHEAD_MAX = 2;

  /** The cache holds at least this many windows, so that read-ahead does not evict its own data. */
  private static final int WINDOWS_IN_CACHE = 4;

  private final CacheDirectory directory;
  private final Extents extents;
  private final Downloads downloads;
  private final Scans scans;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();

  private BlockCache(ObjectStore store, CacheDirectory directory, long sizeBytes, Ticker ticker) {
    this.directory = directory;
    this.extents = new Extents(directory, sizeBytes);
    this.scans = new Scans(ticker);
    this.downloads = new Downloads(store, extents, ticker);
  }

  /**
   * Opens an empty cache, deleting the files of an earlier one.
   *
   * @param store the object store, which the caller closes after the cache
   * @param directory a directory used only by this cache
   * @param sizeBytes the maximum size of its files; below 128 MiB, read-ahead is reduced
   */
  public static BlockCache open(ObjectStore store, Path directory, long sizeBytes)
      throws IOException {
    return open(store, directory, sizeBytes, Ticker.systemTicker());
  }

  /** Opens a cache with the given clock, by which cached failures expire after 1 to 10 s. */
  public static BlockCache open(ObjectStore store, Path directory, long sizeBytes, Ticker ticker)
      throws IOException {
    if (sizeBytes < 0) {
      throw new IllegalArgumentException(
          "invalid size of the cache: " + sizeBytes + " (expected: >= 0)");
    }
    return new BlockCache(store, CacheDirectory.open(directory), sizeBytes, ticker);
  }

  @Override
  public ReadableFile open(RemoteObject object, Path stub) {
    return new CachedFile(this, object, stub);
  }

  /**
   * Deletes the blocks of all other objects, including pending ones. A later read fetches them
   * again if the store still has the object.
   */
  public void retainOnly(Set<String> keys) {
    extents.dropObjects(key -> !keys.contains(key));
  }

  public CacheStatistics statistics() {
    return new CacheStatistics(extents.diskBytes(), hits.sum(), misses.sum(), directory.failures());
  }

  /** Fails all pending and future reads, and deletes the cache's files. */
  @Override
  public void close() {
    downloads.close();
    retainOnly(Set.of());
  }

  void read(RemoteObject object, Range all, byte[] target, int targetOffset) throws IOException {
    if (!Keys.isKey(object.key())) {
      throw new IOException("key: " + object.key() + " (expected: " + Keys.FORM + ")");
    }
    boolean isHit = true;
    try {
      for (long at = all.start(); at < all.end(); ) {
        long end = Math.min(all.end(), Range.floor(at, BLOCK_BYTES) + REQUEST_BYTES_MAX);
        Extents.Claim claim = claim(object, new Range(at, end).wholeBlocks());
        isHit &=
            claim.wanted().isEmpty() && claim.views().stream().allMatch(BlockCache::isAvailable);
        if (copy(
            claim.views(), new Range(at, end), target, targetOffset + (int) (at - all.start()))) {
          at = end;
        }
      }
    } catch (IOException e) {
      misses.increment();
      throw e;
    }
    (isHit ? hits : misses).increment();
  }

  /** Requests the missing blocks of a range, and reads ahead. */
  private Extents.Claim claim(RemoteObject object, Range blocks) {
    Range whole = new Range(0, object.sizeBytes());
    Extents.Claim claim = extents.claim(object.key(), blocks.within(whole));
    claim.wanted().forEach(downloads::fetchNow);
    long window = Math.min(Scan.WINDOW_BYTES_MAX, extents.capacityBytes() / WINDOWS_IN_CACHE);
    for (Range ahead : scans.advance(object.key(), blocks, window)) {
      if (downloads.bytesAhead() < WINDOWS_AHEAD_MAX * window) {
        extents.claim(object.key(), ahead.within(whole)).wanted().forEach(downloads::fetchAhead);
      }
    }
    return claim;
  }

  private static boolean isAvailable(Extent.View view) {
    return !(view.source() instanceof Extent.Arrival arrival)
        || arrival.bytes().state() == Future.State.SUCCESS;
  }

  /** Returns false if a cache file was unreadable, in which case its extent is dropped. */
  private boolean copy(List<Extent.View> views, Range wanted, byte[] target, int targetOffset)
      throws IOException {
    for (Extent.View view : views) {
      Range part = wanted.within(view.extent().range());
      int from = (int) (part.start() - view.extent().range().start());
      int to = targetOffset + (int) (part.start() - wanted.start());
      switch (view.source()) {
        case Extent.Arrival arrival ->
            System.arraycopy(await(arrival.bytes()), from, target, to, part.sizeBytes());
        case Extent.Stored stored -> {
          try {
            stored.file().read(from, target, to, part.sizeBytes());
          } catch (IOException e) {
            discard(view.extent(), e);
            return false;
          }
        }
      }
    }
    return true;
  }

  private void discard(Extent extent, IOException failure) throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("a read from the object store cache was interrupted");
    } else if (extents.drop(extent)) {
      directory.noteFailure(failure);
    }
  }

  private static byte[] await(Future<byte[]> bytes) throws IOException {
    try {
      return bytes.get();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("a read from the object store cache was interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IllegalStateException("object store cache request failed", e);
    }
  }
}
