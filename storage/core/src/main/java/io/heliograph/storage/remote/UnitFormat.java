package io.heliograph.storage.remote;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Operations on the units of a kind of store while none is open. Stateless. */
public interface UnitFormat {

  /**
   * Writes a stub, durably, where a store that is not open expects a unit: the {@link
   * SealedUnit#path} that it had on any server. The summary may be of another server's copy of the
   * same name, with as many items or fewer.
   *
   * @param summary what {@link PackedUnit#summary} had
   */
  void writeStub(Path path, RemoteObject object, InputStream summary) throws IOException;

  /** Takes the object of each stub in a store's directory, and the stub's path. */
  void stubs(Path storeDirectory, StubVisitor visitor) throws IOException;

  /** See {@link #stubs}. */
  interface StubVisitor {
    void visit(Path stub, RemoteObject object);
  }
}
