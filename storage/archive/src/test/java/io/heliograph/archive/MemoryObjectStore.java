package io.heliograph.archive;

import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.RequestCounts;
import io.heliograph.objectstore.StoredObject;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** An in-memory store for tests that run thousands of histories. */
public final class MemoryObjectStore implements ObjectStore {

  final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

  /** Whether it never rejects a create-only write, like a store that ignores the condition. */
  volatile boolean acceptsEveryCreate;

  @Override
  public String url() {
    return "memory:";
  }

  @Override
  public void put(String key, Content content) throws IOException {
    try (InputStream in = content.open(0, content.sizeBytes())) {
      objects.put(key, in.readAllBytes());
    }
  }

  @Override
  public boolean create(String key, byte[] bytes) {
    return objects.putIfAbsent(key, bytes.clone()) == null || acceptsEveryCreate;
  }

  @Override
  public Optional<byte[]> get(String key) {
    return Optional.ofNullable(objects.get(key));
  }

  @Override
  public InputStream read(String key, long offset, long length) throws IOException {
    byte[] bytes = get(key).orElseThrow(() -> new NoSuchFileException(key));
    if (offset + length > bytes.length) {
      throw new EOFException(key);
    }
    return new ByteArrayInputStream(bytes, (int) offset, (int) length);
  }

  @Override
  public List<StoredObject> list(String prefix) {
    return objects.subMap(prefix, prefix + "~").entrySet().stream()
        .map(entry -> new StoredObject(entry.getKey(), entry.getValue().length))
        .toList();
  }

  /** The keys with all of these parts. */
  List<String> keys(String... parts) {
    return objects.keySet().stream()
        .filter(key -> Stream.of(parts).allMatch(key::contains))
        .toList();
  }

  @Override
  public void delete(String key) {
    objects.remove(key);
  }

  @Override
  public RequestCounts requests() {
    return new RequestCounts(0, 0, 0, 0, 0, 0);
  }

  @Override
  public void close() {}
}
