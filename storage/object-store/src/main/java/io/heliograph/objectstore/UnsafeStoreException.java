package io.heliograph.objectstore;

/** Thrown when a store lets two writers create the same key. Such a store must not be used. */
public final class UnsafeStoreException extends Exception {

  private static final long serialVersionUID = 1L;

  /**
   * @param finding the failed check, in the form {@code what: value (expected: ...)}
   */
  public UnsafeStoreException(String url, String finding) {
    super(
        "object store "
            + url
            + " does not honour create-only writes (If-None-Match), so servers could"
            + " overwrite each other's data; "
            + finding);
  }
}
