package io.heliograph.storage.remote;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Offline operations on the units of one kind of store. Stateless. */
public interface UnitFormat {

  /**
   * Durably writes a stub into a store that is not open, at the {@link SealedUnit#path} that the
   * unit had on any server. The summary may come from another server's copy with the same name and
   * the same or a lower item count.
   *
   * @param summary the content of {@link PackedUnit#summary}
   */
  void writeStub(Path path, RemoteObject object, InputStream summary) throws IOException;

  /** Visits the path and object of each stub in a store's directory. */
  void stubs(Path storeDirectory, StubVisitor visitor) throws IOException;

  /** See {@link #stubs}. */
  interface StubVisitor {
    void visit(Path stub, RemoteObject object);
  }
}
