package io.heliograph.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * Objects by key, below one prefix. A key is parts of {@code A-Za-z0-9._%=-} with slashes between
 * them; no part begins with a dot, and no key is the beginning of another up to a slash.
 *
 * <p>A write is whole or not there, and once it has returned it is durable and seen by every read
 * and list. After an {@link IOException} nobody knows whether it has happened, or still will. No
 * call waits for ever, and each ends soon when its thread is interrupted. Thread-safe.
 */
public interface ObjectStore extends AutoCloseable {

  /** Where it is, for people; without credentials. */
  String url();

  /** Writes an object of any size under a key that no other writer uses. */
  void put(String key, Content content) throws IOException;

  /**
   * Writes a small object if the key has none: {@code If-None-Match: *}. Makes one request.
   *
   * @return false if the key has one, which may come from an earlier call whose answer was lost
   */
  boolean create(String key, byte[] bytes) throws IOException;

  /** A small object; empty if there is none. */
  Optional<byte[]> get(String key) throws IOException;

  /**
   * Reads a range. The stream fails if the object ends before the range does.
   *
   * @throws java.nio.file.NoSuchFileException if there is no such object
   */
  InputStream read(String key, long offset, long length) throws IOException;

  /** The objects whose keys begin with {@code prefix}, in the order of their keys. */
  List<StoredObject> list(String prefix) throws IOException;

  /** Deletes an object, if there is one. */
  void delete(String key) throws IOException;

  /** What was asked of it since it was opened. */
  RequestCounts requests();

  @Override
  void close();
}
