package io.heliograph.objectstore.cache;

import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.RequestCounter;
import io.heliograph.objectstore.RequestCounts;
import io.heliograph.objectstore.StoredObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/** A read-only store that has endless bytes under each key until it is deleted. */
final class PatternObjects implements ObjectStore {

  /** The length is prime, so that no two blocks are equal. */
  private static final byte[] PATTERN = new byte[100_003];

  static {
    new SplittableRandom(1).nextBytes(PATTERN);
  }

  private final RequestCounter counter = new RequestCounter();
  private final Set<String> deleted = ConcurrentHashMap.newKeySet();

  static byte[] bytesOf(String key, long offset, int length) {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      int from = Math.floorMod(key.hashCode() + offset + done, PATTERN.length);
      int count = Math.min(length - done, PATTERN.length - from);
      System.arraycopy(PATTERN, from, bytes, done, count);
      done += count;
    }
    return bytes;
  }

  @Override
  public InputStream read(String key, long offset, long length) throws IOException {
    counter.countRead();
    if (deleted.contains(key)) {
      throw new NoSuchFileException(key);
    }
    counter.countReadBytes(length);
    return new ByteArrayInputStream(bytesOf(key, offset, Math.toIntExact(length)));
  }

  @Override
  public void delete(String key) {
    deleted.add(key);
  }

  @Override
  public RequestCounts requests() {
    return counter.counts();
  }

  @Override
  public String url() {
    return "pattern";
  }

  @Override
  public void put(String key, Content content) {
    throw new AssertionError("a cache writes nothing");
  }

  @Override
  public boolean create(String key, byte[] bytes) {
    throw new AssertionError("a cache writes nothing");
  }

  @Override
  public Optional<byte[]> get(String key) {
    throw new AssertionError("a cache reads ranges");
  }

  @Override
  public List<StoredObject> list(String prefix) {
    throw new AssertionError("a cache lists nothing");
  }

  @Override
  public void close() {}
}
