package io.heliograph.metricstore;

import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.remote.RemoteReadException;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** An object store of files, which keeps the first copy of each name and revision. */
final class FileObjects implements RemoteObjects {

  final FaultFileSystem files = FaultFileSystem.create();
  final AtomicInteger requests = new AtomicInteger();

  /** Called for each request. */
  volatile BooleanSupplier isUnavailable = () -> false;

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
        requests.incrementAndGet();
        if (isUnavailable.getAsBoolean()) {
          throw new RemoteReadException(object, "away", null).at(stub);
        }
        try (ReadableFile file = ReadableFile.open(data(object.key()))) {
          file.read(position, target, targetOffset, length);
        } catch (IOException e) {
          throw new RemoteReadException(object, "gone", e).at(stub);
        }
      }

      @Override
      public void close() {}
    };
  }

  static String key(SealedUnit unit) {
    return unit.tenant() + "_" + unit.name() + "_" + unit.items();
  }

  Path data(String key) {
    return files.path("/" + key);
  }

  Path summary(RemoteObject object) {
    return files.path("/" + object.key() + ".summary");
  }

  /** The object of a local unit: this store's copy, unless another was first. */
  RemoteObject upload(MetricStore store, SealedUnit unit) throws IOException {
    Path data = data(key(unit));
    if (!Files.exists(data)) {
      Path scratch = Files.createDirectories(files.path("/scratch"));
      try (PackedUnit packed = store.sealedStore().pack(unit, scratch).orElseThrow()) {
        RemoteObject object = new RemoteObject(key(unit), packed.data().sizeBytes());
        Files.write(summary(object), Files.readAllBytes(packed.summary()));
        Files.write(data, bytes(packed.data()));
        Files.delete(packed.summary());
      }
    }
    return new RemoteObject(key(unit), Files.size(data));
  }

  static byte[] bytes(ReadableFile file) {
    byte[] bytes = new byte[(int) file.sizeBytes()];
    file.read(0, bytes, 0, bytes.length);
    return bytes;
  }

  void evict(MetricStore store, SealedUnit unit) {
    try {
      RemoteObject object = upload(store, unit);
      if (!store.sealedStore().evict(unit, object, summary(object))) {
        throw new AssertionError("not evicted: " + unit);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Includes blocks that are not final. */
  void evictAll(MetricStore store) {
    store.sealedStore().sealed().stream()
        .filter(unit -> unit.remote().isEmpty())
        .forEach(unit -> evict(store, unit));
  }
}
