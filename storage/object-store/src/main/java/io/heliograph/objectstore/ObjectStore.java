package io.heliograph.objectstore;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/**
 * A store of objects by key, under one prefix. A key consists of slash-separated parts of {@code
 * A-Za-z0-9._%=-}. No part begins with a dot, and no key is a parent path of another.
 *
 * <p>Writes are atomic. Once a write returns, it is durable and visible to all reads and listings.
 * After an {@link IOException} it is unknown whether the write has happened or still will. No call
 * blocks forever, and each ends soon after its thread is interrupted. Thread-safe.
 */
public interface ObjectStore extends AutoCloseable {

  /** The store's location for display, without credentials. */
  String url();

  /** Writes an object of any size under a key that no other writer uses. */
  void put(String key, Content content) throws IOException;

  /**
   * Writes a small object if the key does not exist, using {@code If-None-Match: *}. Makes one
   * request.
   *
   * @return false if the key exists, possibly from an earlier call whose response was lost
   */
  boolean create(String key, byte[] bytes) throws IOException;

  /** Reads a small object; empty if it does not exist. */
  Optional<byte[]> get(String key) throws IOException;

  /**
   * Reads a range. The stream fails if the object ends before the range does.
   *
   * @throws java.nio.file.NoSuchFileException if there is no such object
   */
  InputStream read(String key, long offset, long length) throws IOException;

  /** The objects whose keys begin with {@code prefix}, in the order of their keys. */
  List<StoredObject> list(String prefix) throws IOException;

  /** The same, but only the objects whose keys sort after {@code start}. */
  default List<StoredObject> listAfter(String prefix, String start) throws IOException {
    return list(prefix).stream().filter(object -> object.key().compareTo(start) > 0).toList();
  }

  /** Deletes an object, if it exists. */
  void delete(String key) throws IOException;

  /** The request counts since the store was opened. */
  RequestCounts requests();

  @Override
  void close();
}
