package io.heliograph.storage.remote;

import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.ReadableFile;
import java.nio.file.Path;

/**
 * Reads the data of evicted units, through a cache. Thread-safe; reads may wait for the network, so
 * no consumer or lane makes them.
 */
public interface RemoteObjects {

  /** For a server without an object store: every read fails, and says why. */
  RemoteObjects NONE = (object, stub) -> new UnreachableFile(object, stub);

  /**
   * The object as a file. Makes no request and holds nothing: thousands may be open.
   *
   * <p>A read of an object that is gone, or while the object store does not answer, throws a {@link
   * CorruptFileException} whose cause is a {@link RemoteReadException}. Searches leave that part
   * out and say so, as they do for damage; but nothing may be set aside for it.
   *
   * @param stub is the file's {@link ReadableFile#path}
   */
  ReadableFile open(RemoteObject object, Path stub);
}
