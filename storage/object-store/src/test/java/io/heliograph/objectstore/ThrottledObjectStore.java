package io.heliograph.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A store behind a slow network, for measurements: each request waits for a latency, and all share
 * one rate, in turns of a few packets. It takes real time. Closing it leaves the store behind it
 * open. Thread-safe.
 */
public final class ThrottledObjectStore implements ObjectStore {

  private static final int TURN_BYTES = 128 << 10;

  private final ObjectStore store;
  private final Duration latency;
  private final long bytesPerSecond;
  private final AtomicLong freeAtNanos = new AtomicLong(System.nanoTime());

  public ThrottledObjectStore(ObjectStore store, Duration latency, long bytesPerSecond) {
    this.store = store;
    this.latency = latency;
    this.bytesPerSecond = bytesPerSecond;
  }

  /** The fraction of the network's bandwidth that these useful bytes in this time represent. */
  public double shareOfSpeed(long bytes, Duration taken) {
    return bytes * 1e9 / taken.toNanos() / bytesPerSecond;
  }

  @Override
  public String url() {
    return store.url();
  }

  @Override
  public void put(String key, Content content) throws IOException {
    request(content.sizeBytes());
    store.put(key, content);
  }

  @Override
  public boolean create(String key, byte[] bytes) throws IOException {
    request(bytes.length);
    return store.create(key, bytes);
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    Optional<byte[]> bytes = store.get(key);
    request(bytes.map(found -> found.length).orElse(0));
    return bytes;
  }

  /** Returns when all of the range has come. */
  @Override
  public InputStream read(String key, long offset, long length) throws IOException {
    request(length);
    return store.read(key, offset, length);
  }

  @Override
  public List<StoredObject> list(String prefix) throws IOException {
    request(0);
    return store.list(prefix);
  }

  @Override
  public void delete(String key) throws IOException {
    request(0);
    store.delete(key);
  }

  @Override
  public RequestCounts requests() {
    return store.requests();
  }

  @Override
  public void close() {}

  private void request(long bytes) throws InterruptedIOException {
    long ready = System.nanoTime() + latency.toNanos();
    waitUntil(ready);
    for (long rest = bytes; rest > 0; rest -= TURN_BYTES) {
      long nanos = Math.min(rest, TURN_BYTES) * 1_000_000_000L / bytesPerSecond;
      // Measured from when the data was ready, not when its thread woke up, as with a socket
      // buffer.
      ready = freeAtNanos.accumulateAndGet(ready, (free, from) -> Math.max(free, from) + nanos);
      waitUntil(ready);
    }
  }

  private static void waitUntil(long nanoTime) throws InterruptedIOException {
    for (long rest; (rest = nanoTime - System.nanoTime()) > 0; ) {
      LockSupport.parkNanos(rest);
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("request: interrupted");
      }
    }
  }
}
