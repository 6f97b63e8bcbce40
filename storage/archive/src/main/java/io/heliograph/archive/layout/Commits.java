package io.heliograph.archive.layout;

import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.util.Optional;

/** The create-only write by which one of several servers is first. */
public final class Commits {

  private static final int ATTEMPTS = 3;

  private Commits() {}

  /**
   * Creates an object unless another writer has. A refusal says nothing of who that was: it may be
   * an earlier request of ours whose answer was lost. So whatever is not a success is read.
   *
   * @param bytes have the ID of their writer
   * @return what the key has now
   * @throws IOException if that is not known; a request may still create the object
   */
  public static byte[] create(ObjectStore store, String key, byte[] bytes) throws IOException {
    IOException failure = new IOException("object " + key + " is neither created nor found");
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        if (store.create(key, bytes)) {
          return bytes;
        }
      } catch (IOException e) {
        failure = e;
      }
      Optional<byte[]> found = store.get(key);
      if (found.isPresent()) {
        return found.get();
      }
    }
    throw failure;
  }
}
