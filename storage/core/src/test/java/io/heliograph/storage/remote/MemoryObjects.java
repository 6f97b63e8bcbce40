package io.heliograph.storage.remote;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.base.file.ReadableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** An in-memory object store, with the archive's operations on it. Thread-safe. */
public final class MemoryObjects implements RemoteObjects {

  /** A unit that was uploaded. */
  public record Upload(RemoteObject object, Path summary) {}

  private final Path scratch;
  private final Map<String, byte[]> objects = new ConcurrentHashMap<>();
  private final AtomicInteger uploads = new AtomicInteger();
  private final AtomicInteger reads = new AtomicInteger();
  private volatile BooleanSupplier isUnavailable = () -> false;

  /**
   * @param scratch a temporary directory for summaries
   */
  public MemoryObjects(Path scratch) {
    this.scratch = scratch;
  }

  public Upload upload(SealedStore store, SealedUnit unit) throws IOException {
    String key = unit.name() + "." + uploads.incrementAndGet();
    Path directory = Files.createDirectories(scratch.resolve(key));
    try (PackedUnit packed = store.pack(unit, directory).orElseThrow()) {
      byte[] data = new byte[Math.toIntExact(packed.data().sizeBytes())];
      packed.data().read(0, data, 0, data.length);
      objects.put(key, data);
      return new Upload(new RemoteObject(key, data.length), packed.summary());
    }
  }

  /**
   * Evicts a unit on another thread.
   *
   * @param work the consumer's work, which runs on the calling thread
   */
  public static boolean evict(SealedStore store, SealedUnit unit, Upload copy, Runnable work)
      throws IOException {
    FutureTask<Boolean> eviction =
        new FutureTask<>(() -> store.evict(unit, copy.object(), copy.summary()));
    Thread thread = Thread.ofPlatform().start(eviction);
    try {
      // The consumer runs only after the stub is written, so disk operations have a fixed order.
      while (!hasEnded(thread)) {
        if (thread.getState() == Thread.State.TIMED_WAITING) {
          work.run();
        }
      }
      return Uninterruptibles.getUninterruptibly(eviction);
    } catch (ExecutionException e) {
      Throwable cause = requireNonNull(e.getCause());
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw new AssertionError(e);
    } finally {
      Uninterruptibles.joinUninterruptibly(thread);
    }
  }

  private static boolean hasEnded(Thread thread) {
    Uninterruptibles.joinUninterruptibly(thread, Duration.ofMillis(1));
    return !thread.isAlive();
  }

  /** Uploads and evicts all local units. */
  public void evictAll(SealedStore store, Runnable work) throws IOException {
    for (SealedUnit unit : store.sealed()) {
      if (unit.remote().isEmpty()) {
        assertThat(evict(store, unit, upload(store, unit), work)).isTrue();
      }
    }
  }

  /** Called before each read, and can make it fail. */
  public void unavailableWhen(BooleanSupplier condition) {
    isUnavailable = condition;
  }

  public int reads() {
    return reads.get();
  }

  public void delete(RemoteObject object) {
    objects.remove(object.key());
  }

  public void flipBit(RemoteObject object, int bit) {
    requireNonNull(objects.get(object.key()))[bit / 8] ^= (byte) (1 << bit % 8);
  }

  @Override
  public ReadableFile open(RemoteObject object, Path stub) {
    return new ReadableFile() {
      @Override
      public Path path() {
        return stub;
      }

      @Override
      public long sizeBytes() {
        return object.sizeBytes();
      }

      @Override
      public void read(long position, byte[] target, int targetOffset, int length) {
        reads.incrementAndGet();
        byte[] data = objects.get(object.key());
        if (isUnavailable.getAsBoolean() || data == null) {
          throw new RemoteReadException(object, data == null ? "gone" : "away", null).at(stub);
        }
        System.arraycopy(data, Math.toIntExact(position), target, targetOffset, length);
      }

      @Override
      public void close() {}
    };
  }
}
