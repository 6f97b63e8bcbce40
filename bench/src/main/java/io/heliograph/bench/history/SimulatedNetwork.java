package io.heliograph.bench.history;

import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.RequestCounts;
import io.heliograph.objectstore.StoredObject;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** An object store whose reads are delayed as if they shared one network link. Thread-safe. */
final class SimulatedNetwork implements ObjectStore {

  static final Duration LATENCY = Duration.ofMillis(20);
  static final long BYTES_PER_SECOND = 100_000_000;

  static final String NOTE =
      "The network is simulated: a directory whose reads wait %d ms each, and share %d MB/s."
          .formatted(LATENCY.toMillis(), BYTES_PER_SECOND / 1_000_000);

  /** The bytes that one stream may transfer before the link switches to another stream. */
  private static final int CHUNK_BYTES = 256 << 10;

  private final ObjectStore store;

  /** The time at which the link will have transferred all queued data. */
  private final AtomicLong freeNanos = new AtomicLong(System.nanoTime());

  SimulatedNetwork(ObjectStore store) {
    this.store = store;
  }

  @Override
  public InputStream read(String key, long offset, long length) throws IOException {
    waitUntil(System.nanoTime() + LATENCY.toNanos());
    return new FilterInputStream(store.read(key, offset, length)) {
      @Override
      public int read() throws IOException {
        transfer(1);
        return super.read();
      }

      @Override
      public int read(byte[] target, int targetOffset, int max) throws IOException {
        int count = super.read(target, targetOffset, Math.min(max, CHUNK_BYTES));
        transfer(Math.max(count, 0));
        return count;
      }
    };
  }

  private void transfer(int bytes) {
    long nanos = bytes * 1_000_000_000L / BYTES_PER_SECOND;
    long now = System.nanoTime();
    waitUntil(freeNanos.updateAndGet(free -> Math.max(free, now) + nanos));
  }

  private static void waitUntil(long nanoTime) {
    Uninterruptibles.sleepUninterruptibly(Duration.ofNanos(nanoTime - System.nanoTime()));
  }

  @Override
  public String url() {
    return store.url();
  }

  @Override
  public void put(String key, Content content) throws IOException {
    store.put(key, content);
  }

  @Override
  public boolean create(String key, byte[] bytes) throws IOException {
    return store.create(key, bytes);
  }

  @Override
  public Optional<byte[]> get(String key) throws IOException {
    return store.get(key);
  }

  @Override
  public List<StoredObject> list(String prefix) throws IOException {
    return store.list(prefix);
  }

  @Override
  public void delete(String key) throws IOException {
    store.delete(key);
  }

  @Override
  public RequestCounts requests() {
    return store.requests();
  }

  @Override
  public void close() {
    store.close();
  }
}
