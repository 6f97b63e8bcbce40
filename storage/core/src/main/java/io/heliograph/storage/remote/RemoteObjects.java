package io.heliograph.storage.remote;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import java.nio.file.Path;

/**
 * Reads the data of evicted units, through a cache. Thread-safe; reads may wait for the network, so
 * consumers and lanes must not read.
 */
public interface RemoteObjects {

  /** For a server without an object store: every read fails with an explanation. */
  RemoteObjects NONE = (object, stub) -> new UnreachableFile(object, stub);

  /**
   * Opens an object as a file. Makes no request and holds no resources, so thousands may be open.
   *
   * <p>If the object is missing or the object store is unavailable, a read throws a {@link
   * CorruptFileException} whose cause is a {@link RemoteReadException}. Searches skip and report
   * that data as they do for corruption, but it must not be quarantined.
   *
   * @param stub used as the file's {@link ReadableFile#path}
   */
  ReadableFile open(RemoteObject object, Path stub);
}
